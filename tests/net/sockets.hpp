// The system's socket calls for test clients, under the same names on POSIX and Windows.
#pragma once

#ifdef _WIN32
#include <winsock2.h>
#else
#include <arpa/inet.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>
#endif

#include <cstddef>
#include <string_view>

namespace sawt::test {

#ifdef _WIN32

constexpr int shut_sending = SD_SEND;
inline int open_socket() { return static_cast<int>(::socket(AF_INET, SOCK_STREAM, 0)); }
inline void close_socket(int descriptor) { ::closesocket(descriptor); }
inline int poll_socket(pollfd& one, int timeout_ms) { return ::WSAPoll(&one, 1, timeout_ms); }

inline std::ptrdiff_t send_without_waiting(int descriptor, std::string_view bytes) {
    u_long is_non_blocking = 1;
    ::ioctlsocket(descriptor, FIONBIO, &is_non_blocking);
    const int sent = ::send(descriptor, bytes.data(), static_cast<int>(bytes.size()), 0);
    const bool would_block = sent < 0 && ::WSAGetLastError() == WSAEWOULDBLOCK;
    is_non_blocking = 0;
    ::ioctlsocket(descriptor, FIONBIO, &is_non_blocking);
    return would_block ? 0 : sent;
}

#else

constexpr int shut_sending = SHUT_WR;
inline int open_socket() { return ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0); }
inline void close_socket(int descriptor) { ::close(descriptor); }
inline int poll_socket(pollfd& one, int timeout_ms) { return ::poll(&one, 1, timeout_ms); }

inline std::ptrdiff_t send_without_waiting(int descriptor, std::string_view bytes) {
    return ::send(descriptor, bytes.data(), bytes.size(), MSG_NOSIGNAL | MSG_DONTWAIT);
}

#endif

template <class Value> void set_socket_option(int descriptor, int option, const Value& value) {
    ::setsockopt(descriptor, SOL_SOCKET, option, reinterpret_cast<const char*>(&value), sizeof value);
}

}  // namespace sawt::test
