#include "server/export/content/sheet_text.hpp"

#include "server/export/html.hpp"
#include "server/export/words.hpp"
#include "server/export/content/reasons_text.hpp"

#include <algorithm>

namespace sawt::exporting {

namespace {

std::optional<rational> share_in(const sheet_cell& cell) {
    const auto* share = std::get_if<sheet_share>(&cell);
    return share == nullptr ? std::nullopt : std::optional(share->of_one);
}

std::string percent(const voice& in, const rational& share) {
    const std::optional<rational> alone[] = {share};
    return in.percent(to_percents(alone, 1).front());
}

bool has_amounts(std::string_view key) { return key == "costs" || key == "spent_of" || key == "money_left"; }

std::string amount_text(const voice& in, const item& vote, const rational& amount) {
    const std::string money = nlohmann::json::parse(vote.params).value("money", std::string());
    return in.number(amount) + (money.empty() ? "" : "\u00a0" + isolated(money));
}

// As in "How useful was the day?", which is rated as a whole.
bool option_repeats_question(const voice& in, const decision& of) {
    return of.plan.options.size() == 1 && in.text(of.plan.options.front().text) == in.text(of.plan.title);
}

// "Kiln (12)", or with the direction of its ratings
std::string with_value(const voice& in, const decision& of, const sheet_line& line) {
    std::string value = of.plan.options.empty() ? "" : cell_text(in, of, line.value);
    if (of.chart.layout.kind == chart_kind::diverging && !line.notes.empty())
        value += " · " + said(in, of, line.notes.front());
    if (const std::string raters = raters_text(in, of, line.id); !raters.empty()) value += " · " + raters;
    if (option_repeats_question(in, of) && !value.empty())
        return in(words::pair, in.sheet(of.chart.layout.unit), value);
    return isolated(label_of(in, of, line.id)) + (value.empty() ? "" : " (" + value + ")");
}

}  // namespace

std::size_t number_of(const decision& of, std::string_view option) {
    const auto& ids = of.plan.option_ids;
    const auto found = std::find(ids.begin(), ids.end(), option);
    return found == ids.end() ? 0 : static_cast<std::size_t>(found - ids.begin()) + 1;
}

std::string label_of(const voice& in, const decision& of, std::string_view option) {
    const auto title = of.topic_titles.find(option);
    return title == of.topic_titles.end() ? own_label_of(in, of, option) : in.translation(title->second);
}

std::string own_label_of(const voice& in, const decision& of, std::string_view option) {
    if (const std::size_t number = number_of(of, option); number > 0) return in.text(of.plan.options[number - 1].text);
    if (const chart_row* range = asks_for_number(of.plan) ? of.chart.find(option) : nullptr)
        return said(in, of, range->notes.front());
    const auto& spelling = at(of.result, {"spellings", option});
    return in.translation(spelling.is_string() ? spelling.get<std::string>() : std::string(option));
}

std::string name_list(const voice& in, const std::vector<std::string>& names) {
    bool needs_quotes = false;
    for (const std::string& name : names)
        for (const char* comma : {",", "،", "、", "，"})
            needs_quotes = needs_quotes || name.find(comma) != std::string::npos;
    std::string list;
    for (const std::string& name : names)
        list.append(list.empty() ? "" : in(words::and_)).append(needs_quotes ? quoted_name(in, name) : isolated(name));
    return list;
}

std::string names_of(const voice& in, const decision& of, std::span<const std::string> options) {
    std::vector<std::string> names;
    names.reserve(options.size());
    for (const std::string& option : options) names.push_back(label_of(in, of, option));
    return name_list(in, names);
}

std::string as_weighted(const voice& in, const std::string& figures) {
    return figures + " (" + std::string(in(words::weighted)) + ")";
}

std::string said(const voice& in, const decision& of, const sheet_words& what) {
    voice::filling with;
    rational count;
    for (const auto& [name, place] : what.with) {
        if (const auto* number = std::get_if<rational>(&place)) {
            if (name == "n") count = *number;
            with.emplace_back(name, has_amounts(what.key) ? amount_text(in, of.plan, *number) : in.number(*number));
        } else if (const auto* text = std::get_if<local_text>(&place)) {
            with.emplace_back(name, isolated(in.text(*text)));
        } else {
            with.emplace_back(name, names_of(in, of, std::get<named_options>(place).ids));
        }
    }
    return in.sheet(what.key, with, count);
}

std::string verdict_text(const voice& in, const decision& of) {
    std::string text;
    for (const sheet_words& one : of.sheet.says)
        text.append(text.empty() ? "" : in.sheet("then")).append(said(in, of, one));
    return text;
}

std::string headline_text(const voice& in, const decision& of) {
    std::string text;
    for (const sheet_words& one : of.sheet.says)
        if (one.key != "opinion") text.append(text.empty() ? "" : in.sheet("then")).append(said(in, of, one));
    return text;
}

std::string verdict_text(const voice& in, const item& vote, const nlohmann::json& result, const verdict& decided) {
    decision alone;
    alone.plan = vote;
    alone.result = result;
    alone.decided = decided;
    alone.sheet.says = sentence_of(vote, result, decided, name_all);
    return verdict_text(in, alone);
}

std::string outcome_text(const voice& in, const decision& of) {
    const std::string text = verdict_text(in, of);
    if (asks_for_number(of.plan)) return text;
    if (asks_for_reasons(of.plan) && of.decided.is == verdict::kind::opinion) return reasons_summary(in, of);
    return of.decided.is == verdict::kind::opinion && !text.empty() ? foremost(in, of) + " (" + text + ")" : text;
}

std::string cell_text(const voice& in, const decision& of, const sheet_cell& cell) {
    if (const auto* number = std::get_if<rational>(&cell))
        return of.sheet.decimals > sheet{}.decimals ? written(to_decimal(*number, of.sheet.decimals), in.style())
                                                    : in.number(*number);
    if (const auto* share = std::get_if<sheet_share>(&cell)) return percent(in, share->of_one);
    if (const auto* words = std::get_if<sheet_words>(&cell)) return said(in, of, *words);
    if (const auto* text = std::get_if<local_text>(&cell)) return in.text(*text);
    const auto* span = std::get_if<sheet_span>(&cell);
    if (span == nullptr) return {};
    return span->are_shares ? percent(in, span->from) + "–" + percent(in, span->to)
                            : in.number(span->from) + "–" + in.number(span->to);
}

std::vector<std::string> column_texts(const voice& in, const decision& of, std::span<const sheet_cell> column) {
    std::vector<std::optional<rational>> shares;
    for (const sheet_cell& cell : column) shares.push_back(share_in(cell));
    const auto percents = to_percents(shares, 1, required_majority(of.plan));
    std::vector<std::string> texts;
    for (std::size_t i = 0; i < column.size(); ++i)
        texts.push_back(shares[i] ? in.percent(percents[i]) : cell_text(in, of, column[i]));
    return texts;
}

decimal with_decimals(const rational& value, unsigned decimals) {
    decimal number = to_decimal(value, decimals);
    if (number.part.size() < decimals) number.part.resize(decimals, '0');
    return number;
}

unsigned group_figure_decimals(const decision& of) {
    std::size_t most = 0;
    for (const group_cut& group : of.groups) {
        std::vector<std::optional<rational>> shares;
        for (const group_figure& figure : group.figures) {
            shares.push_back(share_in(figure.value));
            if (const auto* number = std::get_if<rational>(&figure.value))
                most = std::max(most, to_decimal(*number, of.sheet.decimals).part.size());
        }
        for (const decimal& one : to_percents(shares, 1, required_majority(of.plan)))
            most = std::max(most, one.part.size());
    }
    return static_cast<unsigned>(most);
}

std::vector<std::string> group_figure_texts(
    const voice& in, const decision& of, const group_cut& group, unsigned decimals) {
    std::vector<std::string> texts;
    for (const group_figure& figure : group.figures) {
        if (const auto share = share_in(figure.value))
            texts.push_back(in.percent(with_decimals(*share * 100, decimals)));
        else if (const auto* number = std::get_if<rational>(&figure.value))
            texts.push_back(written(with_decimals(*number, decimals), in.style()));
        else
            texts.push_back(cell_text(in, of, figure.value));
    }
    return texts;
}

std::string raters_text(const voice& in, const decision& of, std::string_view option) {
    const auto raters = number_in(at(of.result, {"stats", option, "n"}));
    if (!raters || *raters == 0 || raters == number_in(at(of.result, {"turnout", "counted"}))) return {};
    return in(words::pair, in.sheet("raters"), in.number(*raters));
}

std::string foremost(const voice& in, const decision& of, std::size_t named_max) {
    if (is_by_tables(of.plan)) return in(words::projects_proposed, rational(at(of.result, {"sheets"}).size()));
    if (asks_for_number(of.plan)) return verdict_text(in, of);
    if (asks_for_reasons(of.plan)) return reasons_summary(in, of);
    const auto& lines = of.sheet.lines;
    if (of.plan.as_cards && lines.size() > named_max && lines.front().place == lines.back().place)
        return in(words::different_answers, in.number(lines.size()));
    std::string names;
    for (std::size_t from = 0, to = 0; from < lines.size(); from = to) {
        while (to < lines.size() && lines[to].place == lines[from].place) ++to;
        if (from > 0 && to > named_max) return names + " " + in(words::and_more, in.number(lines.size() - from));
        for (std::size_t i = from; i < std::min(to, from + named_max); ++i)
            names.append(names.empty() ? "" : in(words::and_)).append(with_value(in, of, lines[i]));
        if (to - from > named_max) return names + " " + in(words::and_more, in.number(lines.size() - from - named_max));
    }
    return names;
}

std::string refused_text(const voice& in, const decision& of) {
    std::uint64_t late = 0, invalid = 0;
    for (const auto& [reason, many] : of.refused) {
        if (reason == to_text(reason::closed) || reason == to_text(reason::not_open) ||
            reason == to_text(reason::wrong_round))
            late += many;
        else if (reason == to_text(reason::invalid_ballot))
            invalid += many;
    }
    const std::uint64_t all = of.refused_ballots();
    std::string parts;
    for (const auto& [name, many] : {std::pair{words::refused_late, late}, std::pair{words::refused_invalid, invalid},
             std::pair{words::refused_otherwise, all - late - invalid}})
        if (many > 0) parts.append(parts.empty() ? "" : in(words::and_)).append(in(name, in.number(many)));
    return in.number(all) + (parts.empty() ? "" : " (" + parts + ")");
}

std::string round_text(const voice& in, const decision& of) {
    return in(words::round, in.number(std::uint64_t{of.round}), in.number(std::uint64_t{of.rounds}));
}

std::string quoted_name(const voice& in, std::string name) { return in(words::quoted, isolated(std::move(name))); }

}  // namespace sawt::exporting
