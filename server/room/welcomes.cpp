#include "server/room/welcomes.hpp"

#include "server/room/room.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>

namespace sawt::room {

using core::role;

const std::string& welcomes::common(role to, wording in) {
    std::string& text = common_[{to, in}];
    if (text.empty()) text = core::common_welcome(of_, to, results_, in);
    return text;
}

const std::string& welcomes::tag() {
    if (!tag_.empty()) return tag_;
    std::string seen;
    for (const auto& [it, round] : core::tallies_for(of_, role::voter))
        if (core::sees_results(role::voter, *it, *round))
            if (const auto shown = results_(*it, *round, core::picture::in_steps)) seen += shown->result;
    return tag_ = to_hex(sha256(seen)).substr(0, 12);
}

const std::string& welcomes::earlier(const item_state& it, wording in) {
    std::string& text = earlier_[{it.plan.id, in}];
    if (text.empty()) text = core::in_language(core::item_view(of_, it, role::voter), in).dump();
    return text;
}

void welcomes::after_act() {
    after_count();
    earlier_.clear();
}

// Phones that come by the thousand make no use of how many have joined; the others' pages show it.
void welcomes::after_join() {
    std::erase_if(common_, [](const auto& one) { return one.first.first != role::voter; });
}

// What the room does with them.

core::guest room::voter_as_guest(member& who, const core::wishes& wants) {
    core::guest guest;
    guest.participant = core::to_text(who.participant);
    if (!who.proves) guest.token = who.token.text();
    guest.group = group_of(who);
    if (who.name != nullptr) guest.name = *who.name;
    guest.is_outside = is_outside(who);
    guest.on_tablet = who.on_tablet;
    for (const auto& it : state_.items()) {
        if (!it->shown) continue;
        const bool is_present = core::is_in_welcome(state_, role::voter, *it);
        bool is_told = is_present || std::ranges::count(wants.also, it->plan.id) > 0;
        if (!it->rounds.empty() && (is_told || wants.since)) {
            std::string voter = voter_in(who, it->plan);
            if (!is_told) {
                const auto kept = it->now().by_voter().find(voter);
                is_told = kept && kept->entry > *wants.since;
            }
            if (is_told) guest.voter_of[it->plan.id] = std::move(voter);
        }
        if (is_told && !is_present)
            guest.also.append(guest.also.empty() ? "" : ",").append(welcomes_.earlier(*it, who.wording()));
    }
    return guest;
}

std::string room::welcome_of(const member& who, const core::guest& guest, std::int64_t now_ms) {
    const std::string& common = welcomes_.common(who.as, who.wording());
    return log_.is_shared() ? core::welcome_frame(state_, guest, others_.beside(here_, watched_), now_ms, common)
                            : core::welcome_frame(state_, guest, here_, now_ms, common);
}

void room::welcome(member_id id, member& who, const core::wishes& wants, std::int64_t now_ms) {
    if (who.as == role::voter) return out_.welcome(id, who.as, welcome_of(who, voter_as_guest(who, wants), now_ms));
    const way_in in = way();
    const std::string pages = who.as == role::facilitator ? pages_for(who, in) : std::string{};
    core::guest guest;
    guest.as = who.as;
    guest.join = in.join;
    guest.pages = pages;
    out_.welcome(id, who.as, welcome_of(who, guest, now_ms));
}

}  // namespace sawt::room
