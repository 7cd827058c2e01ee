#include "server/disclosure/hidden_answers.hpp"

#include <sawt/canonical.hpp>

#include <nlohmann/json.hpp>

#include <algorithm>

namespace sawt::disclosure {

namespace {

bool hides_answer(const project_edit& edit, const std::string& question) {
    return edit.is_hidden || edit.hidden_answers.contains(question);
}

// `position` counts from 0.
bool hides_answer(
    const vote_round& round, const std::string& table, std::size_t position, const std::string& question) {
    const auto edit = round.edits.find(table + "-" + std::to_string(position + 1));
    return edit != round.edits.end() && hides_answer(edit->second, question);
}

// The log may hold an invalid ballot, so this is also asked of stored ones.
bool has_sheet_list(const nlohmann::json& ballot) {
    const auto sheets = ballot.find("sheets");
    return sheets != ballot.end() && sheets->is_array() && std::ranges::all_of(*sheets, &nlohmann::json::is_object);
}

bool is_left_blank(const nlohmann::json& sheet, const std::string& question) {
    const auto answer = sheet.find(question);
    return answer == sheet.end() ||
        (answer->is_string() &&
            answer->get_ref<const std::string&>().find_first_not_of(" \t\r\n") == std::string::npos);
}

}  // namespace

project_answers visible_corrections(const project_edit& edit) {
    project_answers corrected = edit.corrected;
    std::erase_if(corrected, [&](const auto& answer) { return hides_answer(edit, answer.first); });
    return corrected;
}

std::string blank_hidden_answers(const vote_round& round, std::string_view ballot) {
    if (round.edits.empty()) return std::string(ballot);
    nlohmann::json says = nlohmann::json::parse(ballot);
    if (!has_sheet_list(says)) return std::string(ballot);
    const std::string table = says.value("table", std::string{});
    for (std::size_t i = 0; i < says["sheets"].size(); ++i)
        std::erase_if(says["sheets"][i].get_ref<nlohmann::json::object_t&>(),
            [&](const auto& answer) { return hides_answer(round, table, i, answer.first); });
    return says.dump();
}

std::string restore_hidden_answers(const vote_round& round, const std::string& table, std::string ballot) {
    const auto kept = round.edits.empty() ? std::nullopt : round.ballots.find(voter_of_table(table));
    auto says = kept ? parse_json(ballot) : std::nullopt;
    if (!kept || !says || !says->is_object()) return ballot;
    says->emplace("sheets", nlohmann::json::array());
    const nlohmann::json before = nlohmann::json::parse(kept->ballot);
    if (!has_sheet_list(*says) || !has_sheet_list(before)) return ballot;
    const nlohmann::json& stored = before["sheets"];
    nlohmann::json& sheets = (*says)["sheets"];
    for (std::size_t i = 0; i < stored.size(); ++i)
        for (const auto& [question, answer] : stored[i].items()) {
            if (!hides_answer(round, table, i, question)) continue;
            while (sheets.size() <= i) sheets.push_back(nlohmann::json::object());
            if (is_left_blank(sheets[i], question)) sheets[i][question] = answer;
        }
    return sheets.empty() ? ballot : canonical(*says).value_or(ballot);
}

}  // namespace sawt::disclosure
