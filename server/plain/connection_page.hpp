// The page that a phone opens in the connection check. Pure, any thread.
#pragma once

#include "server/net/http.hpp"

namespace sawt::plain_form {

net::response connection_page(const net::request& asked, bool is_other_device);

}  // namespace sawt::plain_form
