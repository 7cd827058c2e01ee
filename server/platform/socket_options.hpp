// What the server asks of the kernel about one TCP socket, by its descriptor. No state, any thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

namespace sawt::net {

// Lets a server that restarts bind its port while the old connections wind down. Call it before binding.
void allow_rebinding(int descriptor);

// Keeps other programs from binding a more specific address on the same port, which would take those connections. Call
// it before binding. Returns false where the system needs no option for that, as only Windows does.
bool claim_port_exclusively(int descriptor);

// Whether several sockets can listen on one port, and the kernel spreads the connections over them.
bool can_share_ports();

// Lets other sockets of this user listen on the same port. If it fails, so does the second bind.
void share_port(int descriptor);

// Keeps the kernel's queue short, so that a stalled phone has no old tallies waiting for it there.
void keep_send_queue_short(int descriptor);

// How many bytes the peer has acknowledged so far: the earliest sign that a slow peer still takes something. Nothing
// where the system does not report it.
std::optional<std::uint64_t> bytes_acknowledged(int descriptor);

// Sends on a non-blocking socket. Returns how many bytes went out, or -1 if the connection is over.
std::ptrdiff_t send_now(int descriptor, std::string_view bytes);

}  // namespace sawt::net
