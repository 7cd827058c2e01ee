#include "server/record/state/idea_sorting.hpp"

#include "server/record/counting/reason_category.hpp"
#include "server/record/counting/word_terms.hpp"
#include "server/record/counting/written_terms.hpp"
#include "server/record/state/act_reading.hpp"
#include "server/record/state/command_refusal.hpp"

#include <sawt/canonical.hpp>
#include <sawt/categories.hpp>
#include <sawt/reasons.hpp>
#include <sawt/verdict.hpp>

#include <nlohmann/json.hpp>

#include <algorithm>

namespace sawt {

namespace {
namespace idea_sorting {

constexpr std::size_t ideas_per_command_max = 100, topics_max = 500, flip_chart_max = 1000, wording_bytes_max = 1000;

// The member `what`. Absent texts are empty.
struct board_request {
    std::string from, topic, title, category;
    std::optional<std::string> was;
    bool is_new = false, removes = false;
};

std::optional<board_request> read_board_request(const act& command) {
    const auto what = parse_json(command.body.empty() ? std::string("{}") : command.body);
    if (!what || !what->is_object()) return std::nullopt;
    for (const auto& [name, value] : what->items()) {
        const bool is_text =
            name == "from" || name == "topic" || name == "title" || name == "category" || name == "was";
        if (is_text ? !value.is_string() : !value.is_boolean() || (name != "new" && name != "remove"))
            return std::nullopt;
    }
    const auto text = [&](const char* name) { return what->value(name, std::string()); };
    return board_request{text("from"), text("topic"), text("title"), text("category"),
        what->contains("was") ? std::optional(text("was")) : std::nullopt, what->value("new", false),
        what->value("remove", false)};
}

// A decision follows from the ballots alone, and reasons are quoted as they were written.
std::optional<refusal> check_wording(const item& vote, const std::string& text) {
    if (decides(vote) || asks_for_reasons(vote))
        return malformed_command("item must neither decide anything nor ask for reasons");
    if (text.size() > wording_bytes_max) return refuse_command("idea-too-long", "a text has at most 1000 bytes");
    return std::nullopt;
}

std::optional<refusal> check_category(const item& vote, const std::string& id) {
    const std::vector<category> all = categories_of(vote);
    const bool fits = asks_for_reasons(vote) ? read_reason_category(id).has_value()
                                             : (all.empty() && id.empty()) ||
            std::any_of(all.begin(), all.end(), [&](const category& one) { return one.id == id; });
    if (fits) return std::nullopt;
    return refuse_command("no-such-category", "category must be one of the vote's categories");
}

refusal missing_topic() { return refuse_command("no-such-topic", "the round has no such topic"); }

std::optional<refusal> check_target(const board_request& asked, const item& vote, const text_stacks& stacks) {
    if (asked.topic.empty() || stacks.find_topic(asked.topic)) return std::nullopt;
    if (!asked.is_new) return missing_topic();
    if (!is_id(asked.topic)) return malformed_command("what must have an id as its topic");
    if (stacks.all().size() >= topics_max) return refuse_command("too-many-topics", "a round has at most 500 topics");
    if (auto unfit = asked.title.empty() ? std::nullopt : check_wording(vote, asked.title)) return unfit;
    return check_category(vote, asked.category);
}

std::optional<refusal> check_sort(
    const act& command, const board_request& asked, const item& vote, const vote_round& round) {
    if (asked.from == asked.topic) return malformed_command("what must have different values for from and topic");
    if (command.texts.empty() && asked.from.empty()) return malformed_command("sort needs a text or a topic to move");
    const auto from = round.stacks.find_topic(asked.from);
    if (!from && !asked.from.empty()) return missing_topic();
    for (const std::string& text : command.texts) {
        const std::string term = term_in(vote, text);
        if (round.stacks.find_text(term) != from)
            return refuse_command("already-sorted", "somebody else has moved this idea");
        const bool is_written = round.is_unread() || has_idea(round, *round.box, term);  // the room checks unread ones
        if (!from && (!is_written || vote.covered.contains(term)))
            return refuse_command("no-such-idea", "options must be texts that voters wrote in this round");
    }
    return check_target(asked, vote, round.stacks);
}

std::optional<refusal> check_retitle(const board_request& asked, const item& vote, const text_stacks& stacks) {
    const auto position = stacks.find_topic(asked.topic);
    if (!position) return missing_topic();
    if (asked.was && spelling_of(*asked.was) != stacks.labels()[*position].title)
        return refuse_command("title-changed", "somebody else has changed this title");
    return check_wording(vote, asked.title);
}

std::optional<refusal> check_flip_chart(
    const act& command, const board_request& asked, const item& vote, const vote_round& round) {
    if (command.texts.empty()) return malformed_command("flipchart needs a text");
    for (const std::string& text : command.texts) {
        if (auto unfit = check_wording(vote, text)) return unfit;
        const std::string term = term_in(vote, text);
        if (term.empty() || (asked.removes && !round.flip_chart.contains(term)))
            return refuse_command("no-such-idea", "options must be ideas from a flip chart");
    }
    if (asked.removes) return std::nullopt;
    if (round.flip_chart.size() + command.texts.size() > flip_chart_max)
        return refuse_command("flip-chart-full", "a round has at most 1000 ideas from flip charts");
    return check_category(vote, asked.category);
}

void apply_sort(const act& command, const board_request& asked, const item& vote, text_stacks& stacks) {
    std::vector<std::string> terms;
    if (const auto from = stacks.find_topic(asked.from); from && command.texts.empty()) terms = stacks.all()[*from];
    for (const std::string& text : command.texts)
        if (std::string term = term_in(vote, text); std::count(terms.begin(), terms.end(), term) == 0)
            terms.push_back(std::move(term));
    stacks.move(std::move(terms), {asked.topic, spelling_of(asked.title), asked.category});
}

void apply_flip_chart(const act& command, const board_request& asked, const item& vote, vote_round& round) {
    round.closed_terms.reset();
    for (const std::string& text : command.texts) {
        const std::string term = term_in(vote, text), spelling = spelling_of(text);
        const flip_chart_idea fresh{spelling.empty() ? term : spelling, asked.category, 0};
        std::uint32_t& written = round.flip_chart.try_emplace(term, fresh).first->second.count;
        if (!asked.removes)
            ++written;
        else if (written > 1)
            --written;
        else
            round.flip_chart.erase(term);
    }
}

}  // namespace idea_sorting
}  // namespace

bool collects_texts(const item& vote) {
    const method_traits* traits = traits_of(vote.method);
    return traits != nullptr && traits->ballot == ballot_form::texts;
}

bool has_idea(const vote_round& round, const ballot_box& box, const std::string& term) {
    const std::vector<const tally*> tallies = box.tallies();
    return round.flip_chart.contains(term) || find_written_term(tallies, term).ballots > 0;
}

std::optional<refusal> check_board_command(const act& command, const item_state& it) {
    const vote_round* round = it.round(command.round.value_or(it.now().number));
    if (round == nullptr || round->status == item_status::waiting)
        return refuse_command("no-such-round", "the item has no such round, or it has not opened");
    if (!collects_texts(it.plan)) return refuse_command("not-written", "only written responses can be sorted");
    if (it.is_hidden(*round))
        return refuse_command("secret-until-closed", "a secret vote shows nothing before it is closed");
    if (command.texts.size() > idea_sorting::ideas_per_command_max)
        return refuse_command("too-many-ideas", "options must be at most 100 texts");
    const auto asked = idea_sorting::read_board_request(command);
    if (!asked)
        return malformed_command(
            "what must have only the texts from, topic, title, was and category, and the flags new and remove");
    if (command.what == deed::sort) return idea_sorting::check_sort(command, *asked, it.plan, *round);
    if (command.what == deed::retitle) return idea_sorting::check_retitle(*asked, it.plan, round->stacks);
    return idea_sorting::check_flip_chart(command, *asked, it.plan, *round);
}

void apply_board_command(const act& command, item_state& it) {
    vote_round& round = it.rounds[command.round.value_or(it.now().number) - 1];
    const auto asked = idea_sorting::read_board_request(command);
    if (!asked) return;
    if (command.what == deed::sort)
        idea_sorting::apply_sort(command, *asked, it.plan, round.stacks);
    else if (command.what == deed::flipchart)
        idea_sorting::apply_flip_chart(command, *asked, it.plan, round);
    else if (const auto position = round.stacks.find_topic(asked->topic))
        round.stacks.set_title(*position, spelling_of(asked->title));
}

}  // namespace sawt
