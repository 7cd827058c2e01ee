// What a participant's client may know about its own voter. Every `voter` is that voter's pseudonym for the item or for
// questions, which the caller has derived from the client's token. See visible_workshop.hpp for lifetimes and threads.
#pragma once

#include "server/disclosure/visible_workshop.hpp"

#include <set>

namespace sawt::disclosure {

// Which log entry holds the voter's ballot in a round.
struct own_entry {
    round_number round = 0;
    entry_number entry = 0;
    bool is_excluded = false;
};

// An edit as the phones of a working group see it.
struct sheet_edit {
    std::size_t position = 0;   // on the sheet, from 0
    project_answers corrected;  // without hidden answers
    const std::set<std::string>& hidden_answers;
    bool is_hidden = false;
};

struct sheet_edits {
    entry_number last = 0;  // 0 if there are none
    std::vector<sheet_edit> all;
};

struct own_ballot {
    round_number round = 0;
    entry_number entry = 0;  // 0 if a working group has edits but no ballot
    hash leaf{};
    std::string_view id{};
    std::string ballot{};          // canonical JSON; "" if it is withheld, and then so is the id
    sheet_edits edits{};           // of a working group
    std::size_t padded_bytes = 0;  // the length that hides that of `ballot`
    std::string_view sealed{};     // an anonymous ballot, which may be decrypted for its voter
};

struct own_card {
    std::uint32_t number = 0;
    bool fixes_group = false;
    std::vector<std::string_view> too_late;  // open votes in which an earlier holder may have voted
};

class visible_voter {
public:
    explicit visible_voter(const visible_workshop& of);

    // False for a card on the shared tablet. Ballots, entries, questions and upvotes are then all empty, and the
    // client must not be given the voter's token.
    bool sees_history() const { return sees_history_; }

    // The ballot in the item's current round. A secret choice is withheld, and so are a working group's hidden answers.
    std::optional<own_ballot> ballot(std::string_view item, const std::string& voter) const;
    std::vector<own_entry> entries(std::string_view item, const std::string& voter) const;
    bool has_voted_since(std::string_view item, const std::string& voter, entry_number entry) const;

    std::vector<visible_question> asked(const std::string& voter) const;
    std::vector<entry_number> upvoted(const std::string& voter) const;

    // The latest clean start, or 0. Every receipt from before it belongs to a test.
    entry_number last_reset() const { return state_->resets().last; }

    bool uses_cards() const { return state_->has_cards(); }
    std::optional<own_card> card(const std::string& participant) const;

    // The log entry of a listed ballot, for whoever has its code. This is the only way in which a secret
    // choice returns to a client, and it is encrypted if the request was.
    std::optional<entry> decrypted_ballot(const std::string& item, round_number round, const std::string& code) const;

private:
    const item_state* own_vote(std::string_view item) const;

    const workshop* state_;
    bool sees_history_;
};

// Whether an earlier holder of the card may have voted in the item's current round. Working groups' sheets are not
// counted per person, so nobody is too late for them.
bool is_too_late_for(const item_state& vote, const voting_card& card);

// Whether a reissue or revocation keeps the card out of an open round. It does not stop a paper ballot.
bool is_card_blocked(const item_state& vote, const voting_card& card);

}  // namespace sawt::disclosure
