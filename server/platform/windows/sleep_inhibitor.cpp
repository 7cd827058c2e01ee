// A power request, which `powercfg /requests` lists. It also keeps the display on: a laptop with Modern Standby goes
// to sleep when its display turns off.
#include "server/platform/sleep_inhibitor.hpp"

#include "server/platform/windows/system.hpp"

namespace sawt::platform {

struct sleep_inhibitor::lock {
    unique_handle request;  // closing it ends the request
};

sleep_inhibitor::sleep_inhibitor(const std::string& reason) : lock_(std::make_unique<lock>()) {
    std::wstring text = to_wide(reason);
    REASON_CONTEXT context{};
    context.Version = POWER_REQUEST_CONTEXT_VERSION;
    context.Flags = POWER_REQUEST_CONTEXT_SIMPLE_STRING;
    context.Reason.SimpleReasonString = text.data();
    lock_->request = owned(::PowerCreateRequest(&context));
    if (!lock_->request || !::PowerSetRequest(lock_->request.get(), PowerRequestSystemRequired) ||
        !::PowerSetRequest(lock_->request.get(), PowerRequestDisplayRequired))
        problem_ = "Windows refused the power request: error " + std::to_string(::GetLastError());
}

sleep_inhibitor::~sleep_inhibitor() = default;

}  // namespace sawt::platform
