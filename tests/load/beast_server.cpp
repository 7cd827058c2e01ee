// A benchmark peer: Boost.Beast used the usual way, with one async_write per client and message. It relays each message
// to all other clients, on one thread. `beast-server PORT` listens on loopback until it is killed.
#include <boost/asio/ip/tcp.hpp>
#include <boost/beast/core/buffers_to_string.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/websocket/stream.hpp>

#include <iostream>
#include <list>
#include <memory>
#include <string>
#include <unordered_set>

#include <sys/resource.h>

namespace {

namespace asio = boost::asio;
using boost::system::error_code;
using tcp = asio::ip::tcp;
using socket_type = asio::basic_stream_socket<tcp, asio::io_context::executor_type>;
using acceptor_type = asio::basic_socket_acceptor<tcp, asio::io_context::executor_type>;

class client : public std::enable_shared_from_this<client> {
public:
    client(socket_type socket, std::unordered_set<client*>& all) : stream_(std::move(socket)), all_(all) {}

    void start() {
        stream_.async_accept([self = shared_from_this()](error_code failed) {
            if (failed) return;
            self->all_.insert(self.get());
            self->read();
        });
    }

private:
    void read() {
        stream_.async_read(input_, [self = shared_from_this()](error_code failed, std::size_t) {
            if (failed) return void(self->all_.erase(self.get()));
            const auto text = std::make_shared<const std::string>(boost::beast::buffers_to_string(self->input_.data()));
            self->input_.clear();
            for (client* other : self->all_)
                if (other != self.get()) other->send(text);
            self->read();
        });
    }

    void send(const std::shared_ptr<const std::string>& text) {
        output_.push_back(text);
        if (output_.size() == 1) write();
    }

    void write() {
        stream_.async_write(
            asio::buffer(*output_.front()), [self = shared_from_this()](error_code failed, std::size_t) {
                if (failed) return;
                self->output_.pop_front();
                if (!self->output_.empty()) self->write();
            });
    }

    boost::beast::websocket::stream<socket_type, false> stream_;
    std::unordered_set<client*>& all_;
    boost::beast::flat_buffer input_;
    std::list<std::shared_ptr<const std::string>> output_;
};

void accept_next(acceptor_type& acceptor, std::unordered_set<client*>& all) {
    acceptor.async_accept([&](error_code failed, socket_type socket) {
        if (!failed) socket.set_option(tcp::no_delay(true), failed);
        if (!failed) std::make_shared<client>(std::move(socket), all)->start();
        accept_next(acceptor, all);
    });
}

}  // namespace

int main(int count, char** words) try {
    if (count != 2) throw std::runtime_error("usage: beast-server PORT");
    rlimit files{};
    ::getrlimit(RLIMIT_NOFILE, &files);
    files.rlim_cur = files.rlim_max;
    ::setrlimit(RLIMIT_NOFILE, &files);
    std::unordered_set<client*> all;
    asio::io_context context(1);
    acceptor_type acceptor(
        context, {asio::ip::address_v4::loopback(), static_cast<std::uint16_t>(std::stoi(words[1]))});
    accept_next(acceptor, all);
    context.run();
} catch (const std::exception& error) {
    std::cerr << error.what() << '\n';
    return 1;
}
