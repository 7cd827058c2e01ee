#include "server/formats/rule_record.hpp"

#include "server/formats/reading.hpp"
#include "server/formats/writing.hpp"

#include <sawt/canonical.hpp>

#include <algorithm>

namespace sawt::formats {

namespace {

using nlohmann::json;

constexpr std::string_view record_comment = "# sawt: ";

bool is_text_list(const json& value) {
    return value.is_array() && std::all_of(value.begin(), value.end(), [](const json& one) { return one.is_string(); });
}

bool is_rule_record(const json& record) {
    return record.is_object() && record.value("method", json()).is_string() &&
        record.value("params", json()).is_object() && is_text_list(record.value("options", json())) &&
        is_text_list(record.value("notes", json::array()));
}

}  // namespace

std::string rule_record_text(const election& of, std::span<const std::string_view> native) {
    json params = of.method_params;
    params.update(of.shared_params);
    for (const std::string_view name : native) params.erase(std::string(name));
    json record{{"method", of.method}, {"params", std::move(params)}, {"options", json::array()}, {"blank", of.blank},
        {"invalid", of.invalid}};
    for (const candidate& one : of.candidates) record["options"].push_back(one.id);
    if (!of.notes.empty()) record["notes"] = of.notes;
    return record.dump(-1, ' ', true);
}

std::string rule_comments(const election& of, std::span<const std::string_view> native) {
    std::string text;
    for (const std::string& note : of.notes) text += "# Note: " + single_line(note) + "\n";
    return text.append(record_comment).append(rule_record_text(of, native)).append("\n");
}

void rule_record::read(std::string_view json_text, std::size_t line) {
    if (record_) fail_at(line, "the file has a second \"sawt\" record; it can hold only one election");
    line_ = line;
    record_ = parse_json(json_text, {.bytes_max = line_bytes_max});
    if (!record_ || !is_rule_record(*record_))
        fail_at(line, "the \"sawt\" record is damaged; export the file again, or remove this line");
}

void rule_record::read_comment(std::string_view comment, std::size_t line) {
    if (comment.starts_with(record_comment)) read(comment.substr(record_comment.size()), line);
}

void rule_record::apply_ids(election& into) const {
    const json& ids = record_->at("options");
    if (ids.size() != into.candidates.size())
        fail_at(line_,
            "the \"sawt\" record has " + std::to_string(ids.size()) + " options, but the file has " +
                std::to_string(into.candidates.size()) + "; correct or remove this line");
    for (std::size_t i = 0; i < ids.size(); ++i) {
        // A file's candidates may have been sorted since the export, so each finds its id by its number.
        std::string_view number = into.candidates[i].id;
        if (number.starts_with('c')) number.remove_prefix(1);
        const auto place = read_integer(
            number, 1, static_cast<std::int64_t>(ids.size()), "with a \"sawt\" record, a candidate's id", line_);
        into.candidates[i].id = ids[static_cast<std::size_t>(place - 1)].get<std::string>();
    }
}

void rule_record::apply_to(election& into) const {
    if (!record_) return;
    apply_ids(into);
    into.method = record_->at("method").get<std::string>();
    into.unknown_rule.clear();
    into.method_params = json::object();
    for (const auto& [name, value] : record_->at("params").items()) {
        const bool is_shared = name == "seats" || name == "eligible" || name.starts_with("quorum");
        (is_shared ? into.shared_params : into.method_params)[name] = value;
    }
    into.unlisted_line = line_;
    into.blank = read_count(record_->value("blank", json(0)).dump(), "the number of blank ballots", line_);
    into.invalid = read_count(record_->value("invalid", json(0)).dump(), "the number of invalid ballots", line_);
    for (const json& note : record_->value("notes", json::array())) into.notes.push_back(note.get<std::string>());
}

}  // namespace sawt::formats
