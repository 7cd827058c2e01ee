// The JSON of a word cloud's leading terms. A message holds a few hundred, and building the JSON of tens of thousands
// first would hold up the room. Pure.
#pragma once

#include <sawt/ballot_box.hpp>

#include <nlohmann/json.hpp>

#include <limits>

namespace sawt::disclosure {

// As to_json, but with only the first `most` terms of the ranking; `untold` is then the number of the others.
inline nlohmann::json leading_terms_json(const outcome& whole, const turnout& cast, const electorate& entitled,
    std::span<const std::string> paper, std::size_t most) {
    if (whole.terms.size() <= most) return to_json(whole, cast, entitled, paper);
    constexpr std::uint32_t omitted = std::numeric_limits<std::uint32_t>::max();
    std::vector<std::uint32_t> new_index(whole.terms.size(), omitted);
    outcome leading;
    leading.base = whole.base;
    leading.base_of = whole.base_of;
    for (auto tier = whole.ranking.begin(); tier != whole.ranking.end() && leading.terms.size() < most; ++tier) {
        auto& kept = leading.ranking.emplace_back();
        for (auto term = tier->begin(); term != tier->end() && leading.terms.size() < most; ++term) {
            new_index[*term] = static_cast<std::uint32_t>(leading.terms.size());
            kept.push_back(new_index[*term]);
            leading.terms.push_back(whole.terms[*term]);
            leading.scores.push_back(whole.scores[*term]);
        }
    }
    const auto kept_of = [&](const std::vector<std::uint32_t>& terms) {
        std::vector<std::uint32_t> kept;
        for (const std::uint32_t term : terms)
            if (new_index[term] != omitted) kept.push_back(new_index[term]);
        return kept;
    };
    leading.winners = kept_of(whole.winners);
    if (whole.tied) leading.tied = tie{kept_of(whole.tied->options), whole.tied->seats};

    nlohmann::json result = to_json(leading, cast, entitled, paper);
    nlohmann::json more = nlohmann::json::parse(whole.more);
    for (const char* by_term : {"spellings", "categories", "flip_chart"}) {
        const auto all = more.find(by_term);
        if (all == more.end()) continue;
        nlohmann::json kept = nlohmann::json::object();
        for (const std::string& term : leading.terms)
            if (const auto found = all->find(term); found != all->end()) kept[term] = std::move(*found);
        *all = std::move(kept);
    }
    result.update(more);
    result["untold"] = whole.terms.size() - leading.terms.size();
    return result;
}

}  // namespace sawt::disclosure
