// A log folded once, with what a fold alone forgets: how each entry fared, and when and by whom rounds were opened and
// closed. All that is taken home is made from one: minutes.hpp has the numbers for people, log_table.hpp reads the
// lines a second time, one by one, so that no table of a long log ever stands in memory. Pure; one owner.
#pragma once

#include "server/export/content/result_history.hpp"

#include <sawt/workshop.hpp>

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace sawt::exporting {

// A step of the facilitator, or of a countdown, that took effect.
struct step {
    entry_number entry = 0;
    utc_seconds at = 0;
    deed what = deed::show;
    std::string by;
    std::string item;  // "" for none
    round_number round = 0;
    std::string option;        // of an amended spelling, or of what is void
    local_text why;            // of what was made void
    std::string deck{};        // if the item is a page of one
    std::uint32_t card = 0;    // that was reissued or revoked
    std::uint64_t papers = 0;  // of a pile that was added or withdrawn
    bool is_withdrawal = false;
};

// What the participant list says of a voting card. It is not in the log.
struct listed_holder {
    std::string name;
    bool is_checked_in = false;
    bool has_proxy{};
};
using card_holders = std::map<std::uint32_t, listed_holder>;

// Who cast a ballot of a named vote. With voting cards, `name` is empty unless the card's holder is listed.
struct named_voter {
    std::string name;
    std::uint32_t card = 0;
};

enum class fate : std::uint8_t { done, refused, repeated };

class chronicle {
public:
    // The lines of one workshop's log in order, each with its leaf. False when a line is not an entry.
    bool add(std::string_view line, const hash& leaf);
    bool needs_newer_version() const { return needs_newer_version_; }  // that is why add() was false

    const workshop& state() const { return state_; }
    utc_seconds until() const { return until_; }

    const std::vector<step>& steps() const { return steps_; }

    // In order, since the last clean start.
    const std::vector<result_event>& history() const { return history_; }

    // The newest of its kind, of one round.
    const step* last_step(deed what, std::string_view item, round_number round) const;

    // Of the entries 1 to state().last().
    fate fate_of(entry_number entry) const;
    std::string_view reason_of(entry_number entry) const;  // "closed", "invalid-ballot over-cap"; "" unless refused

    // What an act was about, whether it took effect or not.
    std::pair<std::string_view, round_number> subject_of(entry_number act) const;

    // Under which name a ballot of a named vote was cast; empty for every other entry. Who gives another name later
    // changes nothing of it.
    named_voter voter_of(entry_number ballot) const;

    // Optional; may be called at any time.
    void set_card_holders(card_holders holders) { card_holders_ = std::move(holders); }
    std::uint64_t checked_in_without_card() const;         // ticked as present on the list, which the log does not know
    std::uint64_t present_by_proxy() const;                // members with a proxy whose card was used or ticked
    std::string_view holder_of(std::uint32_t card) const;  // "" if it has no listed name

    // The hashes of all images that the agenda has referred to at some time.
    const std::set<std::string>& images() const { return images_; }

    // See workshop::take_later_wording. Add no lines afterwards.
    void take_later_wording(const chronicle& later) { state_.take_later_wording(later.state_); }

    // The log goes on after this, and what follows may not be given away yet (workshop::last_public).
    void end_early() { ends_early_ = true; }
    bool ends_early() const { return ends_early_; }

    // Ballots that stand in the log and were refused at their place in it, by the round they were meant for and the
    // reason.
    refusals refused_ballots(std::string_view item, round_number round) const;

private:
    void remember(const entry& what, const applied& did);
    void note_history(std::optional<result_event> event, const applied& did);
    void note_images(const applied& did);
    std::string deck_of(std::string_view item) const;
    void remember_act(const entry& what, const act& done, const applied& did);

    workshop state_;
    utc_seconds until_ = 0;
    std::vector<result_event> history_;
    std::vector<step> steps_;
    std::vector<std::uint16_t> fates_;  // by entry: 0 done, 1 repeated, and from 2 on why it was refused
    std::vector<std::string> reasons_;
    std::map<entry_number, std::pair<std::string, round_number>> subjects_;
    std::map<std::pair<std::string, round_number>, refusals, std::less<>> refused_ballots_;
    std::map<entry_number, named_voter> names_;
    card_holders card_holders_;
    std::set<std::string> images_;
    bool ends_early_ = false;
    bool needs_newer_version_ = false;
};

}  // namespace sawt::exporting
