#include "server/export/content/single_result.hpp"

#include "server/export/content/history_text.hpp"
#include "server/export/content/notice_text.hpp"
#include "server/export/content/result_facts.hpp"
#include "server/export/content/sheet_text.hpp"
#include "server/export/content/strategy_parts.hpp"
#include "server/export/words.hpp"

#include <algorithm>
#include <iterator>

namespace sawt::exporting::content {

namespace {

bool was_held(const decision& vote) { return vote.speaks && vote.status != item_status::waiting; }

// An annulled round has no figures here, so that a reader cannot take it for the result.
std::string related_vote_line(const voice& in, const decision& other, const std::string& name) {
    std::vector<std::string> parts{name, facts_line(in, other, facts_for::round)};
    if (other.status == item_status::open)
        parts.emplace_back(in(words::is_open));
    else if (!other.is_void())
        parts.push_back(outcome_text(in, other));
    std::ranges::move(beside_result(in, other), std::back_inserter(parts));
    return joined_nonempty(std::move(parts), " · ");
}

}  // namespace

const decision* single_vote(const minutes& told) {
    std::vector<const decision*> votes;
    for (const decision& one : told.decisions)
        if (was_held(one) && !one.plan.runoff_of) votes.push_back(&one);
    const auto drop_unless_all = [&](const auto& is_minor) {
        if (!std::ranges::all_of(votes, is_minor)) std::erase_if(votes, is_minor);
    };
    drop_unless_all([](const decision* one) { return one->is_replaced; });
    drop_unless_all([](const decision* one) { return one->role == item_role::aside; });
    drop_unless_all([](const decision* one) { return one->is_void(); });
    drop_unless_all([](const decision* one) {
        return one->status == item_status::closed && one->ballots == 0 && !one->has_result();
    });
    return votes.size() == 1 ? votes.front() : nullptr;
}

std::vector<std::string> related_vote_lines(const voice& in, const minutes& told, const decision& vote) {
    std::vector<std::string> lines;
    for (history_line& line : history_of(in, told))
        if (line.vote == &vote && line.kind == "runoff") lines.push_back(std::move(line.text));
    for (const decision& other : told.decisions) {
        if (&other == &vote || other.status == item_status::waiting) continue;
        // The history line covers annulled rounds, and a round that closed without ballots was opened by mistake.
        const bool is_slip = other.is_void() || (other.status == item_status::closed && other.ballots == 0);
        if (!vote.is_void() && is_slip && (other.is_replaced || other.plan.id == vote.plan.id)) continue;
        const std::string title = quoted_name(in, in.text(other.plan.title));
        if (other.plan.id == vote.plan.id) {
            lines.push_back(related_vote_line(in, other, round_text(in, other)));
        } else if (other.speaks && other.plan.runoff_of) {
            for (const std::string& notice : beside_result(in, other)) lines.push_back(in(words::pair, title, notice));
        } else if (other.speaks) {
            lines.push_back(related_vote_line(in, other, title));
        }
    }
    return lines;
}

}  // namespace sawt::exporting::content
