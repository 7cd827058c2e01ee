#include "server/record/state/hidden_text.hpp"

#include "server/record/counting/word_terms.hpp"
#include "server/record/state/act_reading.hpp"

#include <sawt/reasons.hpp>

#include <nlohmann/json.hpp>
#include <utf8proc.h>

#include <algorithm>
#include <utility>

namespace sawt {

namespace {
namespace quoting {

constexpr std::string_view option_mark = "[… ", digits = "0123456789";
constexpr std::size_t phone_digits_min = 7, sentence_characters_min = 20;

bool starts_character(char byte) { return (static_cast<unsigned char>(byte) & 0xC0U) != 0x80U; }

bool is_distinctive(std::string_view term) {
    const auto is_digit = [](char c) { return c >= '0' && c <= '9'; };
    const auto count = [&](auto is) { return static_cast<std::size_t>(std::count_if(term.begin(), term.end(), is)); };
    return count(starts_character) >= sentence_characters_min || count(is_digit) >= phone_digits_min;
}

// `at` is any byte of the character.
bool is_letter_or_number(std::string_view text, std::size_t at) {
    while (at > 0 && !starts_character(text[at])) --at;
    utf8proc_int32_t c = 0;
    text.remove_prefix(at);
    if (utf8proc_iterate(reinterpret_cast<const utf8proc_uint8_t*>(text.data()), std::ssize(text), &c) <= 0)
        return false;
    const auto category = utf8proc_category(c);  // in the order: unassigned, letters, marks, numbers, punctuation
    return (category > 0 && category < UTF8PROC_CATEGORY_MN) ||
        (category > UTF8PROC_CATEGORY_ME && category < UTF8PROC_CATEGORY_PC);
}

bool has_whole_words(std::string_view text, std::string_view term) {
    for (std::size_t at = text.find(term); at != std::string_view::npos; at = text.find(term, at + 1)) {
        const std::size_t end = at + term.size();
        if ((at == 0 || !is_letter_or_number(text, at - 1)) && (end == text.size() || !is_letter_or_number(text, end)))
            return true;
    }
    return false;
}

bool has_long_number_of(std::string_view text, std::string_view term) {
    for (std::size_t at = term.find_first_of(digits); at != std::string_view::npos;) {
        const std::string_view number = term.substr(at, term.find_first_not_of(digits, at) - at);
        if (number.size() >= phone_digits_min && text.find(number) != std::string_view::npos) return true;
        at = term.find_first_of(digits, at + number.size());
    }
    return false;
}

std::string spelling_key(const item& vote) {
    if (asks_for_reasons(vote)) return {};
    nlohmann::json given = nlohmann::json::parse(vote.params);
    return given["languages"].dump() + given["merge_ta_marbuta"].dump();
}

// A reason's term begins with its side and option.
std::string bare_term(const item& vote, const std::string& term) {
    return asks_for_reasons(vote) ? term.substr(term.find(' ') + 1) : term;
}

void add_project(const vote_round& round, const std::string& project, hidden_sources& into) {
    const auto edit = round.edits.find(project);
    const auto is_hidden = [&](const char* question) {
        return edit != round.edits.end() && (edit->second.is_hidden || edit->second.hidden_answers.contains(question));
    };
    (is_hidden("what") ? into.has_hidden_project : into.has_shown_project) = true;
    into.has_hidden_detail = into.has_hidden_detail || is_hidden("lead") || is_hidden("cost");
}

using linked_options = std::map<const option*, const item*>;

void follow(const workshop& state, const hidden_text_finder& finder, const option_source& from, hidden_sources& into,
    linked_options& earlier) {
    const item_state* source = state.find(from.item);
    const vote_round* round = source == nullptr ? nullptr : source->round(from.round);
    if (round == nullptr) return;
    const item& vote = source->plan;
    into.votes.insert(vote.id);
    for (const std::string& name : from.options) {
        if (is_by_tables(vote)) {
            add_project(*round, name, into);
            continue;
        }
        if (const std::string term = finder.has_hidden_content() ? term_in(vote, name) : "";
            finder.is_hidden(vote, term))
            into.ideas[vote.id].insert(bare_term(vote, term));
        for (const option& one : vote.options)
            if (one.id == name) earlier.emplace(&one, &vote);
    }
}

std::uint64_t hidden_answers_in(const item_state& it) {
    std::uint64_t all = 0;
    for (const vote_round& round : it.rounds)
        for (const auto& [project, edit] : round.edits) all += edit.is_hidden ? 1 : edit.hidden_answers.size();
    return all;
}

}  // namespace quoting
}  // namespace

local_text hidden_option_text(std::size_t index) {
    local_text text;
    text.by_language.emplace_back("", std::string(quoting::option_mark) + std::to_string(index + 1) + "]");
    return text;
}

bool is_hidden_option_text(const local_text& text) { return text.in("").starts_with(quoting::option_mark); }

std::string shown_topic_title(const item& vote, const text_stacks& stacks, std::size_t position) {
    const std::string& title = stacks.labels()[position].title;
    if (title.empty() || vote.covered.empty()) return title;
    const std::string term = term_in(vote, title);
    for (const auto& [hidden, why] : vote.covered) {
        if (quoting::is_distinctive(hidden) && term.find(hidden) != std::string::npos) return {};
        const bool is_quoted = quoting::has_whole_words(term, hidden) || quoting::has_long_number_of(term, hidden);
        if (is_quoted && stacks.find_text(hidden) == position) return {};
    }
    return title;
}

bool affects_hidden_text(const act& command) {
    switch (command.what) {
        case deed::cover:
        case deed::uncover:
        case deed::open:
        case deed::add:
        case deed::replace:
        case deed::remove:
        case deed::amend:
        case deed::update:
        case deed::agenda: return true;
        case deed::annul: return command.then == "replace";
        case deed::project: return command.set.find(R"("hidden")") != std::string::npos;
        default: return false;
    }
}

std::uint64_t count_hidden_texts(const workshop& state) {
    std::uint64_t all = 0;
    for (const auto& it : state.items()) all += it->plan.covered.size() + quoting::hidden_answers_in(*it);
    for (const question& one : state.questions().all())
        if (one.state == question_state::hidden) ++all;
    return all;
}

hidden_text_finder::hidden_text_finder(const workshop& state, const std::map<std::string, entry_number>& wordings_since)
    : state_(state), wordings_since_(wordings_since) {
    for (const auto& it : state.items()) {
        has_hidden_answers_ = has_hidden_answers_ || quoting::hidden_answers_in(*it) > 0;
        if (it->plan.covered.empty() || it->rounds.front().opened == 0) continue;
        written_vote source{it.get()};
        for (const auto& [term, why] : it->plan.covered)
            if (std::string bare = quoting::bare_term(it->plan, term); quoting::is_distinctive(bare))
                source.distinctive_terms.push_back(std::move(bare));
        votes_by_spelling_[quoting::spelling_key(it->plan)].push_back(std::move(source));
    }
}

hidden_text_finder::hidden_text_finder(const workshop& state, const std::map<std::string, entry_number>& wordings_since,
    const item_state& source, const std::string& term)
    : state_(state), wordings_since_(wordings_since), only_in_(&source.plan), only_term_(term) {
    written_vote& only = votes_by_spelling_[quoting::spelling_key(source.plan)].emplace_back(written_vote{&source});
    if (std::string bare = quoting::bare_term(source.plan, term); quoting::is_distinctive(bare))
        only.distinctive_terms.push_back(std::move(bare));
}

hidden_sources hidden_text_finder::sources_of(const item& vote, const option& one) const {
    constexpr int links_max = 5;
    hidden_sources found;
    quoting::linked_options next;
    next.emplace(&one, &vote);
    for (int links = 0; links <= links_max; ++links)
        for (const auto& [linked, owner] : std::exchange(next, {})) {
            found.votes.insert(owner->carries);
            if (owner->based_on) found.votes.insert(owner->based_on->item);
            for (const option_source& from : linked->from) quoting::follow(state_, *this, from, found, next);
        }
    return found;
}

bool hidden_text_finder::quotes(const local_text& text, const hidden_sources& sources) const {
    for (const auto& [language, wording] : text.by_language)
        for (const auto& [spelling, votes] : votes_by_spelling_) {
            const item& first = votes.front().vote->plan;
            const std::string term = asks_for_reasons(first) ? term_of(wording).value_or("") : term_in(first, wording);
            for (const written_vote& source : votes)
                if (quotes_vote(source, wording, term, sources)) return true;
        }
    return false;
}

bool hidden_text_finder::quotes_vote(const written_vote& source, const std::string& wording, const std::string& term,
    const hidden_sources& sources) const {
    const item& vote = source.vote->plan;
    if (const auto own = sources.ideas.find(vote.id); own != sources.ideas.end())
        for (const std::string& idea : own->second)
            if (quoting::has_whole_words(term, idea) || quoting::has_long_number_of(term, idea)) return true;
    // A participant must not be able to blank a prepared text by copying it into a response that gets hidden.
    const auto since = wordings_since_.find(wording);
    if (since != wordings_since_.end() && since->second <= source.vote->rounds.front().opened) return false;
    if (sources.votes.contains(vote.id) && is_hidden(vote, term)) return true;
    return std::any_of(source.distinctive_terms.begin(), source.distinctive_terms.end(),
        [&](const std::string& hidden) { return term.find(hidden) != std::string::npos; });
}

}  // namespace sawt
