// First look, then answer. A phone may come to another node at each step, and must never find less there than it was
// told before: so where nodes share the log, a question waits for a look that began after it came. Any thread.
#pragma once

#include "server/log/log_writer.hpp"

#include <boost/asio/io_context.hpp>

namespace sawt::hall {

// `then` is called once, on that core, and behind all the news that the look has sent there: with true, or with false
// where the log has failed or has not answered within a second.
void after_a_look(log::log_writer& at, boost::asio::io_context& core, std::function<void(bool)> then);

}  // namespace sawt::hall
