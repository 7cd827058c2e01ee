// A power request, which `powercfg /requests` lists. It also keeps the display on: a laptop with Modern Standby goes
// to sleep when its display turns off. Windows ends the request when the user starts sleep, by lid, button or menu, so
// a new one is made after each resume.
#include "server/platform/sleep_inhibitor.hpp"

#include "server/platform/windows/power_notifications.hpp"

#include <mutex>

namespace sawt::platform {

struct sleep_inhibitor::lock {
    // Keeps the previous request if Windows refuses a new one. Returns the Windows error.
    DWORD renew() {
        const std::lock_guard one_at_a_time(mutex);
        REASON_CONTEXT context{};
        context.Version = POWER_REQUEST_CONTEXT_VERSION;
        context.Flags = POWER_REQUEST_CONTEXT_SIMPLE_STRING;
        context.Reason.SimpleReasonString = reason.data();
        unique_handle fresh = owned(::PowerCreateRequest(&context));
        if (!fresh || !::PowerSetRequest(fresh.get(), PowerRequestSystemRequired) ||
            !::PowerSetRequest(fresh.get(), PowerRequestDisplayRequired))
            return ::GetLastError();
        request = std::move(fresh);
        return ERROR_SUCCESS;
    }

    // Runs on a thread of the system. The first event follows every resume, the second one that a user is present at.
    static ULONG CALLBACK on_power_event(void* self, ULONG event, void* /*setting*/) {
        if (event == PBT_APMRESUMEAUTOMATIC || event == PBT_APMRESUMESUSPEND) static_cast<lock*>(self)->renew();
        return ERROR_SUCCESS;
    }

    std::wstring reason;
    std::mutex mutex;
    unique_handle request;  // closing it ends the request
    power_subscription subscription{&on_power_event, this};
    void* registration = nullptr;
};

sleep_inhibitor::sleep_inhibitor(const std::string& reason) : lock_(std::make_unique<lock>()) {
    lock_->reason = to_wide(reason);
    if (const DWORD refused = lock_->renew())
        problem_ = "Windows refused the power request: error " + std::to_string(refused);
    else if (const DWORD failed = ::PowerRegisterSuspendResumeNotification(
                 notify_by_callback, &lock_->subscription, &lock_->registration))
        problem_ = "Windows will not report resuming from sleep: error " + std::to_string(failed);
}

sleep_inhibitor::~sleep_inhibitor() {
    if (lock_->registration != nullptr) ::PowerUnregisterSuspendResumeNotification(lock_->registration);
}

}  // namespace sawt::platform
