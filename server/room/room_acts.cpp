// What the desk does, in the order in which it was sent.
#include "server/core/decide.hpp"
#include "server/room/room.hpp"

#include <sawt/log_format.hpp>

#include <utility>

namespace sawt::room {

using core::role;

void room::run_command(member_id from, act command, core::language in, std::int64_t now_ms) {
    take_act(from, members_.add_visitor(from, role::facilitator, in), {std::move(command)}, now_ms);
}

void room::take_act(member_id id, member& who, const core::act_request& asked, std::int64_t now_ms) {
    const bool must_wait = who.as == role::facilitator && pending_.has_acts() && !log_.is_paused();
    if (must_wait && pending_.deferred().size() < deferred_max) {
        // "Open" and "countdown" sent in one breath: the second is decided on the state that the first one makes.
        pending_.deferred().push_back({id, asked});
        return;
    }
    ++who.waiting;
    // Whoever may not act makes nobody work for it.
    if (who.as != role::facilitator && who.as != role::stage)
        return members_.refuse(id, asked.what, {reason::not_allowed, "", {}});
    if (must_wait)
        return members_.refuse(id, asked.what, {reason::too_busy, "", {}});  // it may not overtake the others
    const auto question = std::make_shared<const keyed_event>(asked.what);
    if (answer_if_known(id, question)) return;
    if (log_.is_paused()) return members_.refuse(id, asked.what, {reason::not_saving, "", {}});
    // Seconds are rounded up: a countdown of one second must not end after a tenth of it.
    auto decided = core::decide(state_, {who.as, "", ""},
        who.as == role::facilitator ? admission_.with_newcomers(asked) : asked, (now_ms + 999) / 1000, out_.random());
    if (const auto* why = std::get_if<refusal>(&decided)) return members_.refuse(id, question->what(), *why);
    if (who.waiting > waiting_max) return members_.refuse(id, question->what(), {reason::too_busy, "", {}});
    if (secrets_.awaits_key(std::get<event>(decided), id, asked)) return;
    if (const std::uint32_t version = log_format_for(std::get<event>(decided)); version > state_.log_format())
        pending_.propose(log::keyed(format_declaration(version)), {}, whole_minute(now_ms / 1000));
    pending_.propose(std::make_shared<const keyed_event>(members_.with_heads(std::get<event>(std::move(decided)))), id,
        whole_minute(now_ms / 1000));
}

void room::take_deferred(std::int64_t now_ms) {
    while (!pending_.has_acts() && !pending_.deferred().empty()) {
        const deferred_act next = std::move(pending_.deferred().front());
        pending_.deferred().pop_front();
        if (member* who = members_.find(next.who)) take_act(next.who, *who, next.asked, now_ms);
    }
}

}  // namespace sawt::room
