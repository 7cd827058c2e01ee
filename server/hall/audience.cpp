#include "server/hall/audience.hpp"

#include "server/hall/session.hpp"

namespace sawt::hall {

namespace {
constexpr int tallies_a_second = 10;  // on the console
}

audience::audience(int phone_tallies_a_second) {
    for (net::fan_out& role : by_role_) role.set_pace(std::chrono::milliseconds(1000 / tallies_a_second));
    // The projector gets every tally at once; the room already limits how often it counts.
    by_role_[static_cast<std::size_t>(core::role::stage)].set_pace(std::chrono::milliseconds(0));
    by_role_[static_cast<std::size_t>(core::role::voter)].set_pace(
        std::chrono::milliseconds(1000 / phone_tallies_a_second));
    with_questions_.set_pace(std::chrono::milliseconds(1000 / phone_tallies_a_second));
}

std::uint64_t audience::enter(session& who) {
    if (free_.empty()) {
        free_.push_back(static_cast<std::uint32_t>(seats_.size()));
        seats_.emplace_back();
    }
    const std::uint32_t at = free_.back();
    free_.pop_back();
    seats_[at].who = &who;
    return std::uint64_t{++seats_[at].turn} << 32 | at;
}

session* audience::find(std::uint64_t number) const {
    const seat& at = seats_[number & 0xffffffffu];
    return at.turn == number >> 32 ? at.who : nullptr;
}

void audience::leave(std::uint64_t number) {
    if (find(number) == nullptr) return;
    const auto at = static_cast<std::uint32_t>(number);
    seats_[at].who = nullptr;
    free_.push_back(at);
}

void audience::hear(std::vector<saying> all) {
    for (saying& one : all) {
        if (one.what == saying::kind::questions) {
            with_questions_.tell("questions", std::move(one.shared));
            continue;
        }
        if (one.what == saying::kind::broadcast) {
            if (one.to == core::role::voter) with_questions_.tell(one.text, one.shared);
            by_role_[static_cast<std::size_t>(one.to)].tell(one.text, std::move(one.shared));
            continue;
        }
        session* const who = find(one.number);
        if (who == nullptr) continue;  // it has left meanwhile
        // The welcome says how things stand, so what is told from now on follows it.
        if (one.what == saying::kind::welcome) who->listen_to(by_role_[static_cast<std::size_t>(one.to)]);
        if (one.what == saying::kind::dismiss)
            who->say_bye(one.text, one.in);
        else if (one.what == saying::kind::subscribe)
            who->listen_to(with_questions_);
        else
            who->say(std::string(std::move(one.text)));  // let go at once: the next welcome takes its room
    }
}

std::size_t audience::behind() const {
    std::size_t all = with_questions_.behind();
    for (const net::fan_out& role : by_role_) all += role.behind();
    return all;
}

void audience::dismiss_all(std::string_view reason) {
    for (const seat& at : seats_)
        if (at.who != nullptr) at.who->say_bye(reason);
}

}  // namespace sawt::hall
