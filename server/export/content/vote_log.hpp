// The vote log: for each round, the ballots that count, as a table that can be added up. The Excel and CSV files both
// write this model. It has no pseudonyms, groups, channels or times of ballots, and rows are sorted by what they show.
// Pure.
#pragma once

#include "server/export/content/minutes.hpp"
#include "server/export/voice.hpp"

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace sawt::exporting {

struct vote_log_column {
    std::string option_id;
    std::string option;     // its name, marked if it is annulled, and numbered if another has the same
    std::string criterion;  // of a matrix; otherwise ""
};

// By column. An option that a ballot left unrated or unranked has no figure.
using vote_log_figures = std::vector<std::optional<double>>;

struct vote_log_row {
    // `adjustment` makes up the totals if weights are withheld. In an anonymous vote those ballots have no figures.
    enum class kind : std::uint8_t { ballot, abstention, invalid, hands, adjustment, spoiled };

    kind is = kind::ballot;
    std::uint64_t number = 0;  // from 1; 0 for hands and adjustment
    std::string label{};       // the voter's name in a named vote, or a secret ballot's receipt code
    std::optional<double> weight{};
    vote_log_figures values{};   // as the voter marked them
    vote_log_figures counted{};  // what the row adds to the totals; empty if the round has none
    std::string text{};          // the ballot in words, where figures do not say it all
};

struct vote_log_round {
    const decision* vote = nullptr;
    std::string title;               // with the vote's number if another has the same
    std::string lead;                // what a reader must know before adding up
    std::vector<std::string> notes;  // the result, its notices and its rule
    std::string times;               // when it opened and closed
    std::vector<vote_log_column> columns;
    vote_log_figures totals;  // empty if the method adds nothing up
    bool has_weights = false;
    bool has_text = false;
    bool has_labels = false;
    bool is_main = false;  // the first official round, of a side question only if there is no other

    // Makes the rows one at a time, so that a large round never has them all in memory.
    std::function<void(const std::function<void(const vote_log_row&)>&)> each_row;
};

class vote_log {
public:
    // All three must outlive the vote log.
    vote_log(const voice& in, const chronicle& replayed, const minutes& told);

    std::string title() const;

    // Says that an open secret vote holds back later entries; otherwise "".
    std::string warning() const;

    // Visits the rounds that have opened, in agenda order. A round is valid only during its visit. Project proposals
    // and reasons are not votes, and are left out.
    void each_round(const std::function<void(const vote_log_round&)>& visit) const;

private:
    const voice& in_;
    const chronicle& replayed_;
    const minutes& told_;
};

}  // namespace sawt::exporting
