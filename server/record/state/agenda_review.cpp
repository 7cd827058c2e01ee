// Reads the agenda's member `review_of`.
#include "agenda_file.hpp"

#include "server/record/plan/properties.hpp"

namespace sawt {

reviewed_plan agenda_file::read_reviewed_plan(const node& from) {
    from.is_object_of({"code", "version", "check", "projects", "objectives"});
    const auto subjects = [](const node& links, unsigned kind) {
        std::map<std::string, std::string> all;
        if (!links.value.is_object() || links.value.size() > items_max)
            refuse(links.path, "must be an object of at most 200 ids");
        for (const auto& [id, subject] : links.value.items()) {
            if (!is_id(id) || !subject.is_string() || planning::kind_of_subject(subject.get<std::string>()) != kind)
                refuse(links.inside(id), "must be an id from the plan's register");
            all[id] = subject.get<std::string>();
        }
        return all;
    };
    return {workshop_code(from.at("code")),
        static_cast<std::uint32_t>(from.at("version").whole(1, planning::versions_max)), from.at("check").id(),
        subjects(from.at("projects"), planning::of_project), subjects(from.at("objectives"), planning::of_objective)};
}

}  // namespace sawt
