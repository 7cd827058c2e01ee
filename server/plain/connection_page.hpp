// The pages that tell a phone whether it has reached the server. Pure, any thread.
#pragma once

#include "server/net/http.hpp"

namespace sawt::plain_form {

net::response connection_page(const net::request& asked, bool is_other_device);

// For every page that the port for online access refuses, whatever the reason.
net::response dead_link_page(const net::request& asked);

}  // namespace sawt::plain_form
