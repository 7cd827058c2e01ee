#include "server/export/content/notice_text.hpp"

#include "server/export/html.hpp"
#include "server/export/words.hpp"

#include <boost/algorithm/string/replace.hpp>

namespace sawt::exporting::content {

namespace {

struct argument_text {
    const voice& in;

    std::string operator()(std::uint64_t number) const { return in.number(number); }
    std::string operator()(const local_text& text) const { return isolated(in.text(text)); }
    std::string operator()(const quotation& quoted) const { return isolated(quoted.text); }
    std::string operator()(const option_counts& counts) const {
        std::string list;
        for (const auto& [name, count] : counts)
            list.append(list.empty() ? "" : in(words::and_)).append((*this)(name) + " (" + in.number(count) + ")");
        return list;
    }
};

}  // namespace

std::string notice_text(const voice& in, const notice& what) {
    voice::filling with;
    rational count;
    for (const auto& [name, value] : what.arguments) {
        if (const auto* number = std::get_if<std::uint64_t>(&value); number != nullptr && name == "n") count = *number;
        with.emplace_back(name, std::visit(argument_text{in}, value));
    }
    return in.sheet(what.message, with, count);
}

std::vector<std::string> notice_texts(const voice& in, std::span<const notice> all, notice_prominence wanted) {
    std::vector<std::string> texts;
    for (const notice& one : all)
        if (one.prominence == wanted) texts.push_back(notice_text(in, one));
    return texts;
}

std::string conditions_text(const voice& in, const decision& of) {
    const bool may_have_conditions = !of.plan.in_favour.empty() || is_budget(of.plan);
    if (!may_have_conditions || of.plan.note.empty()) return "";
    // Outputs may put each line in a paragraph, and an isolate must end within its own.
    return boost::replace_all_copy(isolated(in.text(of.plan.note)), "\n", "\u2069\n\u2068");
}

std::vector<std::string> beside_result(const voice& in, const decision& of) {
    std::vector<std::string> texts = notice_texts(in, of.notices, notice_prominence::beside);
    if (std::string conditions = conditions_text(in, of); !conditions.empty())
        texts.insert(texts.begin(), std::move(conditions));
    return texts;
}

}  // namespace sawt::exporting::content
