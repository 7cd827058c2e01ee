#include <sawt/questions.hpp>

#include "server/record/counting/word_terms.hpp"
#include "server/record/state/command_refusal.hpp"

#include <algorithm>
#include <array>

namespace sawt {

namespace {

constexpr std::array<std::string_view, 4> question_mode_names = {"off", "moderated", "open", "closed"};
constexpr std::array<std::string_view, 4> question_state_names = {"pending", "approved", "answered", "hidden"};

// A command cannot choose the first value of either list.
template <class Enum>
std::optional<Enum> chosen_value(const std::array<std::string_view, 4>& names, const std::optional<std::string>& name) {
    const auto* const found = std::find(names.begin() + 1, names.end(), name.value_or(""));
    return found == names.end() ? std::nullopt : std::optional(static_cast<Enum>(found - names.begin()));
}

std::size_t code_points_in(std::string_view text) {
    return static_cast<std::size_t>(
        std::count_if(text.begin(), text.end(), [](char c) { return (static_cast<unsigned char>(c) & 0xC0) != 0x80; }));
}

refusal over_limit(const char* which) { return {reason::question_limit, which, {}}; }

}  // namespace

std::string_view to_text(question_mode mode) { return question_mode_names[static_cast<std::size_t>(mode)]; }
std::string_view to_text(question_state state) { return question_state_names[static_cast<std::size_t>(state)]; }

std::string clean_question(std::string_view text) { return spelling_of(text); }

const question* question_board::find(entry_number id) const {
    const auto found =
        std::partition_point(questions_.begin(), questions_.end(), [id](const question& one) { return one.id < id; });
    return found == questions_.end() || found->id != id ? nullptr : &*found;
}

question& question_board::at(entry_number id) {
    return questions_[static_cast<std::size_t>(find(id) - questions_.data())];
}

std::vector<const question*> question_board::ranked() const {
    std::vector<const question*> list;
    for (const question& one : questions_)
        if (one.is_public()) list.push_back(&one);
    std::stable_sort(list.begin(), list.end(), [](const question* a, const question* b) {
        return a->state != b->state ? a->state == question_state::approved : a->votes > b->votes;
    });
    return list;
}

std::span<const entry_number> question_board::asked_by(const std::string& author) const {
    const auto found = authors_.find(author);
    if (found == authors_.end()) return {};
    return found->second;
}

std::vector<entry_number> question_board::upvoted_by(const std::string& voter) const {
    const auto found = upvoters_.find(voter);
    if (found == upvoters_.end()) return {};
    return {found->second.questions.begin(), found->second.questions.end()};
}

std::optional<refusal> question_board::check(const act& command) const {
    if (command.what == deed::questions) {
        if (chosen_value<question_mode>(question_mode_names, command.mode)) return std::nullopt;
        return malformed_command("mode must be moderated, open or closed");
    }
    if (command.what == deed::moderate) {
        if (find(command.question.value_or(0)) == nullptr) return refusal{reason::unknown_question, "", {}};
        if (chosen_value<question_state>(question_state_names, command.state)) return std::nullopt;
        return malformed_command("state must be approved, answered or hidden");
    }
    if (command.by != "voter" || command.voter.empty()) return refusal{reason::not_allowed, "", {}};
    if (mode_ == question_mode::off || mode_ == question_mode::closed) return refusal{reason::questions_closed, "", {}};
    return command.what == deed::ask ? check_ask(command) : check_upvote(command);
}

std::optional<refusal> question_board::check_ask(const act& command) const {
    const std::string text = command.word.value_or("");
    if (code_points_in(text) > question_characters_max) return refusal{reason::bad_question, "long-question", {}};
    if (term_of(text).value_or("").empty()) return refusal{reason::bad_question, "blank-question", {}};
    if (questions_.size() >= questions_max) return over_limit("workshop-limit");
    const auto own = asked_by(command.voter);
    if (own.size() >= questions_per_voter_max) return over_limit("voter-limit");
    const auto pending = static_cast<std::size_t>(std::count_if(
        own.begin(), own.end(), [this](entry_number id) { return find(id)->state == question_state::pending; }));
    if (mode_ == question_mode::moderated && pending >= pending_questions_per_voter_max)
        return over_limit("pending-limit");
    return std::nullopt;
}

std::optional<refusal> question_board::check_upvote(const act& command) const {
    const question* target = find(command.question.value_or(0));
    if (target == nullptr || !target->is_public()) return refusal{reason::unknown_question, "", {}};
    const auto voter = upvoters_.find(command.voter);
    if (voter != upvoters_.end() && voter->second.changes >= upvote_changes_per_voter_max)
        return over_limit("upvote-limit");
    return std::nullopt;
}

void question_board::apply(const act& command, entry_number entry) {
    last_change_ = entry;
    if (command.what == deed::ask) {
        const bool is_public = mode_ == question_mode::open;
        questions_.push_back({entry, clean_question(command.word.value_or("")),
            is_public ? question_state::approved : question_state::pending, 0, command.voter});
        authors_[command.voter].push_back(entry);
        if (is_public) last_public_change_ = entry;
        return;
    }
    last_public_change_ = entry;
    if (command.what == deed::questions) {
        mode_ = chosen_value<question_mode>(question_mode_names, command.mode).value_or(mode_);
        return;
    }
    question& target = at(command.question.value_or(0));
    if (command.what == deed::moderate) {
        target.state = chosen_value<question_state>(question_state_names, command.state).value_or(target.state);
        return;
    }
    upvoter& voter = upvoters_[command.voter];
    ++voter.changes;
    if (command.on && voter.questions.insert(target.id).second) ++target.votes;
    if (!command.on && voter.questions.erase(target.id) > 0) --target.votes;
}

void question_board::enable(entry_number entry) {
    if (mode_ != question_mode::off) return;
    mode_ = question_mode::moderated;
    last_change_ = last_public_change_ = entry;
}

void question_board::clear(entry_number entry) {
    if (questions_.empty()) return;
    questions_.clear();
    authors_.clear();
    upvoters_.clear();
    last_change_ = last_public_change_ = entry;
}

}  // namespace sawt
