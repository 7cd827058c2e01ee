// The frames that the server sends (RFC 6455, section 5.2). They are built here, not by Beast, so that a broadcast is
// framed once for all clients. Pure.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace sawt::net {

enum class opcode : std::uint8_t { text = 1, binary = 2, close = 8 };

// The codes that the transport gives by itself (section 7.4.1).
namespace close_code {
inline constexpr std::uint16_t normal = 1000;
inline constexpr std::uint16_t protocol_error = 1002;
inline constexpr std::uint16_t not_text = 1003;
inline constexpr std::uint16_t against_policy = 1008;
}  // namespace close_code

// Appends one unmasked frame that holds the whole message.
inline void append_frame(std::string& to, opcode what, std::string_view payload) {
    const std::uint64_t size = payload.size();
    const std::size_t length_bytes = size < 126 ? 0 : size < 0x1'0000 ? 2 : 8;
    to += static_cast<char>(0x80 | static_cast<unsigned>(what));
    to += static_cast<char>(length_bytes == 0 ? size : length_bytes == 2 ? 126 : 127);
    for (std::size_t i = length_bytes; i > 0; --i) to += static_cast<char>(size >> 8 * (i - 1));
    to += payload;
}

// The length of the first frame's header in `frames`, which must be whole frames of the server.
inline std::size_t first_header_bytes(std::string_view frames) {
    const auto length = static_cast<unsigned char>(frames[1]);
    return length == 127 ? 10 : length == 126 ? 4 : 2;
}

// The length of the first frame in `frames`, which must be whole frames of the server.
inline std::size_t first_frame_bytes(std::string_view frames) {
    const auto byte = [&](std::size_t at) { return static_cast<std::size_t>(static_cast<unsigned char>(frames[at])); };
    const std::size_t length_bytes = first_header_bytes(frames) - 2;
    if (length_bytes == 0) return 2 + byte(1);
    std::size_t length = 0;
    for (std::size_t i = 0; i < length_bytes; ++i) length = length << 8 | byte(2 + i);
    return 2 + length_bytes + length;
}

// As much of `reason` as a close frame holds, cut at the end of a character.
inline std::string_view fit_close_reason(std::string_view reason) {
    std::size_t end = 123;
    if (reason.size() <= end) return reason;
    while (end > 0 && (static_cast<std::uint8_t>(reason[end]) & 0xC0) == 0x80) --end;
    return reason.substr(0, end);
}

}  // namespace sawt::net
