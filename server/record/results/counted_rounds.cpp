#include "server/record/results/counted_rounds.hpp"

#include <algorithm>

namespace sawt {

bool counts(const vote_round& round) {
    const bool has_content = round.has_ballots() || !round.flip_chart.empty() || !round.edits.empty();
    return round.annulled.empty() && (has_content || round.status == item_status::open);
}

std::vector<round_of_vote> counted_rounds(const workshop& state) {
    std::vector<round_of_vote> counted, opened;
    for (const auto& it : state.items())
        for (const vote_round& round : it->rounds) {
            if (round.opened != 0) opened.push_back({it.get(), &round});
            if (counts(round)) counted.push_back({it.get(), &round});
        }
    return counted.empty() ? opened : counted;
}

std::vector<round_of_vote> discarded_rounds(const workshop& state, const item_state& vote, const vote_round& round) {
    std::vector<round_of_vote> discarded;
    if (!round.annulled.empty() || (&round != &vote.now() && &round != vote.standing())) return discarded;
    const auto add_rounds_of = [&](const item_state& one) {
        for (const vote_round& other : one.rounds)
            if (!other.annulled.empty() && other.has_ballots()) discarded.push_back({&one, &other});
    };
    for (const item_state* old = state.find(vote.replaces); old != nullptr; old = state.find(old->replaces))
        add_rounds_of(*old);
    add_rounds_of(vote);
    return discarded;
}

bool needs_round_number(const item_state& vote, const vote_round& round) {
    return std::any_of(vote.rounds.begin(), vote.rounds.end(), [&](const vote_round& other) {
        return &other != &round && (counts(other) || other.status == item_status::waiting);
    });
}

meeting_times meeting_times_of(const workshop& state) {
    meeting_times times;
    for (const auto& [vote, round] : counted_rounds(state)) {
        if (times.began == 0 || round->opened_at < times.began) times.began = round->opened_at;
        times.ended = std::max({times.ended, round->opened_at, round->closed_at});
    }
    return times;
}

}  // namespace sawt
