#include "server/disclosure/idea_board.hpp"

#include "server/record/counting/written_terms.hpp"
#include "server/record/state/act_reading.hpp"
#include "server/record/state/command_refusal.hpp"
#include "server/record/state/hidden_text.hpp"
#include "server/record/state/idea_sorting.hpp"

#include <sawt/categories.hpp>
#include <sawt/reasons.hpp>
#include <sawt/verdict.hpp>

#include <nlohmann/json.hpp>

#include <algorithm>
#include <unordered_map>

namespace sawt::disclosure {

namespace {

const ballot_box& readable_box(const vote_round& round, const ballot_box* released) {
    return released != nullptr && round.status == item_status::open ? *released : *round.box;
}

class board_reader {
public:
    board_reader(const item& vote, const vote_round& round, const ballot_box* released)
        : vote_(vote),
          round_(round),
          tallies_(readable_box(round, released).tallies()),
          categories_(categories_of(vote)),
          has_reasons_(asks_for_reasons(vote)) {}

    std::vector<std::string_view> terms() const {
        std::vector<std::string_view> all = list_written_terms(tallies_);
        const auto written = std::ssize(all);
        for (const auto& [term, copied] : round_.flip_chart) all.emplace_back(term);
        std::inplace_merge(all.begin(), all.begin() + written, all.end());
        all.erase(std::unique(all.begin(), all.end()), all.end());
        return all;
    }

    // Its count is 0 if it is hidden or was withdrawn.
    board_idea idea(std::string_view term) const {
        board_idea made{std::string(term)};
        if (vote_.covered.contains(made.term)) return made;
        const written_term written = find_written_term(tallies_, made.term);
        made.text = written.spelling;
        for (std::size_t i = 0; i < categories_.size(); ++i)
            if (((written.categories >> i) & 1U) != 0) made.categories.push_back(categories_[i].id);
        if (has_reasons_) made.categories.emplace_back(term.substr(0, term.find(' ')));
        if (const auto copied = round_.flip_chart.find(term); copied != round_.flip_chart.end()) {
            made.flip_chart = copied->second.count;
            if (written.ballots == 0) made.text = copied->second.text;
            if (written.ballots == 0 && !categories_.empty()) made.categories.push_back(copied->second.category);
        }
        if (const auto moved = round_.moved_ideas.find(term); moved != round_.moved_ideas.end())
            made.categories.assign(1, moved->second);
        made.count = written.ballots + made.flip_chart;
        return made;
    }

