#include "server/export/content/ballot_cells.hpp"

#include "server/record/counting/number.hpp"

#include <sawt/canonical.hpp>
#include <sawt/reasons.hpp>

#include <nlohmann/json.hpp>

#include <map>
#include <string_view>
#include <utility>

namespace sawt::exporting {

namespace {

using nlohmann::json;

ballot_form form_of(const item& vote) {
    const method_traits* traits = traits_of(vote.method);
    return traits == nullptr ? ballot_form::choice : traits->ballot;
}

json params_of(const item& vote) { return parse_json(vote.params).value_or(json::object()); }

std::string text_in(const json& text, const std::string& language) {
    if (text.is_string()) return text.get<std::string>();
    if (!text.is_object() || text.empty()) return {};
    const auto wanted = text.find(language);
    return wanted != text.end() ? wanted->get<std::string>() : text.begin()->get<std::string>();
}

std::string name_of(const item& vote, std::size_t option, const std::string& language) {
    return option < vote.options.size() ? std::string(vote.options[option].text.in(language)) : std::string{};
}

void join(std::string& text, std::string_view with, const std::string& more) {
    if (!text.empty()) text.append(with);
    text.append(more);
}

std::string ranking_words(const item& vote, const marks& says, const std::string& language) {
    std::map<std::int64_t, std::string> tiers;
    for (const mark& one : says.options) join(tiers[one.value], " = ", name_of(vote, one.option, language));
    std::string text;
    for (const auto& [tier, names] : tiers) join(text, " > ", names);
    return text;
}

// Each mark is one pair that was judged: the better option, the other one in the place of the axis, and 0 for a tie.
std::string pair_words(const item& vote, const marks& says, const std::string& language) {
    std::string text;
    for (const mark& one : says.options)
        join(text, " | ",
            name_of(vote, one.option, language) + (one.value == 0 ? " = " : " > ") + name_of(vote, one.axis, language));
    return text;
}

std::string matrix_words(const item& vote, const marks& says, const std::string& language) {
    const json params = params_of(vote);
    std::map<std::uint32_t, std::string> options;
    for (const mark& one : says.options) {
        const json& axis = params.at("axes").at(one.axis);
        join(options[one.option], ", ",
            text_in(axis.value("name", axis.at("id")), language) + " " + std::to_string(one.value));
    }
    std::string text;
    for (const auto& [option, values] : options) join(text, " | ", name_of(vote, option, language) + " = " + values);
    return text;
}

// Numbers, or the words of a scale that has some. A rating of 0 says something.
std::string rating_words(const item& vote, const marks& says, const std::string& language) {
    const json params = params_of(vote);
    const auto grades = params.find("grades");
    std::string text;
    for (const mark& one : says.options)
        join(text, " | ",
            name_of(vote, one.option, language) + " = " +
                (grades == params.end() ? std::to_string(one.value)
                                        : text_in(grades->at(static_cast<std::size_t>(one.value)), language)));
    return text;
}

// 0 points say nothing, and one choice needs no number.
std::string value_words(const item& vote, const marks& says, const std::string& language) {
    std::string text;
    for (const mark& one : says.options)
        if (one.value != 0)
            join(text, " | ",
                name_of(vote, one.option, language) + (one.value == 1 ? "" : " = " + std::to_string(one.value)));
    return text;
}

}  // namespace

std::size_t numbers_per_option(const item& vote) {
    if (form_of(vote) != ballot_form::matrix) return 1;
    return params_of(vote).at("axes").size();
}

std::vector<std::vector<std::string>> ballot_numbers(const item& vote, const marks& says) {
    const ballot_form as = form_of(vote);
    std::vector<std::vector<std::string>> numbers(
        numbers_per_option(vote), std::vector<std::string>(vote.options.size()));
    if (as == ballot_form::pairs || as == ballot_form::texts) return numbers;
    if (as == ballot_form::number) return {{answered_number(says)}};
    for (const mark& one : says.options)
        if (one.axis < numbers.size() && one.option < vote.options.size())
            numbers[one.axis][one.option] = std::to_string(as == ballot_form::ranking ? one.value + 1 : one.value);
    return numbers;
}

std::string without_hidden_answers(const vote_round& round, const std::string& ballot) {
    if (round.edits.empty()) return ballot;
    json says = json::parse(ballot);
    const std::string table = says.value("table", std::string{});
    for (std::size_t i = 0; says.contains("sheets") && i < says["sheets"].size(); ++i) {
        const auto edit = round.edits.find(table + "-" + std::to_string(i + 1));
        if (edit == round.edits.end()) continue;
        for (const auto& [question, answer] : says["sheets"][i].items()) {
            const bool is_hidden = edit->second.is_hidden || edit->second.hidden_answers.contains(question);
            if (is_hidden && question != "by" && question != "cost") answer = "…";
        }
    }
    return says.dump();
}

reading read_as_written(const item& vote, std::string_view ballot) {
    const json says = *parse_json(ballot);
    reading read = vote.rule->read(says);
    if (form_of(vote) != ballot_form::texts) return read;
    read.says.words.clear();
    const bool has_categories = !std::exchange(read.says.options, {}).empty() || asks_for_reasons(vote);
    if (const auto texts = says.find("words"); texts != says.end())
        for (std::size_t i = 0; i < texts->size(); ++i) {
            const json& text = (*texts)[i];
            json alone{{"words", json::array({text})}};
            if (has_categories) alone["categories"] = json::array({says.at("categories").at(i)});
            const reading one = vote.rule->read(alone);
            const bool is_covered = !one.says.words.empty() && vote.covered.contains(one.says.words.front());
            read.says.words.push_back(is_covered ? "…" : text.get<std::string>());
            if (has_categories) read.says.words.back() += " [" + alone["categories"][0].get<std::string>() + "]";
        }
    return read;
}

std::string ballot_words(const item& vote, const marks& says, const std::string& language) {
    switch (form_of(vote)) {
        case ballot_form::ranking: return ranking_words(vote, says, language);
        case ballot_form::pairs: return pair_words(vote, says, language);
        case ballot_form::matrix: return matrix_words(vote, says, language);
        case ballot_form::scores: return rating_words(vote, says, language);
        case ballot_form::choice:
        case ballot_form::approval:
        case ballot_form::dots:
        case ballot_form::points:
        case ballot_form::budget: return value_words(vote, says, language);
        case ballot_form::number: return name_of(vote, 0, language) + " = " + answered_number(says);
        case ballot_form::texts:
        case ballot_form::sheets: break;
    }
    std::string text;
    for (const std::string& word : says.words) join(text, " | ", word);
    return text;
}

}  // namespace sawt::exporting
