// Many small sends with few calls: up to `sends_max` go to the kernel in one io_uring submission, which saves a quarter
// of what they cost one by one. Where the kernel has no io_uring, or forbids it, it is a plain loop of send(). Belongs
// to one thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string_view>
#include <vector>

namespace sawt::net {

class send_burst {
public:
    static constexpr std::size_t sends_max = 256;

    explicit send_burst(bool with_ring = true);
    ~send_burst();
    send_burst(const send_burst&) = delete;
    send_burst& operator=(const send_burst&) = delete;

    // A send that the kernel did not take whole.
    struct shortfall {
        std::uint32_t tag;
        std::ptrdiff_t sent;  // 0 or more bytes went out; -1: the connection is over
    };

    // `bytes` must stay where they are until go() returns. At most sends_max before it.
    void add(int descriptor, std::string_view bytes, std::uint32_t tag);

    // Sends them all without waiting for any. Valid until the next call.
    const std::vector<shortfall>& go();

private:
    struct ring;
    struct one_send {
        int descriptor;
        std::uint32_t tag;
        std::string_view bytes;
    };

    void send_singly();
    void read_answers();

    std::unique_ptr<ring> ring_;
    std::vector<one_send> waiting_;
    std::vector<shortfall> short_;
};

}  // namespace sawt::net
