#include "server/record/state/pile_commands.hpp"

#include "server/record/state/command_refusal.hpp"
#include "server/record/state/sealed_rounds.hpp"

#include <sawt/ballot_limits.hpp>

#include <algorithm>
#include <array>
#include <utility>

namespace sawt {

namespace {

constexpr std::array<std::string_view, 4> pile_state_names{"typing", "ready", "added", "withdrawn"};
constexpr std::string_view paper_voter_prefix = "paper/";
constexpr std::size_t sealed_pile_bytes_max = 1'000'000;  // in base64 it still fits one log entry

std::optional<pile_state> pile_state_in(const act& command) {
    for (std::size_t i = 0; i < pile_state_names.size(); ++i)
        if (command.state == pile_state_names[i]) return static_cast<pile_state>(i);
    return std::nullopt;
}

std::optional<refusal> check_one_paper(
    const workshop& state, const item_state& it, const paper_ballot& paper, pile_source source) {
    if (!paper.group.empty() && it.plan.ballots == secrecy::secret)
        return malformed_command("papers must not name a group in a secret vote");
    if (!paper.group.empty() && !state.plan().has_group(paper.group))
        return refuse_command("no-such-group", "the workshop has no such group");
    const vote_round& round = it.now();
    const bool is_sealed = round.is_sealed && source == pile_source::log;
    if (paper.sealed.empty() == is_sealed) return malformed_command("papers must be sealed only if the round is");
    if (is_sealed || paper.ballot == spoiled_ballot) return std::nullopt;
    std::string why(round.box->objection_to(*round.readings.of(round.box->rule(), paper.ballot), paper.group));
    if (why.empty() && source == pile_source::request)
        if (const auto odd = misfit_in(it.plan, paper.ballot)) why = odd->reason;
    if (why.empty()) return std::nullopt;
    return refusal{reason::invalid_ballot, std::move(why), {}};
}

// A card without a group can stand for a paper of any group, and any card for a paper without a group.
bool do_cards_cover(const card_registry& cards, const vote_round& round, const std::vector<paper_ballot>& papers) {
    std::map<std::string_view, std::int64_t> spare;
    std::uint64_t on_paper = 0;
    for (const voting_card& card : cards.all()) {
        const bool was_marked = card.is_on_paper && (card.mode_changed < round.opened || card.was_marked_unused);
        if (card.is_revoked || (round.paper != paper_mode::only && !was_marked)) continue;
        ++spare[card.group];
        ++on_paper;
    }
    if (round.papers + papers.size() > on_paper || round.ballots_told() + papers.size() > cards.totals().valid())
        return false;
    std::int64_t ungrouped = spare[""];
    for (const paper_ballot& paper : papers) --spare[paper.group];
    round.by_voter().each([&](std::string_view voter, const kept_ballot& kept) {
        if (round.paper == paper_mode::only || is_voter_of_paper(voter)) --spare[kept.group];
    });
    for (const auto& [group, left] : spare)
        if (!group.empty() && left < 0) ungrouped += left;
    return ungrouped >= 0;
}

std::optional<refusal> check_papers(
    const workshop& state, const item_state& it, const std::vector<paper_ballot>& papers, pile_source source) {
    for (const paper_ballot& paper : papers)
        if (auto unfit = check_one_paper(state, it, paper, source)) return unfit;
    if (state.has_cards() && !do_cards_cover(state.cards(), it.now(), papers))
        return refuse_command("papers-exceed-cards", "there are more papers than voting cards on paper");
    return std::nullopt;
}

// For a command that begins a pile or brings its papers.
std::optional<refusal> check_pile_content(
    const workshop& state, const item_state& it, const act& command, pile_source source) {
    const std::size_t count = command.count.value_or(0);
    const bool is_typing = pile_state_in(command) == pile_state::typing;
    if (count == 0 || command.papers.size() != (is_typing ? 0 : count))
        return malformed_command("count must be the number of papers, which come when the pile is finished");
    const bool will_be_sealed = source == pile_source::request && it.now().is_sealed;
    if (count > pile_papers_max || (will_be_sealed && count * most_ballot_bytes(it.plan) > sealed_pile_bytes_max))
        return refuse_command("pile-too-large", "the pile has too many papers; divide it");
    if (!is_typing) return check_papers(state, it, command.papers, source);
    if (state.has_cards() && !do_cards_cover(state.cards(), it.now(), std::vector<paper_ballot>(count)))
        return refuse_command("papers-exceed-cards", "there are more papers than voting cards on paper");
    return std::nullopt;
}

void add_to_box(vote_round& round, const kept_ballot& kept) {
    const standing is = round.box->add(*round.readings.of(round.box->rule(), kept.ballot), kept.group);
    if (is == standing::blank && round.is_spoiled(kept.ballot)) round.box->note_spoiled();
}

void count_pile(const paper_pile& pile, vote_round& round) {
    round.papers += pile.count;
    for (std::size_t i = 0; i < pile.papers.size(); ++i) {
        const paper_ballot& paper = pile.papers[i];
        const kept_ballot kept{pile.entry, "", round.is_sealed ? paper.sealed : paper.ballot, paper.group};
        (round.is_sealed ? round.sealed : round.ballots).put(voter_of_paper(pile.id, i), kept);
        ++round.voted[paper.group];
        if (!round.is_sealed) add_to_box(round, kept);
    }
}

// The other ballots are counted into a new box, so that nothing remains of the pile.
void uncount_pile(const paper_pile& pile, const item& vote, vote_round& round) {
    round.papers -= pile.count;
    kept_ballots& ballots = round.is_sealed ? round.sealed : round.ballots;
    kept_ballots others;
    ballots.each([&](std::string_view voter, const kept_ballot& kept) {
        if (kept.entry != pile.entry)
            others.put(voter, kept);
        else if (const auto group = round.voted.find(kept.group); --group->second == 0)
            round.voted.erase(group);
    });
    ballots = std::move(others);
    if (round.is_sealed) return;
    round.box = box_without_ballots(vote, round);
    ballots.each([&](std::string_view, const kept_ballot& kept) { add_to_box(round, kept); });
}

std::uint64_t most_papers_so_far(const workshop& state) {
    std::uint64_t most = 0;
    for (const auto& it : state.items())
        for (const vote_round& round : it->rounds)
            if (round.status == item_status::closed && round.annulled.empty() && round.paper == paper_mode::mixed)
                most = std::max<std::uint64_t>(most, round.papers);
    return most;
}

}  // namespace

std::string_view to_text(paper_mode mode) {
    constexpr std::array<std::string_view, 3> names{"none", "mixed", "only"};
    return names.at(static_cast<std::size_t>(mode));
}

std::string_view to_text(pile_state state) { return pile_state_names.at(static_cast<std::size_t>(state)); }

bool takes_piles(const item& vote) {
    const method_traits* traits = traits_of(vote.method);
    if (traits == nullptr || !vote.rule || vote.ballots == secrecy::named) return false;
    return traits->ballot == ballot_form::choice || traits->ballot == ballot_form::approval ||
        traits->ballot == ballot_form::dots;
}

std::string voter_of_paper(std::string_view pile, std::size_t index) {
    return std::string(paper_voter_prefix).append(pile).append("/").append(std::to_string(index + 1));
}

bool is_voter_of_paper(std::string_view voter) { return voter.starts_with(paper_voter_prefix); }

const paper_pile* vote_round::pile(std::string_view id) const {
    const auto found = std::find_if(piles.begin(), piles.end(), [&](const paper_pile& one) { return one.id == id; });
    return found == piles.end() ? nullptr : &*found;
}

bool vote_round::has_unfinished_pile() const {
    return std::any_of(piles.begin(), piles.end(), [](const paper_pile& one) { return one.is_unfinished(); });
}

std::optional<refusal> check_pile(const workshop& state, const act& command, pile_source source) {
    const item_state* it = state.find(command.item);
    if (it == nullptr) return refusal{reason::unknown_item, "", {}};
    if (!takes_piles(it->plan) || state.plan().rules.self_paced)
        return malformed_command("pile needs a live vote with one choice, ticks or dots, and without names");
    const vote_round& round = it->now();
    if (command.round != round.number) return refusal{reason::wrong_round, "", {}};
    if (round.status != item_status::open)
        return refusal{round.status == item_status::closed ? reason::closed : reason::not_open, "", {}};
    const auto wanted = pile_state_in(command);
    if (!wanted || command.pile.empty())
        return malformed_command("pile needs an id, and the state typing, ready, added or withdrawn");
    const paper_pile* pile = round.pile(command.pile);
    const pile_state now = pile == nullptr ? pile_state::typing : pile->state;
    if (command.by != "facilitator" && (*wanted == pile_state::added || now == pile_state::added))
        return refusal{reason::not_allowed, "", {}};
    if (now != pile_state::typing && (*wanted <= now || !command.papers.empty()))
        return refuse_command("pile-finished", "the pile was already handed in, added or withdrawn");
    if (pile == nullptr && round.piles.size() >= round_piles_max)
        return refuse_command("too-many-piles", "a round has at most " + std::to_string(round_piles_max) + " piles");
    if (*wanted == pile_state::withdrawn) {
        if (pile != nullptr && command.papers.empty()) return std::nullopt;
        return malformed_command("pile must be known, and have no papers, to be withdrawn");
    }
    if (pile != nullptr && now == pile_state::ready) return check_papers(state, *it, pile->papers, pile_source::log);
    return check_pile_content(state, *it, command, source);
}

void apply_pile(const act& command, entry_number entry, item_state& it) {
    vote_round& round = it.now();
    if (round.paper == paper_mode::none) round.paper = paper_mode::mixed;
    const auto known = std::find_if(
        round.piles.begin(), round.piles.end(), [&](const paper_pile& one) { return one.id == command.pile; });
    paper_pile& pile = known != round.piles.end() ? *known : round.piles.emplace_back(paper_pile{command.pile});
    const pile_state before = std::exchange(pile.state, pile_state_in(command).value_or(pile.state));
    if (before == pile_state::typing && pile.state != pile_state::withdrawn) pile.count = command.count.value_or(0);
    if (!command.papers.empty()) {
        pile.papers = command.papers;
        pile.entry = entry;
    }
    if (pile.state == pile_state::added) count_pile(pile, round);
    if (before == pile_state::added) uncount_pile(pile, it.plan, round);
    if (!pile.is_unfinished()) pile.papers.clear();
}

// What people wrote is kept when the mode changes. Choices are not, because their voters could then vote again.
std::optional<refusal> check_paper_mode(const workshop& state, const act& command, const item_state& it) {
    if ((command.mode != "only" && command.mode != "mixed") || state.plan().rules.self_paced)
        return malformed_command("paper needs a live vote, and the mode only or mixed");
    const vote_round& round = it.now();
    if (command.round != round.number) return refusal{reason::wrong_round, "", {}};
    if (round.status == item_status::closed) return refusal{reason::closed, "", {}};
    const bool keeps_ballots = it.plan.options.empty() || is_by_tables(it.plan);
    if ((command.mode == "only") != (round.paper == paper_mode::only) && round.has_ballots() && !keeps_ballots)
        return refuse_command("paper-needs-round", "the round has ballots; start a new round");
    return std::nullopt;
}

void apply_paper_mode(const act& command, item_state& it) {
    it.now().paper = command.mode == "only" ? paper_mode::only : paper_mode::mixed;
}

bool waits_for_papers(const workshop& state, const item_state& it) {
    const vote_round& round = it.now();
    return round.paper == paper_mode::only || round.has_unfinished_pile() ||
        (state.has_cards() && !state.plan().rules.self_paced && takes_piles(it.plan) &&
            round.papers < state.cards().totals().on_paper);
}

bool expects_papers(const workshop& state, const item_state& it) {
    const bool expects_more = !state.has_cards() && takes_piles(it.plan) && it.now().papers < most_papers_so_far(state);
    return expects_more || waits_for_papers(state, it);
}

bool hold_timer_for_papers(const workshop& state, item_state& it) {
    if (!it.close_at_zero || it.rounds.empty()) return false;
    it.close_at_zero = !expects_papers(state, it);
    return !it.close_at_zero;
}

bool votes_on_paper(const item_state& vote, const voting_card& card) {
    if (card.mode_changed == 0 || !takes_piles(vote.plan)) return false;
    return card.is_on_paper || (vote.now().papers > 0 && card.mode_changed > vote.now().opened);
}

}  // namespace sawt
