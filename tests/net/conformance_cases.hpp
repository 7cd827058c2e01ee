// RFC 6455 as a table: what a client may send to a server that says every message again, and what must come back.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

namespace sawt::test {

inline constexpr std::size_t echo_bytes_max = 16 * 1024 * 1024 + 1024;  // of a message; the table's largest has 16 MiB

struct conformance_case {
    std::string name;
    std::string sent;
    std::string back;         // whole frames, before any close
    std::uint16_t close = 0;  // the code that the server closes with; 0: it waits for more
    std::size_t chop = 0;     // bytes that go out at a time; 0: all at once, and a short case also one by one
};

// One after another, because together they fill 300 MB.
void each_conformance_case(const std::function<void(const conformance_case&)>& take);

// Nothing when `got` is what the case wants, or else the difference in words.
std::string difference(std::string_view wanted, std::uint16_t wanted_close, std::string_view got);

std::string client_frame(
    int opcode, std::string_view payload, bool last = true);  // masked, with another mask for each length
std::string server_frame(int opcode, std::string_view payload);
std::string close_payload(std::uint16_t code, std::string_view reason = {});
std::string utf8_of(char32_t character);

}  // namespace sawt::test
