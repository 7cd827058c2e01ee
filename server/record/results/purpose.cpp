#include <sawt/purpose.hpp>
#include <sawt/reasons.hpp>

namespace sawt {

vote_purpose purpose_of(const item& vote) {
    if (!decides(vote)) return vote_purpose::poll;
    return vote.in_favour.empty() ? vote_purpose::selection : vote_purpose::motion;
}

bool shows_check_code(const item& vote) {
    return decides(vote) || (vote.ballots != secrecy::pseudonymous && !asks_for_reasons(vote));
}

bool is_shown_as_adopted(const item& vote, const verdict& decided, std::string_view option) {
    return decided.adopts(option) && (vote.in_favour.empty() || option == vote.in_favour);
}

}  // namespace sawt
