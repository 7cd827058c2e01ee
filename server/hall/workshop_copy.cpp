#include "server/hall/workshop_copy.hpp"

#include "server/record/state/agenda_file.hpp"

#include <nlohmann/json.hpp>

namespace sawt::hall {

bool is_copy_request(const nlohmann::json& body) { return body.contains("copy"); }

std::variant<copy_request, agenda_problem> read_copy_request(const nlohmann::json& body) {
    const agenda_file::node from{body, ""};
    try {
        from.is_object_of({"copy", "as", "id", "rehearsal", "title"});
        copy_request wanted;
        wanted.source = agenda_file::workshop_code(from.at("copy"));
        if (const auto as = from.maybe("as")) wanted.as = agenda_copy_named(as->one_of({"template", "repeat"})).value();
        if (const auto id = from.maybe("id")) wanted.id = id->id();
        if (const auto rehearsal = from.maybe("rehearsal")) wanted.rehearsal = rehearsal->yes_or_no();
        if (const auto title = from.maybe("title")) wanted.title = agenda_file::text(*title);
        return wanted;
    } catch (agenda_problem& problem) {
        return std::move(problem);
    }
}

std::string agenda_for_copy(const workshop& source, const copy_request& wanted) {
    nlohmann::json file = agenda_json(source, wanted.as);
    if (wanted.title) {
        file["title"] = to_json(*wanted.title);
        // They are translations of another title.
        for (const char* member : {"outdated", "originals"})
            if (file.contains(member)) file[member].erase("title");
    }
    if (wanted.rehearsal) {
        file.update({{"sample", true}, {"rehearsal_of", source.code()}});
        if (file.contains("settings")) file["settings"].erase("admission");  // simulated participants have no cards
    }
    return file.dump();
}

}  // namespace sawt::hall
