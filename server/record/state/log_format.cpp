#include <sawt/log_format.hpp>

#include "server/record/state/act_reading.hpp"

#include <sawt/agenda.hpp>
#include <sawt/canonical.hpp>

#include <nlohmann/json.hpp>

namespace sawt {

namespace {

nlohmann::json parse_agenda_part(const std::string& text) {
    return parse_json(text, {.bytes_max = agenda_bytes_max, .depth_max = 16}).value_or(nullptr);
}

template <class Value> std::string unknown_path(const std::variant<Value, agenda_problem>& read) {
    const auto* problem = std::get_if<agenda_problem>(&read);
    return problem != nullptr && problem->is_unknown_field ? problem->path : std::string{};
}

}  // namespace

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
