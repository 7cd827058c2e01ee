// The routes of the projects page and the Plan mode, and a viewer's results.
#include "server/api/api.hpp"

#include <sawt/canonical.hpp>

#include <nlohmann/json.hpp>

namespace sawt::hall {

namespace {

// Collects the lists of many rooms, each on its own core. The answer is sent when the last of them lets go of this,
// which a room that has stopped does without a list.
class project_collection {
public:
    struct entry {
        nlohmann::json heading;
        std::optional<std::string> list{};
    };

    project_collection(std::vector<entry> entries, std::function<void(std::vector<entry>)> finish)
        : entries_(std::move(entries)), finish_(std::move(finish)) {}
    project_collection(const project_collection&) = delete;
    project_collection& operator=(const project_collection&) = delete;
    ~project_collection() { finish_(std::move(entries_)); }

    // Each index is set by one thread.
    void set(std::size_t index, const std::string& list) { entries_[index].list = list; }

private:
    std::vector<entry> entries_;
    std::function<void(std::vector<entry>)> finish_;
};

nlohmann::json project_heading(const room_host& host, const room_host::label& named) {
    nlohmann::json heading{{"code", host.code()}, {"title", to_json(named.title)}, {"sample", named.sample},
        {"archived", named.archived}, {"workspace", host.metadata()->workspace}};
    if (named.activity.held_at != 0) heading["held"] = named.activity.held_at * 1000;
    return heading;
}

std::string projects_body(const std::vector<project_collection::entry>& entries, bool keeps_empty) {
    std::string body = R"({"workshops":[)";
    for (const project_collection::entry& one : entries) {
        const bool has_projects = one.list && !one.list->empty();
        if (one.list && !has_projects && !keeps_empty) continue;
        body.append(body.ends_with('[') ? "" : ",").append(one.heading.dump()).back() = ',';
        if (has_projects)
            body.append(*one.list, 1);
        else
            body.append(one.list ? R"("projects":[]})" : R"("projects":[],"unavailable":true})");
    }
    return body + "]}";
}

core::message command_in(const net::request& asked, const char* name) {
    auto body = parse_json(asked.body);
    if (!body || !body->is_object()) {
        core::bad_message wrong;
        wrong.problem = "the body must be an object";
        return wrong;
    }
    body->update({{"type", "act"}, {"do", name}});
    body->emplace("id", core::to_text(random_16()));
    return core::read_message(body->dump());
}

}  // namespace

// Of one workshop if the path names it. Otherwise of all that the caller may see, without rehearsals.
void api::list_projects(const net::request& asked, room_host* host, const answer& done) {
    rooms_.make_list([this, asked, done, only = host == nullptr ? nullptr : host->shared_from_this()] {
        const auto caller = caller_of(asked);
        if (!caller) return done(error(401, "wrong-key", asked));
        std::vector<std::shared_ptr<room_host>> hosts;
        std::vector<project_collection::entry> entries;
        for (auto& one : only == nullptr ? rooms_.all() : std::vector{only}) {
            const room_host::label named = one->named();
            const bool is_listed = named.activity.has_group_work && named.rehearsal_of.empty();
            if ((only == nullptr && !is_listed) || !caller->covers(one->metadata()->workspace)) continue;
            entries.push_back({project_heading(*one, named)});
            hosts.push_back(std::move(one));
        }
        const auto collection = std::make_shared<project_collection>(std::move(entries),
            [&rooms = rooms_, done, is_single = only != nullptr](std::vector<project_collection::entry> all) {
                if (rooms.is_ending()) return;
                rooms.make_list(
                    [done, is_single, all = std::move(all)] { done(json_response(projects_body(all, is_single))); });
            });
        const bool is_viewer = caller->role == workspaces::access_role::viewer;
        for (std::size_t i = 0; i < hosts.size(); ++i)
            hosts[i]->list_projects([collection, i, is_viewer](const project_lists& lists) {
                collection->set(i, is_viewer ? lists.published : lists.staff);
            });
    });
}

// The same as the `project` command on a socket.
void api::update_project(const net::request& asked, room_host* host, const answer& done) {
    core::message says = command_in(asked, "project");
    if (const auto* wrong = std::get_if<core::bad_message>(&says))
        return done(error(400, "bad-message", asked, wrong->problem));
    answer_command(asked, *host, std::get<core::act_request>(std::move(says)).what, done);
}

void api::get_strategy(const net::request& asked, room_host* host, const answer& done) {
    const auto caller = caller_of(asked);
    const bool is_viewer = !caller || caller->role == workspaces::access_role::viewer;
    host->query([done, is_viewer](room_queries& room) { done(json_response(room.plan_outline(is_viewer))); });
}

// The same as the `plan` command on a socket.
void api::update_strategy(const net::request& asked, room_host* host, const answer& done) {
    core::message says = command_in(asked, "plan");
    if (const auto* wrong = std::get_if<core::bad_message>(&says))
        return done(error(400, "bad-message", asked, wrong->problem));
    answer_command(asked, *host, std::get<core::act_request>(std::move(says)).what, done);
}

void api::revealed_results(const net::request& /*asked*/, room_host* host, const answer& done) {
    host->query([done](room_queries& room) { done(json_response(room.revealed_results())); });
}

}  // namespace sawt::hall
