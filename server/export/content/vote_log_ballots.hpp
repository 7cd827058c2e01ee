// The rows and totals of one round of the vote log. Pure; one owner.
#pragma once

#include "server/export/content/vote_log.hpp"

#include <map>
#include <unordered_map>

namespace sawt::exporting {

// Whether the column totals alone give the vote's result.
bool is_plain_sum(const item& vote);

class vote_log_ballots {
public:
    // `in`, `replayed` and `of` must outlive this object.
    vote_log_ballots(const voice& in, const chronicle& replayed, const decision& of);
    vote_log_ballots(const vote_log_ballots&) = delete;
    vote_log_ballots& operator=(const vote_log_ballots&) = delete;

    bool has_text() const;
    bool withholds_weights() const { return withholds_weights_; }
    bool has_subtotal() const { return withholds_weights_ && !totals_.empty() && vote_.ballots != secrecy::named; }
    vote_log_figures totals() const;
    void each_row(const std::function<void(const vote_log_row&)>& visit) const;

private:
    struct group {
        std::unordered_map<const reading*, std::uint64_t> counted;  // how often each ballot was cast
        rational weight = 1;                                        // of each of them
        std::optional<double> shown_weight;
    };
    struct ballot {
        standing is;
        std::uint32_t card;  // if the label shows it
        std::string label;
        const reading* read;
        const group* from;  // null unless it is counted
        bool is_spoiled;

        std::optional<double> weight() const { return from == nullptr ? std::nullopt : from->shown_weight; }
    };

    void collect(const chronicle& replayed);
    void weigh(const workshop& state, const decision& of);
    void add_up();
    void sort();
    std::vector<rational> points_of(const marks& says) const;
    vote_log_figures values_of(const marks& says) const;
    vote_log_row row_of(const ballot& one) const;

    const voice& in_;
    const item& vote_;
    const vote_round& round_;
    const method_traits& traits_;
    std::size_t axes_;
    std::unordered_map<std::string_view, reading> readings_;  // by the ballot's JSON
    std::map<std::string_view, group> groups_;
    std::vector<ballot> ballots_;
    std::map<std::size_t, std::uint32_t> hands_;  // by column
    std::vector<rational> totals_, adjustment_;
    bool withholds_weights_ = false;
};

}  // namespace sawt::exporting
