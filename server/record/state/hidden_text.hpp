// Decides which titles and options quote something that the facilitator has hidden. The state machine puts placeholders
// in their place, so no output needs a rule of its own. docs/withheld-content.md states the rule. Pure; one owner.
#pragma once

#include <sawt/workshop.hpp>

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace sawt {

inline constexpr std::string_view hidden_text_mark = "[…]";

// "[… 3]" for the option at index 2, so that hidden options can be told apart.
local_text hidden_option_text(std::size_t index);
bool is_hidden_option_text(const local_text& text);

bool affects_hidden_text(const act& command);

// The responses, projects, project answers and audience questions that are hidden. The log still has them.
std::uint64_t count_hidden_texts(const workshop& state);

// The hidden content behind an option. A title has none.
struct hidden_sources {
    std::set<std::string> votes;                         // that it takes from, also through other votes
    std::map<std::string, std::set<std::string>> ideas;  // the hidden terms that it was made from, by vote
    bool has_hidden_project = false, has_shown_project = false;
    bool has_hidden_detail = false;  // a project's lead or cost, which the option's detail repeats
};

class hidden_text_finder {
public:
    // Both must outlive the finder. `wordings_since` is as in `workshop`.
    hidden_text_finder(const workshop& state, const std::map<std::string, entry_number>& wordings_since);

    // As if this term of `source` were the only hidden response.
    hidden_text_finder(const workshop& state, const std::map<std::string, entry_number>& wordings_since,
        const item_state& source, const std::string& term);

    bool is_hidden(const item& vote, const std::string& term) const {
        return only_in_ == nullptr ? vote.covered.contains(term) : &vote == only_in_ && term == only_term_;
    }
    bool has_hidden_content() const { return has_hidden_answers_ || !votes_by_spelling_.empty(); }
    hidden_sources sources_of(const item& vote, const option& one) const;

    // True if any one language quotes it, because the others are its translations.
    bool quotes(const local_text& text, const hidden_sources& sources) const;
    bool hides(const local_text& text, const hidden_sources& sources) const {
        return (sources.has_hidden_project && !sources.has_shown_project) || quotes(text, sources);
    }

private:
    struct written_vote {
        const item_state* vote;
        std::vector<std::string> distinctive_terms{};  // hidden ones that no text contains by chance
    };

    bool quotes_vote(const written_vote& source, const std::string& wording, const std::string& term,
        const hidden_sources& sources) const;

    const workshop& state_;
    const std::map<std::string, entry_number>& wordings_since_;
    // The votes with hidden responses. Those with the same spelling rules share one normalisation of each text.
    std::map<std::string, std::vector<written_vote>> votes_by_spelling_;
    bool has_hidden_answers_ = false;
    const item* only_in_ = nullptr;
    std::string only_term_;
};

// The title that the organisers gave the topic at this position; "" if there is none, or if it quotes a hidden idea.
std::string shown_topic_title(const item& vote, const text_stacks& stacks, std::size_t position);

}  // namespace sawt
