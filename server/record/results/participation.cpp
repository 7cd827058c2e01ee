#include <sawt/participation.hpp>

#include <algorithm>
#include <array>

namespace sawt {

namespace {

using group_sizes = std::map<std::string, std::uint64_t, std::less<>>;

// The tablet gives each use a new identity, so only the ballots of one round are known to be of different people.
group_sizes busiest_tablet_use(const workshop& state) {
    group_sizes most;
    for (const auto& it : state.items()) {
        if (is_by_tables(it->plan) || it->plan.ballots == secrecy::secret) continue;
        for (const vote_round& round : it->rounds) {
            group_sizes in_round;
            for (const std::string& voter : round.on_tablet)
                if (const auto kept = round.ballots.find(voter)) ++in_round[std::string(kept->group)];
            for (const auto& [group, people] : in_round) most[group] = std::max(most[group], people);
        }
    }
    return most;
}

turnout_basis basis_of_turnout(const workshop& state, const item_state& vote, const vote_round& round) {
    if (is_by_tables(vote.plan)) return turnout_basis::working_groups;
    if (vote.plan.entitled.eligible) return turnout_basis::eligible;
    if (state.has_cards()) return turnout_basis::cards;
    const bool counts_all_who_joined =
        state.plan().rules.self_paced || vote.plan.entitled.follows_cards || !round.could_vote;
    return counts_all_who_joined ? turnout_basis::joined : turnout_basis::present;
}

}  // namespace

workshop_attendance attendance_of(const workshop& state) {
    workshop_attendance all{.basis = state.has_cards() ? attendance_basis::cards : attendance_basis::devices};
    all.by_group[""] = state.voters_of("");
    for (const stakeholder_group& group : state.plan().groups) all.by_group[group.id] = state.voters_of(group.id);

    // A card holder, and the respondent of a survey, keep their identity on the tablet.
    std::uint64_t on_phones = state.voters();
    if (!state.has_cards() && !state.plan().rules.self_paced && !state.tablet_voters().empty()) {
        for (const auto& [group, uses] : state.tablet_voters()) {
            all.by_group[group] -= uses;
            on_phones -= uses;
        }
        for (const auto& [group, people] : busiest_tablet_use(state)) all.by_group[group] += people;
    }
    for (const auto& [group, people] : all.by_group) all.recorded += people;

    // Secret ballots and raised hands have no group.
    std::uint64_t least = all.recorded, with_hands = 0;
    for (const auto& it : state.items())
        for (const vote_round& round : it->rounds) {
            if (state.has_cards() || is_by_tables(it->plan)) continue;
            const bool adds_tablet = !state.plan().rules.self_paced;
            least = std::max<std::uint64_t>(least, on_phones + (adds_tablet ? round.on_tablet.size() : 0));
            std::uint64_t& most = round.hands.empty() ? least : with_hands;
            most = std::max(most, round.ballots_told());
        }
    if (with_hands > least) all.basis = attendance_basis::devices_and_hands;
    least = std::max(least, with_hands);
    all.by_group[""] += least - all.recorded;
    all.people = all.recorded = least;

    if (state.plan().head_count == 0) return all;
    all.people = state.plan().head_count;
    all.basis = attendance_basis::head_count;
    return all;
}

round_turnout turnout_of(const workshop& state, const item_state& vote, const vote_round& round) {
    return {round.ballots_told(), state.could_vote(vote, round).all, basis_of_turnout(state, vote, round),
        round.by_channel()};
}

decimal turnout_percent(const item& vote, std::uint64_t ballots, std::uint64_t voters) {
    const std::array<std::optional<rational>, 1> share{rational(ballots, voters)};
    // Unlike a majority, a quorum need only be reached.
    return to_percents(share, 1, share.front() == vote.entitled.quorum ? std::nullopt : vote.entitled.quorum).front();
}

std::string_view to_text(turnout_basis basis) {
    constexpr std::array<std::string_view, 5> names{"present", "joined", "eligible", "cards", "working-groups"};
    return names.at(static_cast<std::size_t>(basis));
}

}  // namespace sawt
