// Wine cannot suspend, so this file replaces the power functions of Windows, and reports a resume itself.
#include "server/platform/sleep_inhibitor.hpp"

#include "server/platform/windows/power_notifications.hpp"
#include "tests/catch.hpp"

#include <set>

namespace {

std::set<POWER_REQUEST_TYPE> active_requests;
const sawt::platform::power_subscription* subscriber = nullptr;
HANDLE newest_request = nullptr;
bool refuses_requests = false;

HANDLE WINAPI create_request(PREASON_CONTEXT /*reason*/) {
    return newest_request = ::CreateEventW(nullptr, FALSE, FALSE, nullptr);
}

BOOL WINAPI set_request(HANDLE /*request*/, POWER_REQUEST_TYPE type) {
    if (refuses_requests)
        ::SetLastError(ERROR_NOT_SUPPORTED);
    else
        active_requests.insert(type);
    return !refuses_requests;
}

void report(ULONG event) { subscriber->callback(subscriber->context, event, nullptr); }

bool is_open(HANDLE handle) {
    DWORD flags = 0;
    return ::GetHandleInformation(handle, &flags);
}

}  // namespace

extern "C" {
// The linker takes these in place of the import table's entries.
auto* __imp_PowerCreateRequest = &create_request;
auto* __imp_PowerSetRequest = &set_request;

DWORD WINAPI PowerRegisterSuspendResumeNotification(DWORD /*flags*/, HANDLE recipient, void** registration) {
    subscriber = static_cast<const sawt::platform::power_subscription*>(recipient);
    *registration = recipient;
    return ERROR_SUCCESS;
}

DWORD WINAPI PowerUnregisterSuspendResumeNotification(void* registration) {
    if (registration == subscriber) subscriber = nullptr;
    return ERROR_SUCCESS;
}
}

TEST_CASE("the power requests are made again after each resume, and end with the inhibitor") {
    const std::set both{PowerRequestDisplayRequired, PowerRequestSystemRequired};
    {
        const sawt::platform::sleep_inhibitor awake("Sample");
        CHECK(awake.problem().empty());
        CHECK(active_requests == both);
        REQUIRE(subscriber != nullptr);
        for (const ULONG resume : {PBT_APMRESUMEAUTOMATIC, PBT_APMRESUMESUSPEND}) {
            const HANDLE ended = newest_request;
            active_requests.clear();  // as closing the lid does
            report(PBT_APMSUSPEND);
            CHECK(active_requests.empty());
            report(resume);
            CHECK(active_requests == both);
            CHECK(is_open(newest_request));
            CHECK_FALSE(is_open(ended));
        }
    }
    CHECK(subscriber == nullptr);
    CHECK_FALSE(is_open(newest_request));
}

TEST_CASE("a refused power request is reported with its cause") {
    refuses_requests = true;
    const sawt::platform::sleep_inhibitor awake("Sample");
    refuses_requests = false;
    CHECK(awake.problem() == "Windows refused the power request: error 50");
}
