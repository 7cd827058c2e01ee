#include "server/hall/sample.hpp"

#include "server/assets/pages.hpp"

#include <sawt/entry.hpp>

#include <array>

namespace sawt::hall {

namespace {

using added = std::variant<std::shared_ptr<room_host>, problem>;

added add_agenda(hall& rooms, std::string_view name) {
    auto made = rooms.found(std::string(net::find_page(name)->plain), true);
    if (const auto* why = std::get_if<agenda_problem>(&made))
        return problem{std::string(name) + ": " + why->path + " " + why->problem};
    if (auto* why = std::get_if<problem>(&made)) return std::move(*why);
    return std::get<std::shared_ptr<room_host>>(std::move(made));
}

added add_finished(hall& rooms) {
    const std::string_view lines = net::find_page("sample/finished.jsonl")->plain;
    const entry first = std::get<entry>(read_entry(lines.substr(0, lines.find('\n'))));
    const std::string& code = std::get<workshop_made>(first.what).code;
    const auto imported = rooms.import_with(
        [&](const auto& with) { return transfer::import_built_in_log(rooms.log(), code, lines, with); });
    if (const auto* why = std::get_if<transfer::file_problem>(&imported))
        return problem{"the finished sample cannot be saved: " + why->reason + " " + why->detail};
    auto host = rooms.find(code);
    // Another workshop may have this code by chance.
    return host != nullptr && host->named().created_at == first.at ? host : nullptr;
}

}  // namespace

std::variant<sample_workshops, problem> add_sample_workshops(hall& rooms) {
    const std::array all{
        add_agenda(rooms, "sample/story.json"), add_finished(rooms), add_agenda(rooms, "sample/tour.json")};
    for (const added& one : all)
        if (const auto* why = std::get_if<problem>(&one)) return *why;
    return sample_workshops{std::get<0>(all[0]), std::get<0>(all[1]), std::get<0>(all[2])};
}

}  // namespace sawt::hall
