#include "server/formats/count_file.hpp"

#include "server/formats/case_text.hpp"
#include "server/formats/election_case.hpp"
#include "server/formats/unknown_members.hpp"

#include <algorithm>

namespace sawt::formats {

namespace {

using nlohmann::json;

// Unlike a member of a case, a parameter that the user chose is never ignored.
void apply_choices(json& head, const count_choices& choices) {
    if (!head.is_object()) return;
    if (!choices.method.empty()) head["method"] = choices.method;
    const json method = head.value("method", json());
    if (!method.is_string() || traits_of(method.get<std::string>()) == nullptr) return;
    for (const auto& [name, value] : choices.params.items()) {
        if (!is_case_parameter(method.get<std::string>(), name))
            throw file_problem{"the method " + method.dump() + " has no parameter \"" + name + "\""};
        if (head["params"].is_null() || head["params"].is_object()) head["params"][name] = value;
    }
}

counted_file count_json(std::string text, const count_choices& choices) {
    case_text file(std::move(text));
    json head = file.parse_head();
    apply_choices(head, choices);
    unknown_members unknown(head);
    auto counted = count_case(head, [&](const std::string& path, const ballot_visitor& visit) {
        file.each_ballot(path, [&](const json& ballot, std::size_t place) {
            unknown.check_ballot(ballot, path, place);
            visit(ballot, place);
        });
    });
    if (const auto* why = std::get_if<rule_problem>(&counted)) throw file_problem{why->path + " " + why->problem};
    file.check_unread_ballots();
    return {std::get<json>(std::move(counted)), unknown.warnings()};
}

// count_case calls a ballot "ballots[PLACE]", and here its place is its line.
std::string as_line(const std::string& path) {
    constexpr std::string_view prefix = "ballots[";
    if (!path.starts_with(prefix)) return path;
    const auto end = path.find(']');
    const std::string line = "line " + path.substr(prefix.size(), end - prefix.size());
    return end + 1 == path.size() ? line : line + ": the " + path.substr(end + 2);
}

// Cities sometimes depart from their own rule, for reasons that are not in the file.
void compare_winners(const std::set<std::string>& stated, const json& winners, std::vector<std::string>& warnings) {
    std::vector<std::string> differing;
    std::ranges::set_symmetric_difference(stated, winners.get<std::set<std::string>>(), std::back_inserter(differing));
    if (!differing.empty())
        warnings.push_back("the file's column \"selected\" differs from this count for " + json(differing).dump());
}

counted_file count_election(std::string_view text, const ballot_format& format, const count_choices& choices) {
    const election_case file(text, format, choices.method);
    json head = file.head();
    apply_choices(head, choices);
    auto counted =
        count_case(head, [&](const std::string&, const ballot_visitor& visit) { file.each_ballot(head, visit); });
    if (const auto* why = std::get_if<rule_problem>(&counted)) {
        const bool is_parameter = why->path.starts_with("params.");
        throw file_problem{as_line(why->path) + " " + why->problem + (is_parameter ? " (use --param NAME=VALUE)" : "")};
    }
    json result = std::get<json>(std::move(counted));
    for (json& reason : result["invalid"])
        for (json& place : reason["at"]) place = as_line(place.get<std::string>());
    result["method"] = head["method"];
    result["params"] = head["params"];
    result["option_names"] = json::object();
    for (const candidate& one : file.description().candidates) {
        result["option_names"][one.id] = one.name;
        if (one.withdrawn) result["withdrawn"].push_back(one.id);
    }
    auto warnings = file.warnings();
    if (const auto& stated = file.description().stated_winners;
        stated && choices.method.empty() && choices.params.empty())
        compare_winners(*stated, result["winners"], warnings);
    return {std::move(result), std::move(warnings)};
}

const ballot_format* format_of(std::string_view text, std::string_view path, const count_choices& choices) {
    if (!choices.format.empty()) return format_named(choices.format);
    const ballot_format* by_extension = format_by_extension(path);
    return by_extension != nullptr ? by_extension : format_by_content(text);
}

}  // namespace

std::variant<counted_file, file_problem> count_file(
    std::string text, std::string_view path, const count_choices& choices) {
    try {
        const ballot_format* format = format_of(text, path, choices);
        return format == nullptr ? count_json(std::move(text), choices) : count_election(text, *format, choices);
    } catch (file_problem& problem) {
        return std::move(problem);
    }
}

}  // namespace sawt::formats
