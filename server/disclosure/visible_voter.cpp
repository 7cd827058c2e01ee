#include "server/disclosure/visible_voter.hpp"

#include "server/disclosure/hidden_answers.hpp"
#include "server/disclosure/rules.hpp"
#include "server/record/state/project_editing.hpp"

#include <sstream>

namespace sawt::disclosure {

namespace {

sheet_edits edits_of_sheet(const vote_round& round, const std::string& voter) {
    sheet_edits edits;
    if (round.edits.empty() || voter.empty()) return edits;
    const std::string table = voter.substr(voter_of_table("").size());
    edits.last = last_edit_of_table(round, table);
    for (const auto& [id, edit] : round.edits)
        if (table_of_project(id) == table)
            edits.all.push_back({static_cast<std::size_t>(id.back() - '1'), visible_corrections(edit),
                edit.hidden_answers, edit.is_hidden});
    return edits;
}

}  // namespace

visible_voter::visible_voter(const visible_workshop& of)
    : state_(of.state_), sees_history_(sees_own_history(*of.state_, of.who_)) {}

// Null if there is no such vote, or the client may not know what its voter did in it.
const item_state* visible_voter::own_vote(std::string_view item) const {
    const item_state* it = sees_history_ ? state_->find(item) : nullptr;
    return it == nullptr || it->rounds.empty() ? nullptr : it;
}

std::optional<own_ballot> visible_voter::ballot(std::string_view item, const std::string& voter) const {
    const item_state* it = own_vote(item);
    if (it == nullptr) return std::nullopt;
    const vote_round& round = it->now();
    const auto kept = round.by_voter().find(voter);
    own_ballot own{round.number};
    own.edits = edits_of_sheet(round, voter);
    if (!kept) return own.edits.last == 0 ? std::nullopt : std::optional(std::move(own));
    own.entry = kept->entry;
    own.leaf = state_->leaf(kept->entry);
    own.padded_bytes = padded_ballot_bytes(it->plan);
    if (!round.is_sealed) {
        own.id = kept->id;
        own.ballot = blank_hidden_answers(round, kept->ballot);
    } else if (it->plan.ballots != secrecy::secret) {
        own.sealed = kept->ballot;
    }
    return own;
}

std::vector<own_entry> visible_voter::entries(std::string_view item, const std::string& voter) const {
    std::vector<own_entry> all;
    const item_state* it = own_vote(item);
    if (it == nullptr) return all;
    for (const vote_round& round : it->rounds)
        if (const auto kept = round.by_voter().find(voter))
            all.push_back({round.number, kept->entry, round.excluded.contains(voter)});
    return all;
}

bool visible_voter::has_voted_since(std::string_view item, const std::string& voter, entry_number entry) const {
    const item_state* it = own_vote(item);
    const auto kept = it == nullptr ? std::nullopt : it->now().by_voter().find(voter);
    return kept && kept->entry > entry;
}

std::vector<visible_question> visible_voter::asked(const std::string& voter) const {
    std::vector<visible_question> all;
    if (!sees_history_) return all;
    for (const entry_number id : state_->questions().asked_by(voter)) {
        const question& one = *state_->questions().find(id);
        all.push_back({one.id, one.text, one.state});
    }
    return all;
}

std::vector<entry_number> visible_voter::upvoted(const std::string& voter) const {
    return sees_history_ ? state_->questions().upvoted_by(voter) : std::vector<entry_number>{};
}

std::optional<own_card> visible_voter::card(const std::string& participant) const {
    const voting_card* held = state_->cards().held_by(participant);
    if (held == nullptr) return std::nullopt;
    own_card card{held->number, !held->group.empty(), {}};
    for (const auto& it : state_->items())
        if (!it->rounds.empty() && it->now().status == item_status::open && is_too_late_for(*it, *held))
            card.too_late.emplace_back(it->plan.id);
    return card;
}

std::optional<entry> visible_voter::decrypted_ballot(
    const std::string& item, round_number round, const std::string& code) const {
    const item_state* it = state_->find(item);
    const vote_round* found = it == nullptr ? nullptr : it->round(round);
    const auto kept = found == nullptr || !found->is_sealed ? std::nullopt : found->ballots.find(code);
    if (!kept) return std::nullopt;
    ballot_opened listed{item, round, 0, code, std::string(kept->ballot)};
    std::istringstream(std::string(kept->id)) >> listed.place >> listed.before >> listed.salt;
    listed.group = found->list.label_of(kept->group);
    listed.close = found->list_close();
    return entry{kept->entry, found->closed_at, std::move(listed)};
}

bool is_too_late_for(const item_state& vote, const voting_card& card) {
    return !card.earlier_holders.empty() && !vote.rounds.empty() && vote.now().opened != 0 &&
        !is_by_tables(vote.plan) && card_registry::is_too_late(card, vote.now().opened);
}

bool is_card_blocked(const item_state& vote, const voting_card& card) {
    return is_too_late_for(vote, card) && vote.now().status == item_status::open && !card.is_on_paper &&
        vote.now().paper != paper_mode::only;
}

}  // namespace sawt::disclosure
