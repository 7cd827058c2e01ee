// Brings an earlier plan up to date in the only two ways allowed: it hides what has been hidden since, and adds the
// translations that have been written since. Pure.
#pragma once

#include <sawt/plan.hpp>

namespace sawt::planning {

class later_wording {
public:
    // The state must outlive this.
    explicit later_wording(const workshop& state);

    void apply_to(strategy_plan& plan) const;
    const text_translations& translations() const { return translated_; }

private:
    void note_hidden(const item_state& it);
    void note_projects(const vote_round& round);
    void apply_to(local_text& text) const;
    void apply_to(notice& one) const;
    void apply_to(plan_objective& objective) const;
    void apply_to(plan_project& project) const;

    const workshop& state_;
    std::set<std::string> hidden_;
    text_translations translated_;  // by each of its wordings
};

// Of every text of the workshop, by its wording. Where a language occurs twice, the first counts.
text_translations translations_of(const workshop& state);

}  // namespace sawt::planning
