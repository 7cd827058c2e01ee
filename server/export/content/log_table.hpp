// The log as a table: one row for each entry, for spreadsheets. Its columns are fixed, but for one for each option
// number, filled as ballot_cells.hpp says. Where ballots add up (choices, approvals, points), the sum of a column over
// the rows of a round that say "counted" is what the wall showed; the column "choices" has every ballot in words.
// Stakeholder groups under the workshop's limit stand as "others", as in every view. Rows are made one at a time from
// the log's lines, after the whole log was folded into a chronicle: only then is known which ballots were superseded
// and which groups are small. Pure.
#pragma once

#include "server/export/content/minutes.hpp"
#include "server/export/voice.hpp"

#include <array>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

namespace sawt::exporting {

struct log_row {
    entry_number entry = 0;
    utc_seconds at = 0;
    std::string event;  // "workshop", "join", "ballot", "sealed" (a secret one while its round is open; opened, it is a
                        // ballot), or what the facilitator did ("hands" are ballots too)
    std::string item;
    std::string title;
    round_number round = 0;  // 0: none
    std::string round_status;
    std::string state;      // "counted", "abstained", "superseded", "refused", "repeated", "done"
    std::string reason;     // when refused
    std::string ballot_id;  // of a secret ballot its code
    std::string voter;
    std::string name;  // of the voter, in a named vote
    std::string group;
    std::string channel;
    std::string by;
    std::string choices;                            // a ballot in words
    std::string annulled;                           // what of its round is void, and why
    std::string verdict;                            // what a vote came to, where it was closed for good
    std::vector<std::vector<std::string>> numbers;  // [axis][option], as ballot_numbers; empty but for ballots
    std::vector<log_row> papers{};                  // the ballots of a pile that counts, which follow its row

    bool is_cast() const { return event == "ballot" || event == "hands"; }

    // The text cells between the round's number and the option columns, in column order.
    std::array<const std::string*, 12> after_round() const {
        return {&round_status, &state, &reason, &ballot_id, &voter, &name, &group, &channel, &by, &choices, &annulled,
            &verdict};
    }

    // A whole number, or "" for a blank cell.
    std::string_view number(std::size_t axis, std::size_t option) const {
        return axis < numbers.size() && option < numbers[axis].size() ? numbers[axis][option] : std::string_view();
    }
};

// The groups that the round's result does not merge. Empty if it has no result by group.
std::set<std::string, std::less<>> groups_named_in(const workshop& state, const vote_round& round);

class log_table {
public:
    // `of` must outlive the table, and have the whole log; `told` is what it decided.
    log_table(const chronicle& of, const minutes& told);

    static constexpr std::array<std::string_view, 18> columns = {"entry", "time", "event", "item", "title", "round",
        "round status", "state", "reason", "ballot id", "voter", "name", "group", "channel", "by", "choices", "void",
        "verdict"};

    // For each axis (one but for matrices), how many options the longest ballot paper has: 1, 2, …; for the second axis
    // 1 (2), 2 (2), …
    const std::vector<std::size_t>& options_by_axis() const { return options_by_axis_; }
    std::vector<std::string> option_columns() const;

    // One of the lines that the chronicle was made of.
    log_row read(std::string_view line) const;

private:
    using group_names = std::map<std::string, std::string, std::less<>>;

    // The group as the rows of an item name it: its id, "others" if it is merged, or "" for none.
    std::string shown_group(std::string_view item, std::string_view group) const;
    const item& worded_in(const item_state& vote, round_number round) const;
    const group_names& names_in(std::string_view item) const;
    void read_ballot(const ballot_cast& cast, log_row& into) const;
    void read_sealed(const ballot_sealed& cast, log_row& into) const;
    void read_opened(const ballot_opened& one, log_row& into) const;
    void tell_choices(const item& plan, const reading& read, log_row& into) const;
    void read_papers(const act& command, log_row& into) const;
    void read_hands(const act& done, log_row& into) const;

    const chronicle& of_;
    voice in_;
    std::string language_;
    std::map<entry_number, std::string> verdicts_;
    std::vector<std::size_t> options_by_axis_;
    group_names joined_;
    std::map<std::pair<const item_state*, round_number>, item> edited_votes_;                // as worded in each round
    std::map<std::string, group_names, std::less<>> voted_;                                  // by item
    std::map<std::tuple<std::string, round_number, std::string>, entry_number> last_hands_;  // of each option
};

}  // namespace sawt::exporting
