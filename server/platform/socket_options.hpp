// What the server asks of the kernel about one TCP socket, by its descriptor. Linux; no state, any thread.
#pragma once

#include <cstdint>

namespace sawt::net {

// Lets other sockets of this user listen on the same port. If it fails, so does the second bind.
void share_port(int descriptor);

// Keeps the kernel's queue short, so that a stalled phone has no old tallies waiting for it there.
void keep_send_queue_short(int descriptor);

// How many bytes the peer has acknowledged so far: the only sign that a slow peer still takes something.
std::uint64_t bytes_acknowledged(int descriptor);

}  // namespace sawt::net
