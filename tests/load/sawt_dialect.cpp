// Sawt's own messages (PROTOCOL.md), as far as a phone must understand them to be counted. What comes once for each
// phone is searched, not parsed: the server writes JSON without spaces, and a quote inside a text is never a bare one,
// so `"name":` is a member.
#include "tests/load/dialects.hpp"
#include "tests/load/options.hpp"

#include <charconv>
#include <cstring>

namespace sawt::load {

namespace {

// std::string_view::find stops at every quote; this does not.
std::size_t place_after(std::string_view text, std::string_view what) {
    const void* const found = ::memmem(text.data(), text.size(), what.data(), what.size());
    return found == nullptr ? std::string_view::npos
                            : static_cast<std::size_t>(static_cast<const char*>(found) - text.data()) + what.size();
}

std::string_view text_after(std::string_view message, std::string_view name) {
    const std::size_t begin = place_after(message, name);
    if (begin == std::string_view::npos) return {};
    return message.substr(begin, message.find('"', begin) - begin);
}

std::int64_t number_after(std::string_view message, std::string_view name) {
    const std::size_t begin = place_after(message, name);
    std::int64_t number = -1;
    if (begin != std::string_view::npos)
        std::from_chars(message.data() + begin, message.data() + message.size(), number);
    return number;
}

// Only the members of the outermost object: a welcome holds tallies and more, with types and entries of their own.
std::string_view from_outer(std::string_view message, std::string_view name) {
    int depth = 0;
    for (std::size_t i = 0; i < message.size(); ++i) {
        const char c = message[i];
        if (c == '{' || c == '[') ++depth;
        if (c == '}' || c == ']') --depth;
        if (c != '"') continue;
        if (depth == 1 && message.substr(i, name.size()) == name) return message.substr(i);
        for (++i; i < message.size() && message[i] != '"'; ++i)
            if (message[i] == '\\') ++i;
    }
    return {};
}

class sawt_messages : public dialect {
public:
    explicit sawt_messages(const options& asked)
        : is_encrypted_(!asked.is_unencrypted),
          path_("/ws/" + asked.vote.code + (is_encrypted_ ? "?box" : "")),
          ballots_(asked.vote.ballots),
          groups_(asked.vote.groups),
          follow_(R"({"type":"follow","item":")" + asked.vote.item + "\"}") {}

    bool has_publisher() const override { return false; }
    bool is_encrypted() const override { return is_encrypted_; }
    std::string path(bool) const override { return path_; }
    std::string headers(bool) const override { return "Sec-WebSocket-Protocol: sawt.1\r\n"; }

    std::vector<std::string> greeting(const speaker& who) const override {
        // `on_demand` makes release 0.9.0, the benchmark's reference, treat it as its own page.
        std::string hello = R"({"type":"hello","role":"voter","lang":"en","on_demand":true,"also":[],"since":0)";
        if (!groups_.empty()) hello.append(R"(,"group":")").append(groups_[who.phone % groups_.size()]).append("\"");
        if (!who.token.empty()) hello.append(R"(,"token":")").append(who.token).append("\"");
        return {hello + "}"};
    }
    bool is_welcomed() const override { return true; }

    heard hear(std::string_view message) const override {
        using kind = heard::kind;
        heard what;
        // Receipts are by far the most of what only one phone gets.
        if (place_after(message, R"("type":"receipt")") != std::string_view::npos) {
            what.what = kind::receipt;
            what.id = text_after(message, R"("id":")");
            what.stamp = number_after(message, R"("entry":)");
            return what;
        }
        const std::string_view type = text_after(from_outer(message, R"("type":)"), R"("type":")");
        if (type == "tally") {
            what.what = kind::tally;
            what.to_all = true;
            what.stamp = number_after(from_outer(message, R"("entry":)"), R"("entry":)");
        } else if (type == "room" || type == "beat") {
            what.to_all = true;
        } else if (type == "pace") {
            what.what = kind::pace;
            what.stamp = number_after(message, R"("interval_ms":)");
        } else if (type == "refused") {
            what.what = kind::refused;
            what.id = text_after(message, R"("id":")");
            what.reason = text_after(message, R"("reason":")");
        } else if (type == "bye") {
            what.what = kind::bye;
            what.reason = text_after(message, R"("reason":")");
            what.retry_ms = static_cast<int>(number_after(message, R"("retry_ms":)"));
        } else if (type == "welcome") {
            what.what = kind::welcome;
            what.id = text_after(message, R"("token":")");
            what.answer = follow_;
            what.stamp = number_after(from_outer(message, R"("entry":)"), R"("entry":)");
        }
        return what;
    }

    void publish(std::string& message, const publication& what) const override {
        message.append(R"({"type":"cast","id":")").append(what.id).append(ballots_[what.number % ballots_.size()]);
    }

    std::string_view ping() const override { return R"({"type":"ping","t":0})"; }

private:
    bool is_encrypted_;
    std::string path_;
    std::vector<std::string> ballots_;  // what follows the id, to the end of the message
    std::vector<std::string> groups_;
    std::string follow_;
};

}  // namespace

std::unique_ptr<dialect> sawt_dialect(const options& asked) { return std::make_unique<sawt_messages>(asked); }

}  // namespace sawt::load
