// The order of a self-paced survey and one participant's progress in it, for the no-JavaScript client. It refers to a
// welcome, which must outlive it. Pure.
#pragma once

#include "server/plain/shell.hpp"

#include <vector>

namespace sawt::plain_form {

class survey {
public:
    explicit survey(const json& welcome);

    bool has_started() const { return !questions_.empty(); }
    bool is_running() const;

    // The id of the item to begin or resume at; empty for the summary.
    std::string resume_at() const;

    // The URL of the item after this one, or of the summary.
    std::string next_url(const address& here, const std::string& id) const;

    // Back, "3 of 12" and the deadline, above an item.
    std::string navigation(const wording& say, const address& here, const std::string& id) const;

    // Not started, the state of each answer, or ended.
    std::string summary(const wording& say, const address& here) const;

private:
    const json& answer_to(const json& question) const { return at(mine_, text_at(question, "id")); }
    const json* first_left() const;
    std::size_t index_of(const std::string& id) const;
    std::string deadline(const wording& say) const;

    const json& mine_;
    std::vector<const json*> steps_;  // questions and slides
    std::vector<const json*> questions_;
};

// What a survey says in place of `usual`; empty if it says the same as a workshop.
saying survey_verb(saying usual);

}  // namespace sawt::plain_form
