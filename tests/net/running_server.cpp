#include "tests/net/running_server.hpp"

#include "server/net/load_control.hpp"
#include "server/net/static_site.hpp"
#include "server/platform/process.hpp"

#include <stdexcept>

namespace sawt::test {

using namespace sawt::net;

// One socket's other side. "/ws/echo" says everything again; "/ws/flood" talks much; "/ws/polite" says a last word
// before a close; "/ws/all" tells everybody of its core what one says, by "subject:words", and so does "/ws/late",
// which is told of nothing before it has spoken itself. "/ws/wordy" has long answers, and "/ws/thoughtful" hears one
// thing a second. "topic>words" tells only those who have said "follow topic".
struct small_site::guest : conversation {
    guest(small_site& at, websocket& through, std::string path, std::size_t on)
        : site(at), socket(through), way(std::move(path)), core(on) {
        if (way == "/ws/all") site.all_[core].add(socket);
        if (way == "/ws/flood")
            for (int i = 0; i < 2000; ++i) socket.send(std::string(300, 'x'));
        if (way == "/ws/huge" || way == "/ws/huge-then-close") socket.send(std::string(4'000'000, 'h'));
        if (way == "/ws/huge-then-close") socket.close(1001, "stopping");
    }
    void on_text(std::string_view words) override {
        site.note([](history& h) { ++h.heard; });
        if (way == "/ws/wordy") return socket.send(std::string(20'000, 'w'));
        if (way == "/ws/thoughtful") socket.hold();
        if (words == "leave") return socket.close(4404, "unknown-workshop");
        if (words == "last words") {
            socket.send("goodbye");
            return socket.close(4429, "too-many-messages");
        }
        if (way != "/ws/all" && way != "/ws/late") return socket.send(words);
        if (words == "one round an hour") return site.all_[core].set_pace(std::chrono::hours(1));
        if (words == "many rounds a second") return site.all_[core].set_pace(std::chrono::milliseconds(20));
        if (words == "overload") return overload();
        if (words.starts_with("limit "))
            return site.all_[core].set_interval_limit(
                std::chrono::milliseconds(std::stoi(std::string(words.substr(6)))));
        if (words == "interval") return socket.send(std::to_string(site.all_[core].interval().count()));
        if (words == "who is behind") return socket.send(std::to_string(site.all_[core].behind()));
        if (words == "answer me") return socket.send("answer");
        if (words.starts_with("follow ")) {
            site.all_[core].follow(socket, topic_named(words.substr(7)));
            return socket.send("following");
        }
        if (const auto arrow = words.find('>'); arrow != std::string_view::npos) {
            const std::string_view topic = words.substr(0, arrow);
            return site.all_[core].tell_followers(topic_named(topic), topic, framed(words.substr(arrow + 1)));
        }
        const auto colon = words.find(':');
        site.all_[core].tell(words.substr(0, colon), framed(words.substr(colon + 1)));
        if (way == "/ws/late") site.all_[core].add(socket);
    }
    // Reports a long lag until sends are as far apart as they can be.
    void overload() {
        for (moment at{}; socket.load().send_spacing() < load_control::send_spacing_max; at += load_control::window) {
            socket.load().note_broadcast();
            socket.load().add_sample(load_control::window, 0, at);
        }
    }
    void on_binary(std::string_view bytes) override { socket.send_binary(bytes); }
    void on_bad(std::uint16_t code) override {
        site.note([&](history& h) { h.bad.push_back(code); });
        if (way == "/ws/polite") {
            socket.send("too much");
            socket.close(4400, "bad-message");
        }
    }
    void on_look(moment) override { socket.go_on(); }
    void on_behind() override {
        site.note([](history& h) { ++h.behind; });
        socket.drop_unsent();
        socket.close(4413, "slow-reader");
    }
    void on_closed() override {
        site.note([this](history& h) {
            ++h.closed;
            if (closed) ++h.closed_twice;
        });
        closed = true;
    }

    small_site& site;
    websocket& socket;
    std::string way;
    std::size_t core;
    bool closed = false;
};

small_site::~small_site() { join_late(); }

void small_site::join_late() {
    for (auto& one : late_)
        if (one.joinable()) one.join();
}

void small_site::note(const std::function<void(history&)>& change) {
    const std::lock_guard lock(mutex_);
    change(history_);
    changed_.notify_all();
}

small_site::history small_site::seen() {
    const std::lock_guard lock(mutex_);
    return history_;
}

void small_site::serve(request asked, std::function<void(response)> answer) {
    response made;
    if (serve_page(asked, made)) return answer(std::move(made));
    if (asked.path == "/dropped") return;
    made.type = "text/plain; charset=utf-8";
    if (asked.path == "/echo") {
        made.body = asked.method + "|" + asked.query + "|" + asked.host + "|" + asked.bearer + "|" +
            asked.accept_language + "|" + asked.body;
    } else if (asked.path == "/big") {
        made.body.assign(3'000'000, 'b');
    } else if (asked.path == "/wrong-field") {
        made.headers.emplace_back("X-Note", "one\r\nSet-Cookie: two");
    } else if (asked.path == "/late") {
        made.body = "late";
        const std::lock_guard lock(mutex_);
        late_.emplace_back([answer, made] { answer(made); });
        return;
    } else {
        made.status = 404;
        made.body = asked.path;
    }
    answer(std::move(made));
}

std::unique_ptr<conversation> small_site::connected(const request& asked, websocket& socket, std::size_t core) {
    note([&](history& h) {
        ++h.opened;
        h.cores.insert(core);
    });
    if (asked.path == "/ws/ignored") return nullptr;
    return std::make_unique<guest>(*this, socket, asked.path, core);
}

void small_site::on_full(const crowd& found) {
    note([&](history& h) { h.full = static_cast<int>(found.largest.connections); });
}

running_server::running_server(http_limits limits, std::size_t cores, const tls_files* tls) {
    platform::ignore_write_signals();  // as the program does: OpenSSL writes to peers that have gone
    std::vector<boost::asio::io_context*> all;
    for (std::size_t i = 0; i < cores; ++i)
        all.push_back(contexts_.emplace_back(std::make_unique<boost::asio::io_context>(1)).get());
    server_ = std::make_unique<http_server>(
        all, site_, limits, tls != nullptr ? "https://hall.example" : "http://hall.example");
    const auto where = server_->listen("127.0.0.1:0", tls);
    if (const auto* wrong = std::get_if<http_server::listen_problem>(&where)) throw std::runtime_error(wrong->text);
    const auto& address = std::get<std::string>(where);
    port_ = static_cast<std::uint16_t>(std::stoi(address.substr(address.rfind(':') + 1)));
    running_ = cores;
    for (auto* context : all)
        threads_.emplace_back([this, context] {
            context->run();
            const std::lock_guard lock(mutex_);
            --running_;
            ended_.notify_all();
        });
}

bool running_server::ended_by_itself() {
    std::unique_lock lock(mutex_);
    return ended_.wait_for(
        lock, std::chrono::seconds(10L * sawt::sampling::wait_scale()), [this] { return running_ == 0; });
}

running_server::~running_server() {
    for (auto& context : contexts_) context->stop();
    for (auto& thread : threads_) thread.join();
    site_.join_late();
    server_.reset();
    site_.tell_nobody();
    contexts_.clear();
}

}  // namespace sawt::test
