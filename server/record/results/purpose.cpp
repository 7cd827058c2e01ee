#include <sawt/purpose.hpp>

#include <nlohmann/json.hpp>

namespace sawt {

vote_purpose purpose_of(const item& vote) {
    if (!decides(vote)) return vote_purpose::poll;
    return vote.in_favour.empty() ? vote_purpose::selection : vote_purpose::motion;
}

bool sets_priorities(const item& vote) {
    const method_traits* traits = traits_of(vote.method);
    if (traits == nullptr || purpose_of(vote) != vote_purpose::selection || vote.runoff_of) return false;
    if (vote.priorities) return *vote.priorities;
    const bool elects = traits->ballot == ballot_form::choice || traits->result == result_form::rounds ||
        traits->result == result_form::committee;
    const nlohmann::json seats = nlohmann::json::parse(vote.params).value("seats", nlohmann::json());
    return !elects && seats.is_number() && seats > 1;
}

bool is_shown_as_adopted(const item& vote, const verdict& decided, std::string_view option) {
    return decided.adopts(option) && (vote.in_favour.empty() || option == vote.in_favour);
}

}  // namespace sawt
