// How voting cards change a workshop: who may join, and how many are entitled to vote.
#include "server/record/state/command_refusal.hpp"
#include "server/record/state/pile_commands.hpp"
#include "server/record/state/raised_hands.hpp"

#include <sawt/workshop.hpp>

#include <algorithm>

namespace sawt {

std::optional<refusal> workshop::check_card_command(const act& command) const {
    if (!has_cards()) return refuse_command("cards-off", "the workshop does not use voting cards");
    if (!command.group.empty() && !plan_.has_group(command.group))
        return refuse_command("no-such-group", "the workshop has no such group");
    const auto is_taking_piles = [](const auto& it) {
        return takes_piles(it->plan) && it->now().status == item_status::open;
    };
    const voting_card* card = cards_.find(command.card.value_or(0));
    const bool marks_unused = command.mode == "paper" && card != nullptr && !card->was_ever_claimed();
    if (command.what == deed::card_mode && !marks_unused && std::any_of(items_.begin(), items_.end(), is_taking_piles))
        return refuse_command("card-mode-open", "a card that was claimed or is on paper changes only between rounds");
    return cards_.check(command);
}

void workshop::apply_card_command(const act& command, entry_number entry, applied& into) {
    into.lost_card = cards_.apply(command, entry);
    if (command.what == deed::check_in) return;
    if (command.what == deed::card_mode) {
        for (const auto& it : items_)
            if (hold_timer_for_papers(*this, *it)) into.items.push_back(it->plan.id);
        return;
    }
    if (const auto holder = participants_.find(into.lost_card); holder != participants_.end()) {
        holder->second.has_lost_card = true;
        ++lost_cards_;
        --by_group_[holder->second.group];
    }
    for (const auto& it : items_)
        if (!it->rounds.empty() && it->now().status == item_status::open) {
            it->now().had_cards_changed = it->now().had_cards_changed || command.what != deed::reissue;
            update_eligible(*it);
            hold_timer_for_papers(*this, *it);
            into.items.push_back(it->plan.id);
        }
}

// A claim is the check-in, so it needs no group yet, and it passes a locked door.
std::optional<refusal> workshop::check_join_with_cards(const participant_joined& came) const {
    if (!came.name.empty()) return refusal{reason::bad_message, "", "names are not logged when voting cards are used"};
    if (came.card != 0)
        if (auto unfit = cards_.check(came)) return unfit;
    const voting_card* card = came.card != 0 ? cards_.find(came.card) : cards_.held_by(came.participant);
    if (card == nullptr) return refusal{reason::card_needed, "", {}};
    if (!card->group.empty() && came.group != card->group)
        return refusal{reason::bad_message, "", "a card fixes its holder's group"};
    return came.card != 0 && came.group.empty() ? std::nullopt : objection_to_group(came.group);
}

// Ballots carry no card number, so a replay can only check their total. A room never exceeds it.
std::optional<refusal> workshop::check_voters_against_cards(const item_state& it, const std::string& voter) const {
    if (!has_cards() || is_by_tables(it.plan)) return std::nullopt;
    const kept_ballots& ballots = it.now().by_voter();
    const std::uint64_t papers = it.now().papers;
    const bool has_room =
        ballots.size() - papers < cards_.totals().claimed && (papers == 0 || ballots.size() < cards_.totals().valid());
    if (has_room || ballots.find(voter)) return std::nullopt;
    return refusal{reason::card_needed, "", {}};
}

// Lowering a count is always possible, also after more ballots have come from phones.
std::optional<refusal> workshop::check_hands_against_cards(const act& command, const vote_round& round) const {
    const bool has_true_number = !command.present || (has_cards() && *command.present == card_holders_present(*this));
    const std::uint64_t limit = command.present ? *command.present : voters();
    if (has_true_number && !(has_cards() && raises_ballots_above(command, round, limit))) return std::nullopt;
    return refusal{reason::bad_act, "hands-with-cards", {}};
}

// Called when the current round opens or closes, and when cards change in between.
void workshop::update_eligible(item_state& it) {
    const electorate& declared = it.now().box->entitled();
    if (has_cards()) it.now().cards_present = cards_.present();
    if (declared.fixed_number() || is_by_tables(it.plan) || (!has_cards() && !declared.follows_cards)) return;
    const std::uint64_t entitled = has_cards() ? cards_.totals().valid() : voters();
    it.now().box->set_eligible(std::max({entitled, it.now().ballots_told(), std::uint64_t{1}}));
}

}  // namespace sawt
