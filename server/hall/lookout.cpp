#include "server/hall/lookout.hpp"

#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>

#include <utility>

namespace sawt::hall {

void after_a_look(log::log_writer& at, boost::asio::io_context& core, std::function<void(bool)> then) {
    struct wait {
        boost::asio::steady_timer timer;
        bool is_fresh = false;
    };
    const auto waiting = std::make_shared<wait>(wait{boost::asio::steady_timer(core, std::chrono::seconds(1))});
    waiting->timer.async_wait(
        [waiting, then = std::move(then)](const boost::system::error_code&) { then(waiting->is_fresh); });
    at.look([weak = std::weak_ptr(waiting), &core](bool is_fresh) {
        boost::asio::post(core, [weak, is_fresh] {
            const auto still = weak.lock();
            if (still == nullptr) return;
            still->is_fresh = is_fresh;
            still->timer.cancel();
        });
    });
}

}  // namespace sawt::hall