    board_topic topic(std::size_t position) const {
        const topic_label& label = round_.stacks.labels()[position];
        board_topic made{label.id, shown_topic_title(vote_, round_.stacks, position), label.category};
        for (const std::string& term : round_.stacks.all()[position]) {
            const board_idea first = idea(term);
            if (first.count == 0) continue;
            made.first = term;
            if (made.category.empty() && !first.categories.empty()) made.category = first.categories.front();
            break;
        }
        return made;
    }

private:
    const item& vote_;
    const vote_round& round_;
    std::vector<const tally*> tallies_;
    std::vector<category> categories_;
    bool has_reasons_;
};

// Unsorted ideas have priority, so that even an overfull board can be finished.
void limit_board(idea_board& board) {
    constexpr std::size_t board_bytes_max = std::size_t{600} * 1024;
    const auto bytes_of = [](const board_idea& one) { return one.term.size() + one.text.size() + 100; };
    std::size_t bytes = 0;
    for (const board_idea& one : board.ideas) bytes += bytes_of(one);
    if (bytes <= board_bytes_max) return;
    std::set<std::string_view> titles;
    for (const board_topic& one : board.topics) titles.insert(one.first);
    const auto priority = [&](const board_idea& one) {
        return std::tuple(titles.contains(one.term), one.topic.empty(), one.count);
    };
    std::stable_sort(board.ideas.begin(), board.ideas.end(),
        [&](const board_idea& a, const board_idea& b) { return priority(a) > priority(b); });
    for (; bytes > board_bytes_max; ++board.untold) {
        bytes -= bytes_of(board.ideas.back());
        board.ideas.pop_back();
    }
    std::sort(board.ideas.begin(), board.ideas.end(),
        [](const board_idea& a, const board_idea& b) { return a.term < b.term; });
}

// The command is a valid `sort`.
bool mixes_categories(const act& command, const item& vote, const vote_round& round, const ballot_box* released) {
    const nlohmann::json what = nlohmann::json::parse(command.body);
    const board_reader board(vote, round, released);
    const auto to = round.stacks.find_topic(what.value("topic", std::string()));
    const std::string wanted = to ? board.topic(*to).category : what.value("category", std::string());
    if (wanted.empty()) return false;
    if (const auto from = round.stacks.find_topic(what.value("from", std::string())))
        return board.topic(*from).category != wanted;
    return std::any_of(command.texts.begin(), command.texts.end(), [&](const std::string& text) {
        const board_idea one = board.idea(term_in(vote, text));
        return std::count(one.categories.begin(), one.categories.end(), wanted) == 0;
    });
}

// The command is a valid `sort` or `retitle`.
bool changes_opened_vote(const workshop& state, const act& command, const item& vote, const vote_round& round) {
    std::set<std::string> changed;
    for (const std::string& text : command.texts) changed.insert(term_in(vote, text));
    const std::string topic =
        nlohmann::json::parse(command.body).value(command.what == deed::sort ? "from" : "topic", "");
    if (const auto whole = round.stacks.find_topic(topic); whole && changed.empty())
        changed.insert(round.stacks.all()[*whole].begin(), round.stacks.all()[*whole].end());
    const auto is_changed = [&](const option_source& from) {
        return from.item == vote.id && from.round == round.number &&
            std::any_of(from.options.begin(), from.options.end(),
                [&](const std::string& text) { return changed.contains(term_in(vote, text)); });
    };
    const auto was_held = [](const vote_round& one) {
        return one.status != item_status::waiting && one.annulled.empty();
    };
    return std::any_of(state.items().begin(), state.items().end(), [&](const auto& other) {
        return std::any_of(other->rounds.begin(), other->rounds.end(), was_held) &&
            std::any_of(other->plan.options.begin(), other->plan.options.end(),
                [&](const option& one) { return std::any_of(one.from.begin(), one.from.end(), is_changed); });
    });
}

// The counts of a word cloud are a tally. In a write-in election, sorting or hiding would change the winner.
bool is_open_to_assistants(const item& vote, const vote_round& round) {
    return !decides(vote) &&
        (round.revealed || vote.as_cards || asks_for_reasons(vote) || !categories_of(vote).empty());
}

}  // namespace

bool sees_board(audience who, const item_state& it, const vote_round& round) {
    if (!collects_texts(it.plan) || round.status == item_status::waiting || it.is_hidden(round)) return false;
    return who == audience::facilitator || (who == audience::assistant && is_open_to_assistants(it.plan, round));
}

idea_board idea_board_of(const item& vote, const vote_round& round, const ballot_box* released) {
    const board_reader reader(vote, round, released);
    idea_board board;
    std::unordered_map<std::string_view, std::size_t> positions;
    for (std::size_t i = 0; i < round.stacks.all().size(); ++i) {
        for (const std::string& term : round.stacks.all()[i]) positions.emplace(term, i);
        board.topics.push_back(reader.topic(i));
    }
    for (const std::string_view term : reader.terms()) {
        board_idea one = reader.idea(term);
        if (one.count == 0) continue;
        if (const auto found = positions.find(term); found != positions.end())
            one.topic = board.topics[found->second].id;
        board.ideas.push_back(std::move(one));
    }
    limit_board(board);
    return board;
}

std::optional<refusal> check_unread_ideas(const workshop& state, const act& command, const ballot_box* released) {
    const item_state* it =
        command.what == deed::sort || command.what == deed::categorise ? state.find(command.item) : nullptr;
    const vote_round* round =
        it == nullptr ? nullptr : it->round(command.round.value_or(static_cast<round_number>(it->rounds.size())));
    if (round == nullptr || !round->is_unread() || state.objection(command)) return std::nullopt;
    // An assistant must not learn from the refusal what was written on a board that is closed to it.
    if (command.by == "assistant" && !sees_board(audience::assistant, *it, *round))
        return refusal{reason::not_allowed, "", {}};
    const auto is_written = [&](const std::string& text) {
        const std::string term = term_in(it->plan, text);
        return round->stacks.find_text(term) || has_idea(*round, readable_box(*round, released), term);
    };
    if (std::ranges::all_of(command.texts, is_written)) return std::nullopt;
    return refuse_command("no-such-idea", "options must be texts that voters wrote in this round");
}

std::optional<refusal> check_board_access(const workshop& state, const act& command, const ballot_box* released) {
    const item_state* it = state.find(command.item);
    const vote_round* round = it == nullptr ? nullptr : it->round(command.round.value_or(0));
    if (round == nullptr || !sees_board(audience::facilitator, *it, *round))
        return std::nullopt;  // the state machine refuses these
    if (command.by == "assistant" && !sees_board(audience::assistant, *it, *round))
        return refusal{reason::not_allowed, "", {}};
    if (command.what == deed::flipchart || state.objection(command)) return std::nullopt;
    if (changes_opened_vote(state, command, it->plan, *round))
        return refuse_command("topic-in-vote", "a vote on this topic has opened");
    if (command.what != deed::sort || !mixes_categories(command, it->plan, *round, released)) return std::nullopt;
    return refuse_command("other-category", "a topic takes only ideas of its own category");
}

std::optional<refusal> check_hiding(const workshop& state, const act& command) {
    if (command.mode && command.mode != "keep-ballots") return malformed_command("mode must be keep-ballots");
    const item_state* it = state.find(command.item);
    if (it == nullptr || !collects_texts(it->plan)) return std::nullopt;  // the state machine refuses these
    const bool is_assistant = command.by == "assistant";
    const auto has_board = [&](const vote_round& round) { return sees_board(audience::assistant, *it, round); };
    if (is_assistant && std::none_of(it->rounds.begin(), it->rounds.end(), has_board))
        return refusal{reason::not_allowed, "", {}};
    if (state.objection(command)) return std::nullopt;
    const auto is_on_ballot = [&] {
        return state.ballot_text_quoting(*it, term_in(it->plan, command.word)).has_value();
    };
    if (command.what == deed::hide_request)
        return command.state || is_on_ballot()
            ? std::nullopt
            : std::optional(malformed_command("word must be on a ballot; use cover"));
    if ((is_assistant || command.mode) && is_on_ballot())
        return refuse_command("idea-in-vote", "a vote that has opened quotes this idea");
    return std::nullopt;
}

}  // namespace sawt::disclosure
