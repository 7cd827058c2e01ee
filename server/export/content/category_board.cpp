#include "server/export/content/category_board.hpp"

#include "server/export/content/sheet_text.hpp"
#include "server/export/words.hpp"
#include "server/export/html.hpp"
#include "server/export/content/reasons_text.hpp"

#include <sawt/categories.hpp>

#include <algorithm>
#include <set>
#include <span>

namespace sawt::exporting {

namespace {

// A page is too narrow for more than three columns of sentences.
std::size_t board_columns(std::size_t categories) { return categories == 2 || categories == 4 ? 2 : 3; }

}  // namespace

std::vector<std::string> written_responses(const voice& in, const decision& of) {
    std::vector<std::string> lines;
    if (!of.has_result() || of.chart.layout.kind != chart_kind::terms) return lines;
    for (const idea_stack& stack : stacks_of(of)) {
        const std::string text = isolated(label_of(in, of, stack.texts.front()));
        lines.push_back(stack.ideas == 1 ? text : text + " (" + in.number(stack.ideas) + ")");
    }
    return lines;
}

bool is_in_category(const decision& of, std::string_view term, const std::string& id) {
    const nlohmann::json& ids = at(of.result, {"categories", term});
    return std::find(ids.begin(), ids.end(), id) != ids.end();
}

std::vector<idea_stack> stacks_of(const decision& of) {
    std::vector<idea_stack> all;
    std::set<std::string, std::less<>> laid;
    const auto lay = [&](std::span<const std::string> texts) {
        idea_stack made;
        for (const std::string& text : texts) {
            if (!laid.insert(text).second) continue;
            made.texts.push_back(text);
            made.ideas += number_in(at(of.result, {"scores", text})).value_or(0);
        }
        if (!made.texts.empty()) all.push_back(std::move(made));
    };
    for (const auto& together : of.stacks) lay(together);
    for (const sheet_row& row : of.sheet.tables.front().rows) lay({&row.id, 1});
    std::stable_sort(
        all.begin(), all.end(), [](const idea_stack& a, const idea_stack& b) { return a.ideas > b.ideas; });
    return all;
}

category_board category_board_of(const voice& in, const decision& of) {
    category_board board;
    if (at(of.result, {"categories"}).is_null() || !of.has_result() || of.sheet.tables.empty()) return board;
    for (const category& one : categories_of(of.plan)) board.fields.push_back({one.id, in.text(one.name)});
    board.columns = board_columns(board.fields.size());
    for (const idea_stack& stack : stacks_of(of)) {
        const bool has_title = of.topic_titles.contains(stack.texts.front());
        const char* separator = has_title ? " · " : " = ";
        std::string text;
        for (const std::string& term : stack.texts)
            text.append(text.empty() ? "" : separator).append(own_label_of(in, of, term));
        if (has_title) text = in(words::pair, label_of(in, of, stack.texts.front()), text);
        for (category_board::field& field : board.fields)
            if (is_in_category(of, stack.texts.front(), field.id))
                field.cards.push_back({text, in.number(stack.ideas)});
    }
    return board;
}

std::string category_names(const voice& in, const decision& of, std::string_view term) {
    std::string names;
    if (at(of.result, {"categories", term}).is_null()) return names;
    if (asks_for_reasons(of.plan))
        return reason_category_name(in, of, at(of.result, {"categories", term}).at(0).get<std::string>());
    for (const category& one : categories_of(of.plan))
        if (is_in_category(of, term, one.id))
            names.append(names.empty() ? "" : in(words::and_)).append(in.text(one.name));
    return names;
}

}  // namespace sawt::exporting
