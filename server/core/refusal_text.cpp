#include "server/core/refusal_text.hpp"

namespace sawt::core {

namespace {

std::string_view text_or_english(std::string_view key, language in) {
    const std::string_view text = find_text(key, in);
    return text.empty() ? find_text(key, wanted_language("en")) : text;
}

}  // namespace

std::string text_for_reason(std::string_view reason, language in) {
    const std::string_view text = text_or_english(reason, in);
    return std::string(text.empty() ? reason : text);
}

std::string text_for(const refusal& why, language in) {
    const std::string_view special = why.detail.empty() ? std::string_view{} : text_or_english(why.detail, in);
    std::string text = special.empty() ? text_for_reason(to_text(why.why), in) : std::string(special);
    if (!why.problem.empty()) text.append(" (").append(why.problem).append(")");
    return text;
}

bool may_pass(reason why) { return why == reason::not_saving || why == reason::too_busy; }

}  // namespace sawt::core
