#include <sawt/log_format.hpp>

#include "server/record/counting/exact_cost.hpp"
#include "server/record/state/act_reading.hpp"
#include "server/record/state/command_table.hpp"
#include "server/record/state/default_eligible.hpp"
#include "server/record/state/project_progress.hpp"

#include <sawt/agenda.hpp>
#include <sawt/canonical.hpp>
#include <sawt/locales.hpp>

#include <nlohmann/json.hpp>

#include <algorithm>

namespace sawt {

namespace {

nlohmann::json parse_agenda_part(const std::string& text) {
    return parse_json(text, {.bytes_max = agenda_bytes_max, .depth_max = 16}).value_or(nullptr);
}

// Earlier versions refuse a command that names such an idea.
bool is_long_idea(const std::string& text) { return text.size() > 1000; }

bool names_long_idea(const nlohmann::json& value, bool is_source) {
    if (value.is_string()) return is_source && is_long_idea(value.get_ref<const std::string&>());
    if (!value.is_structured()) return false;
    for (const auto& [name, member] : value.items())
        if (names_long_idea(member, is_source || name == "from")) return true;
    return false;
}

bool needs_version_4(const nlohmann::json& item) {
    for (const char* name : {"image", "deck", "speaker_note", "questions"})
        if (item.contains(name)) return true;
    if (const auto params = item.find("params"); params != item.end())
        if (params->contains("categories") || (params->contains("eligible") && (*params)["eligible"] == "cards"))
            return true;
    const auto options = item.find("options");
    return options != item.end() &&
        std::any_of(options->begin(), options->end(), [](const nlohmann::json& one) { return one.contains("image"); });
}

// Earlier versions refuse a text under such a key.
bool is_long_tag(const std::string& key) { return key.size() > 8 && canonical_tag(key) == key; }

bool has_long_tag(const nlohmann::json& value) {
    if (!value.is_structured()) return false;
    for (const auto& [name, member] : value.items())
        if (name != "group_weights" && (member.is_string() ? is_long_tag(name) : has_long_tag(member))) return true;
    return false;
}

bool has_other_language(const nlohmann::json& file) {
    const auto list = file.find("languages");
    return list != file.end() && std::any_of(list->begin(), list->end(), [](const nlohmann::json& tag) {
        return tag.is_string() && !find_language(tag.get_ref<const std::string&>());
    });
}

bool needs_version_6(const nlohmann::json& item) {
    if (has_long_tag(item)) return true;
    for (const char* name : {"in_favour", "priorities", "runoff_of", "based_on", "originals"})
        if (item.contains(name)) return true;
    const auto params = item.find("params");
    if (params == item.end()) return false;
    return params->contains("low") || params->contains("high") || params->contains("languages") ||
        (params->contains("budget") && params->contains("money"));
}

bool needs_version_7(const nlohmann::json& item) {
    const auto has_prompt = [](const nlohmann::json& lines) {
        return std::any_of(lines.begin(), lines.end(), [](const auto& line) { return line.contains("prompt"); });
    };
    const auto names_objective = [](const nlohmann::json& one) { return one.contains("objective"); };
    if (const auto options = item.find("options"); options != item.end())
        if (std::any_of(options->begin(), options->end(), names_objective)) return true;
    if (const auto params = item.find("params"); params != item.end() && params->contains("merge_ta_marbuta"))
        return true;
    if (const auto method = item.find("method"); method != item.end() && *method == "number") return true;
    const auto board = item.find("lines");
    return item.contains("role") || (board != item.end() && std::any_of(board->begin(), board->end(), has_prompt));
}

bool qualifies_majority(const nlohmann::json& item) {
    const auto given = item.find("params");
    return given != item.end() && (given->contains("majority_rule") || given->contains("majority_of"));
}

// In an item's `params`, or in an agenda's `meeting`.
bool has_quorum_rule(const nlohmann::json& object, const char* member) {
    const auto rules = object.find(member);
    return rules != object.end() && rules->contains("quorum_rule");
}

std::uint32_t format_for_item(const nlohmann::json& item) {
    if (has_quorum_rule(item, "params")) return 9;
    if (qualifies_majority(item)) return 8;
    if (needs_version_7(item)) return 7;
    if (needs_version_6(item)) return 6;
    if (item.contains("chart") || item.contains("outdated")) return 5;
    if (needs_version_4(item)) return 4;
    if (names_long_idea(item, false)) return 3;
    return item.contains("batch") ? 2 : 1;
}

bool has_logo_with_backdrop(const nlohmann::json& file) {
    const auto look = file.find("branding");
    if (look == file.end()) return false;
    const auto logos = look->find("logos");
    return logos != look->end() &&
        std::any_of(logos->begin(), logos->end(), [](const nlohmann::json& one) { return one.contains("backdrop"); });
}

bool agenda_item_needs_version_5(const nlohmann::json& item) {
    return item.contains("chart") || item.contains("outdated") || has_quorum_without_eligible(item);
}

std::uint32_t format_for_agenda(const nlohmann::json& file) {
    const auto has_item = [&](auto matches) {
        const auto items = file.find("items");
        return items != file.end() && std::any_of(items->begin(), items->end(), matches);
    };
    if (const auto meeting = file.find("meeting"); meeting != file.end() && meeting->contains("quorum_of")) return 10;
    if (has_quorum_rule(file, "meeting")) return 9;
    if (has_item([](const nlohmann::json& item) { return has_quorum_rule(item, "params"); })) return 9;
    if (file.contains("review_of") || file.contains("meeting")) return 8;
    if (has_item(qualifies_majority)) return 8;
    if (file.contains("head_count")) return 7;
    if (has_item(needs_version_7)) return 7;
    if (file.contains("originals") || file.contains("translations") || file.contains("previous")) return 6;
    if (has_other_language(file) || has_long_tag(file)) return 6;
    if (has_item(needs_version_6)) return 6;
    if (has_logo_with_backdrop(file) || file.contains("outdated")) return 5;
    if (has_item(agenda_item_needs_version_5)) return 5;
    if (file.contains("branding")) return 4;
    if (const auto rules = file.find("settings"); rules != file.end())
        if (rules->contains("admission") || rules->contains("self_paced")) return 4;
    std::uint32_t version = file.contains("rehearsal_of") ? 2 : 1;
    if (file.contains("items"))
        for (const nlohmann::json& item : file["items"]) version = std::max(version, format_for_item(item));
    return version;
}

bool has_exact_cost(const nlohmann::json& project) {
    const auto cost = project.find("cost");
    return cost != project.end() && cost->is_string() && exact_cost(cost->get_ref<const std::string&>());
}

std::uint32_t format_for_ballot(const ballot_cast& cast) {
    if (cast.voter.starts_with(voter_of_table("")) && parse_agenda_part(cast.ballot).contains("ids")) return 7;
    if (cast.ballot.find(R"("cost":")") == std::string::npos) return 1;  // canonical JSON has no other spelling
    const nlohmann::json ballot = parse_agenda_part(cast.ballot);
    const auto projects = ballot.find("sheets");
    return projects != ballot.end() && std::any_of(projects->begin(), projects->end(), has_exact_cost) ? 6 : 1;
}

std::uint32_t format_for_project(const nlohmann::json& set) {
    if (has_exact_cost(set) || set.contains("spent")) return 6;
    return sets_progress(set) ? 4 : 1;
}

bool needs_version_10(const nlohmann::json& change) {
    const auto field = change.find("field");
    return field != change.end() && (*field == "on_hold" || *field == "finished");
}

std::uint32_t format_for_register(const nlohmann::json& set) {
    if (const auto changes = set.find("changes"); changes != set.end())
        if (std::any_of(changes->begin(), changes->end(), needs_version_10)) return 10;
    const auto has = [&](const char* request, const char* member) {
        return set.contains(request) && set[request].contains(member);
    };
    return set.contains("decided_by") || has("approve", "rules") || has("issue", "rules") || has("withdraw", "decision")
        ? 9
        : 1;
}

std::uint32_t format_for_closing(const act& command) {
    if (command.present || (command.what == deed::annul && command.then)) return 9;
    return command.voters && command.voters->cut_off > 0 ? 7 : 1;
}

std::uint32_t format_for_hands(const act& command) {
    if (command.mode || command.present) return 10;
    return command.with_cards ? 7 : 1;
}

std::uint32_t format_for_amendment(const act& command) {
    if (command.changes_meaning) return 7;
    if (has_long_tag(to_json(command.text))) return 6;
    if (command.body.empty()) return 1;
    return parse_agenda_part(command.body).contains("originals") ? 6 : 5;
}

// The version that a command's members need, apart from the command itself.
std::uint32_t format_for_content(const act& command) {
    switch (command.what) {
        case deed::reveal:
        case deed::hide: return command.round ? 9 : 1;
        case deed::tiebreak: return command.mode ? 9 : 1;
        case deed::close:
        case deed::annul: return format_for_closing(command);
        case deed::hands: return format_for_hands(command);
        case deed::amend: return format_for_amendment(command);
        case deed::show:
            if (command.look.face == "adopted" || command.look.theme == "contrast") return 5;
            return command.view == "questions" ? 4 : 1;
        case deed::project: return format_for_project(parse_agenda_part(command.set));
        case deed::plan_register: return format_for_register(parse_agenda_part(command.set));
        case deed::cover:
        case deed::uncover: return is_long_idea(command.word.value_or("")) ? 3 : 1;
        case deed::merge:
        case deed::part: return std::any_of(command.texts.begin(), command.texts.end(), is_long_idea) ? 3 : 1;
        case deed::add:
        case deed::replace: return format_for_item(parse_agenda_part(command.body));
        case deed::agenda:
        case deed::reset: return format_for_agenda(parse_agenda_part(command.body));
        default: return 1;
    }
}

template <class Value> std::string unknown_path(const std::variant<Value, agenda_problem>& read) {
    const auto* problem = std::get_if<agenda_problem>(&read);
    return problem != nullptr && problem->is_unknown_field ? problem->path : std::string{};
}

}  // namespace

std::uint32_t log_format_for(const event& what) {
    if (const auto* made = std::get_if<workshop_made>(&what)) return format_for_agenda(parse_agenda_part(made->agenda));
    if (const auto* cast = std::get_if<ballot_cast>(&what)) return format_for_ballot(*cast);
    const auto* command = std::get_if<act>(&what);
    if (command == nullptr) return 1;
    return std::max(properties_of(command->what).log_version, format_for_content(*command));
}

act format_declaration(std::uint32_t version) {
    act declaration;
    declaration.what = deed::format;
    declaration.by = "server";
    declaration.version = version;
    return declaration;
}

std::string unknown_agenda_field(const event& what) {
    if (const auto* made = std::get_if<workshop_made>(&what))
        return unknown_path(read_kept_agenda(parse_agenda_part(made->agenda)));
    const auto* command = std::get_if<act>(&what);
    if (command == nullptr || command->body.empty() || command->what == deed::update) return {};
    if (command->what == deed::annul && command->then != "replace") return {};
    const nlohmann::json body = parse_agenda_part(command->body);
    if (command->what == deed::amend) return unknown_path(marks_of(*command));
    return command->what == deed::agenda || command->what == deed::reset ? unknown_path(read_changed_agenda(body, {}))
                                                                         : unknown_path(read_item(body, {}));
}

}  // namespace sawt
