#include "server/record/state/project_editing.hpp"

#include "server/record/state/command_refusal.hpp"
#include "server/record/state/project_progress.hpp"

#include <sawt/content.hpp>

#include <nlohmann/json.hpp>

#include <algorithm>

namespace sawt {

namespace {

using nlohmann::json;

bool is_project_question(std::string_view name) {
    return std::find(project_questions.begin(), project_questions.end(), name) != project_questions.end();
}

// The project's position on its table's sheet, from 0; nothing if the vote has no such project.
std::optional<std::size_t> project_position(const item& vote, const std::string& project) {
    const std::string table = table_of_project(project);
    const std::size_t each = json::parse(vote.params).value("each", std::size_t{3});
    if (std::find(vote.option_ids.begin(), vote.option_ids.end(), table) == vote.option_ids.end()) return std::nullopt;
    for (std::size_t position = 0; position < each; ++position)
        if (project == table + "-" + std::to_string(position + 1)) return position;
    return std::nullopt;
}

bool is_blank_answer(std::string_view text) { return text.find_first_not_of(" \t\r\n") == std::string_view::npos; }

std::string answer_in_ballot(const json& ballot, std::size_t position, const std::string& question) {
    const auto sheets = ballot.find("sheets");
    if (sheets == ballot.end() || position >= sheets->size()) return {};
    const std::string text = (*sheets)[position].value(question, std::string{});
    return is_blank_answer(text) ? std::string{} : text;
}

json ballot_of_table(const vote_round& round, const std::string& table) {
    const auto kept = round.ballots.find(voter_of_table(table));
    return kept ? json::parse(kept->ballot) : json::object();
}

bool is_edit_text(const json& value) {
    return value.is_string() && value.get_ref<const std::string&>().size() <= project_edit_bytes_max;
}

// Each of these returns what is wrong with a member of `set`, or "".
std::string hidden_problem(const json& value) {
    const auto names_question = [](const json& one) {
        return one.is_string() && is_project_question(one.get_ref<const std::string&>());
    };
    const bool fits =
        value.is_boolean() || (value.is_array() && std::all_of(value.begin(), value.end(), names_question));
    return fits ? "" : "must be true, false or a list of questions";
}

std::string translations_problem(const json& value, const agenda& plan) {
    for (const auto& [code, text] : value.items()) {
        if (std::find(plan.languages.begin(), plan.languages.end(), code) == plan.languages.end())
            return "has a language that the workshop does not have";
        if (!is_edit_text(text))
            return "must have texts of at most " + std::to_string(project_edit_bytes_max) + " bytes";
    }
    return {};
}

std::string answer_problem(const std::string& question, const json& value, const item& vote, const agenda& plan) {
    if (value.is_null()) return {};
    const bool is_free_text = question != "by" && question != "cost";
    if (value.is_object() && is_free_text) return translations_problem(value, plan);
    if (!is_edit_text(value)) return "must be a text of at most " + std::to_string(project_edit_bytes_max) + " bytes";
    json ballot = json::object();
    ballot["table"] = vote.option_ids.front();
    ballot["sheets"][0][question] = value;
    if (vote.rule->read(ballot).is != standing::invalid) return {};
    return question == "by" ? "must be a month or a day, such as 2027-03"
                            : "must be the letter of a cost range, or a whole amount such as \"35000\"";
}

std::string set_problem(const json& set, const item& vote, const agenda& plan) {
    if (!set.is_object() || set.empty()) return "set must name at least one answer";
    for (const auto& [name, value] : set.items()) {
        if (name == "status" || name == "news" || name == "spent") continue;  // see check_progress
        if (name != "hidden" && !is_project_question(name)) return "set has an unknown member";
        const std::string problem = name == "hidden" ? hidden_problem(value) : answer_problem(name, value, vote, plan);
        if (!problem.empty()) return std::string("set.").append(name).append(" ").append(problem);
    }
    return {};
}

bool table_wrote_since(const act& command, const vote_round& round, const std::string& project, std::size_t position) {
    const json was = json::parse(command.was, nullptr, false);
    if (!was.is_object()) return false;
    const json ballot = ballot_of_table(round, table_of_project(project));
    return std::any_of(project_questions.begin(), project_questions.end(), [&](std::string_view question) {
        const std::string name(question);
        return was.contains(name) && was[name] != json(answer_in_ballot(ballot, position, name));
    });
}

void set_translations(project_edit& edit, const std::string& question, const json& texts) {
    auto& by_language = edit.translations[question];
    for (const auto& [code, text] : texts.items()) by_language[code] = text.get<std::string>();
    std::erase_if(by_language, [](const auto& one) { return is_blank_answer(one.second); });
    if (by_language.empty()) edit.translations.erase(question);
}

void set_answer(project_edit& edit, const std::string& question, const json& value) {
    if (value.is_object()) return set_translations(edit, question, value);
    if (question == "what") edit.title_entry = value.is_null() ? 0 : edit.entry;
    edit.corrected.erase(question);
    if (value.is_null()) return;
    const auto& text = value.get_ref<const std::string&>();
    edit.corrected[question] = is_blank_answer(text) ? std::string{} : text;
}

const carried_project* carried_before(const item_state* previous, const option& one, const std::string& key) {
    if (previous == nullptr) return nullptr;
    const auto& options = previous->plan.options;
    const bool is_unchanged = std::any_of(
        options.begin(), options.end(), [&](const option& old) { return old.id == one.id && old.text == one.text; });
    const auto found = previous->carried.find(key);
    return is_unchanged && found != previous->carried.end() ? &found->second : nullptr;
}

}  // namespace

std::optional<refusal> check_project_edit(const act& command, const item_state& it, const workshop& state) {
    if (!is_by_tables(it.plan)) return refuse_command("no-such-project", "only working groups have projects");
    const vote_round* round = it.round(command.round.value_or(it.now().number));
    if (round == nullptr) return refuse_command("no-such-round", "the item has no such round");
    if (round->status == item_status::waiting) return refusal{reason::not_open, "", {}};
    const std::string project = command.option.value_or("");
    const auto position = project_position(it.plan, project);
    if (!position) return refuse_command("no-such-project", "option must be a table and a project number, such as 3-1");
    const json set = json::parse(command.set, nullptr, false);
    if (auto problem = set_problem(set, it.plan, state.plan()); !problem.empty())
        return malformed_command(std::move(problem));
    const auto found = round->edits.find(project);
    const bool is_edited = found != round->edits.end();
    if (command.base != (is_edited ? found->second.entry : 0) || table_wrote_since(command, *round, project, *position))
        return refusal{reason::overtaken, "", {}};
    if (auto why = sets_progress(set) ? check_progress(state, it, *round, project, set) : std::nullopt) return why;
    if (is_edited && found->second.commands >= project_edits_max)
        return refuse_command(
            "project-edit-limit", "a project can be edited at most " + std::to_string(project_edits_max) + " times");
    return std::nullopt;
}

void apply_project_edit(const act& command, entry_number entry, item_state& it) {
    vote_round& round = it.rounds[command.round.value_or(it.now().number) - 1];
    const std::string project = command.option.value_or("");
    project_edit& edit = round.edits[project];
    edit.entry = entry;
    ++edit.commands;
    const json set = json::parse(command.set);
    if (set.contains("by") && !set.contains("status"))
        edit.adopted_by.reset();
    else if (set.contains("by") && !edit.adopted_by)
        edit.adopted_by = shown_answers(round, project, written_projects(round)[project])["by"];
    for (const auto& [name, value] : set.items()) {
        if (is_project_question(name)) set_answer(edit, name, value);
        if (name != "hidden") continue;
        edit.is_hidden = value.is_boolean() && value.get<bool>();
        if (value.is_array()) edit.hidden_answers = value.get<std::set<std::string>>();
    }
}

entry_number last_edit_of_table(const vote_round& round, const std::string& table) {
    entry_number last = 0;
    for (const auto& [project, edit] : round.edits)
        if (table_of_project(project) == table) last = std::max(last, edit.entry);
    return last;
}

void drop_rewritten_edits(vote_round& round, const ballot_cast& cast) {
    if (round.edits.empty()) return;
    const json ballot = json::parse(cast.ballot);
    if (!ballot.contains("seen") || !ballot["seen"].is_number_unsigned()) return;
    const auto table = ballot.at("table").get<std::string>();
    const json before = ballot_of_table(round, table);
    for (auto& [project, edit] : round.edits) {
        if (table_of_project(project) != table) continue;
        const auto position = static_cast<std::size_t>(project.back() - '1');
        for (const std::string_view question : project_questions) {
            const std::string name(question);
            if (answer_in_ballot(ballot, position, name) == answer_in_ballot(before, position, name)) continue;
            set_answer(edit, name, nullptr);
            edit.translations.erase(name);
        }
    }
}

std::optional<std::uint64_t> stated_project_id(const vote_round& round, const std::string& project) {
    const json ids = ballot_of_table(round, table_of_project(project)).value("ids", json());
    const auto position = static_cast<std::size_t>(project.back() - '1');
    if (!ids.is_array() || position >= ids.size() || !ids[position].is_number_unsigned()) return std::nullopt;
    return ids[position].get<std::uint64_t>();
}

std::string carried_key(const option_source& from, const std::string& project) {
    return from.item + "/" + std::to_string(from.round) + "/" + project;
}

std::map<std::string, carried_project> carried_projects(
    const workshop& state, const item& vote, const item_state* previous, entry_number entry) {
    std::map<std::string, carried_project> all;
    std::map<const vote_round*, std::map<std::string, project_answers>> shown;
    const auto record = [&](const option& one, const option_source& from) {
        const item_state* source = state.find(from.item);
        const vote_round* round =
            source == nullptr || !is_by_tables(source->plan) ? nullptr : source->round(from.round);
        if (round == nullptr) return;
        if (!shown.contains(round)) shown[round] = shown_projects(*round, written_projects(*round));
        for (const std::string& project : from.options) {
            const std::string key = carried_key(from, project);
            const carried_project* old = carried_before(previous, one, key);
            all[key] = old != nullptr
                ? *old
                : carried_project{entry, shown[round][project], stated_project_id(*round, project).value_or(1)};
        }
    };
    for (const option& one : vote.options)
        for (const option_source& from : one.from) record(one, from);
    return all;
}

}  // namespace sawt
