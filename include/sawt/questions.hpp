// The audience's questions and upvotes: one board per workshop, outside the agenda. It is part of the workshop's state,
// so it changes only through log entries. One owner at a time.
#pragma once

#include <sawt/entry.hpp>
#include <sawt/refusal.hpp>

#include <optional>
#include <set>
#include <span>
#include <string>
#include <unordered_map>
#include <vector>

namespace sawt {

inline constexpr std::size_t question_characters_max = 280;  // code points
inline constexpr std::size_t questions_max = 1000;
inline constexpr std::size_t questions_per_voter_max = 20;
inline constexpr std::size_t pending_questions_per_voter_max = 3;
inline constexpr std::size_t upvote_changes_per_voter_max = 300;

enum class question_mode : std::uint8_t { off, moderated, open, closed };
enum class question_state : std::uint8_t { pending, approved, answered, hidden };

std::string_view to_text(question_mode mode);
std::string_view to_text(question_state state);

struct question {
    entry_number id = 0;  // the entry that asked it
    std::string text;
    question_state state = question_state::pending;
    std::uint64_t votes = 0;
    std::string author;  // a pseudonym that is used for asking only

    // Whether participants, the projector and reports may show its text.
    bool is_public() const { return state == question_state::approved || state == question_state::answered; }
};

// The text as it is logged: normalised, on one line, and without characters that override the writing direction.
std::string clean_question(std::string_view text);

class question_board {
public:
    question_mode mode() const { return mode_; }
    const std::vector<question>& all() const { return questions_; }  // by id
    const question* find(entry_number id) const;

    // The public questions: unanswered ones first, then by votes, then by age.
    std::vector<const question*> ranked() const;

    std::span<const entry_number> asked_by(const std::string& author) const;
    std::vector<entry_number> upvoted_by(const std::string& voter) const;

    // The last entry that changed the board, and the last that changed what is public; 0 for none.
    entry_number last_change() const { return last_change_; }
    entry_number last_public_change() const { return last_public_change_; }

    // For the commands `questions`, `moderate`, `ask` and `upvote`. Apply only what check accepts.
    std::optional<refusal> check(const act& command) const;
    void apply(const act& command, entry_number entry);

    // Starts moderated mode, unless a mode was ever chosen.
    void enable(entry_number entry);

    // Removes all questions and upvotes. The mode stays.
    void clear(entry_number entry);

private:
    struct upvoter {
        std::set<entry_number> questions;
        std::size_t changes = 0;
    };

    std::optional<refusal> check_ask(const act& command) const;
    std::optional<refusal> check_upvote(const act& command) const;
    question& at(entry_number id);

    question_mode mode_ = question_mode::off;
    std::vector<question> questions_;
    std::unordered_map<std::string, std::vector<entry_number>> authors_;
    std::unordered_map<std::string, upvoter> upvoters_;
    entry_number last_change_ = 0;
    entry_number last_public_change_ = 0;
};

}  // namespace sawt
