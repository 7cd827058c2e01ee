#include "server/api/porch.hpp"

#include "server/api/api_requests.hpp"
#include "server/hall/lookout.hpp"
#include "server/hall/session.hpp"
#include "server/net/http_error.hpp"
#include "server/net/load_control.hpp"
#include "server/net/static_site.hpp"
#include "server/net/websocket.hpp"
#include "server/plain/errand.hpp"

#include <utility>

namespace sawt::hall {

namespace {

constexpr std::size_t posted_query_bytes_max = 1024;  // an item id, a round and two codes

net::response word(unsigned status, const std::string& text) { return text_response(text + "\n", status); }

net::response later(const net::request& asked) {
    if (plain_form::has_address(asked.path)) return plain_form::turned_away(asked, 503, "not-saving");
    net::response r = error(503, "not-saving", asked);
    r.headers.emplace_back("Retry-After", "2");
    return r;
}

// "/api/workshops/482913/proof", "/plan/482913", "/ws/482913"
std::string digits_in(const std::string& path) {
    return path.substr(std::min(path.find_first_of("0123456789"), path.size()), 6);
}

// Proxies log URLs, and the query of a proof identifies a ballot. So phones post it as the body instead.
bool is_posted_query(const net::request& asked) {
    return asked.method == "POST" && asked.path.starts_with("/api/workshops") &&
        (asked.path.ends_with("/proof") || asked.path.ends_with("/consistency") || asked.path.ends_with("/transfers"));
}

// Workshops, workspaces and links must be as new here as at the node that answered last.
bool needs_look(const std::string& path) {
    return path.starts_with("/api/workshops") || path.starts_with("/api/workspaces") ||
        path.starts_with("/api/links") || path == "/api/access" || path == "/api/projects" ||
        path == "/api/import/apply";
}

// Phones fall back to polling when their socket is turned away. One that is polling already names an entry.
std::optional<std::string> bye_for_first_poll(const net::request& asked) {
    if (asked.load == nullptr || !asked.load->limits_admission() || !asked.path.ends_with("/hello"))
        return std::nullopt;
    const auto read = core::read_posted_hello(asked.body);
    const auto* says = std::get_if<core::posted_hello>(&read);
    if (says == nullptr || says->entry != 0) return std::nullopt;
    return bye_if_overloaded(*asked.load, says->what.lang.value_or(language_of(asked)));
}

void turn_into_get(net::request& asked) {
    asked.method = "GET";
    if (!asked.query.empty() && !asked.body.empty()) asked.query += '&';
    asked.query += std::exchange(asked.body, {});
}

// A socket for a code that this node has not heard of. Nothing is read from it until a look has said whether another
// node has; then it gets its session, like any other.
class stranger final : public net::conversation {
public:
    using place = std::unique_ptr<net::conversation>;
    std::weak_ptr<place> session() const { return session_; }

private:
    void on_text(std::string_view text) override {
        if (*session_) (*session_)->on_text(text);
    }
    void on_binary(std::string_view bytes) override {
        if (*session_) (*session_)->on_binary(bytes);
    }
    [[nodiscard]] std::string encrypt(std::string_view text) const override { return (*session_)->encrypt(text); }
    void on_bad(std::uint16_t code) override {
        if (*session_) (*session_)->on_bad(code);
    }
    void on_behind() override {
        if (*session_) (*session_)->on_behind();
    }
    void on_look(net::moment now) override {
        if (*session_) (*session_)->on_look(now);
    }
    void on_closed() override {
        if (*session_) (*session_)->on_closed();
    }

    std::shared_ptr<place> session_ = std::make_shared<place>();
};

}  // namespace

void porch::open(hall& rooms, std::unique_ptr<api> inside) {
    rooms_ = &rooms;
    inside_ = std::move(inside);
    is_open_ = true;
}

void porch::serve(net::request asked, std::function<void(net::response)> answer) {
    if (!asked.box.empty()) {
        if (!is_open_) return answer(later(asked));
        if (!inside_->decrypt(asked, answer)) return;
    }
    if (is_posted_query(asked)) {
        if (asked.body.size() > posted_query_bytes_max)
            return answer(net::error_response(net::transport_error::body_too_big, asked.accept_language, false));
        turn_into_get(asked);
    }
    if (reads(asked) && !asked.is_remote) {
        if (asked.path == "/healthz") return answer(word(200, "ok"));
        // A balancer that took every node away with the database would show people an error in place of "paused".
        if (asked.path == "/readyz")
            return answer(!is_open_ ? word(503, "starting")
                    : is_stopping_  ? word(503, "stopping")
                                    : word(200, rooms_->saving() ? "ready" : "ready, not saving"));
    }
    if (!is_open_) {
        net::response page;
        return answer(!asked.is_remote && net::serve_page(asked, page) ? std::move(page) : later(asked));
    }
    if (auto bye = bye_for_first_poll(asked)) return answer(json_response(*std::move(bye)));
    const bool is_plan = asked.path.starts_with("/plan/");
    const bool is_plain = !plain_form::code_in(asked.path).empty();
    if (rooms_->log().shared() == nullptr || !(is_plan || is_plain || needs_look(asked.path)))
        return inside_->serve(std::move(asked), std::move(answer));
    after_a_look(rooms_->writer(), *cores_[turn_++ % cores_.size()],
        [this, is_plan, is_plain, asked = std::move(asked), answer = std::move(answer)](bool is_fresh) mutable {
            const auto host = rooms_->find(digits_in(asked.path));
            const bool is_voter =
                host != nullptr && (is_plain || asked.path.ends_with("/cast") || asked.path.ends_with("/hello"));
            if (is_voter) host->has_looked(is_fresh);  // its room says whether it takes ballots
            const bool looks_on =
                host != nullptr && asked.bearer.empty() && (is_plan || asked.path.ends_with("/results"));
            if (!is_fresh && !is_voter && !looks_on) return answer(later(asked));
            inside_->serve(std::move(asked), std::move(answer));
        });
}

std::unique_ptr<net::conversation> porch::connected(
    const net::request& asked, net::websocket& socket, std::size_t core) {
    if (rooms_->log().shared() == nullptr || rooms_->find(digits_in(asked.path)) != nullptr)
        return inside_->connected(asked, socket, core);
    auto waiting = std::make_unique<stranger>();
    socket.hold();
    after_a_look(
        rooms_->writer(), *cores_[core], [this, asked, &socket, core, weak = waiting->session()](bool is_fresh) {
            const auto session = weak.lock();
            if (session == nullptr || !socket.is_open()) return;
            if (is_fresh)
                *session = inside_->connected(asked, socket, core);
            else
                socket.close(1013, "not-saving");  // "try again later"
            socket.go_on();
        });
    return waiting;
}

void porch::on_full(const crowd& found) {
    if (is_open_) inside_->on_full(found);
}

}  // namespace sawt::hall
