// The suspend and resume notifications of powrprof.dll, which the headers of MinGW-w64 10 do not declare.
#pragma once

#include "server/platform/windows/system.hpp"

extern "C" {
DWORD WINAPI PowerRegisterSuspendResumeNotification(DWORD flags, HANDLE recipient, void** registration);
DWORD WINAPI PowerUnregisterSuspendResumeNotification(void* registration);
}

namespace sawt::platform {

inline constexpr DWORD notify_by_callback = 2;  // DEVICE_NOTIFY_CALLBACK

// DEVICE_NOTIFY_SUBSCRIBE_PARAMETERS
struct power_subscription {
    ULONG(CALLBACK* callback)(void* context, ULONG event, void* setting);
    void* context;
};

}  // namespace sawt::platform
