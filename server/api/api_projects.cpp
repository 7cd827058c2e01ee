// The routes of the projects page and the Plan mode, and a viewer's results.
#include "server/api/api.hpp"

#include "server/core/register_view.hpp"
#include "server/platform/clock.hpp"
#include "server/record/counting/exact_cost.hpp"
#include "server/record/plan/dates.hpp"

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

std::string projects_body(
    const std::vector<project_collection::entry>& entries, bool keeps_empty, const std::string& today) {
    std::string body = R"({"today":")" + today + R"(","workshops":[)";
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

core::message register_command_in(const net::request& asked) {
    auto body = parse_json(asked.body);
    if (!body || !body->is_object()) {
        core::bad_message wrong;
        wrong.problem = "the body must be an object";
        return wrong;
    }
    body->update({{"type", "act"}, {"do", "register"}});
    body->emplace("id", core::to_text(random_16()));
    return core::read_message(body->dump());
}

// The system's calendar, as in downloads.
utc_seconds calendar_time() {
    return std::chrono::floor<std::chrono::seconds>(std::chrono::system_clock::now().time_since_epoch()).count();
}

// 0 if the query has none. What is not a positive number becomes one that no plan has.
std::uint32_t plan_number_in(const net::request& asked, const char* name) {
    constexpr std::uint32_t unknown = std::numeric_limits<std::uint32_t>::max();
    const auto given = net::query_value(asked.query, name);
    const std::uint64_t number = exact_cost(given.value_or("")).value_or(0);
    return given && (number == 0 || number > unknown) ? unknown : static_cast<std::uint32_t>(number);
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
                rooms.make_list([done, is_single, all = std::move(all)] {
                    const utc_seconds now = calendar_time();
                    done(json_response(
                        projects_body(all, is_single, planning::day_at(now, platform::local_offset(now)))));
                });
            });
        const bool is_viewer = caller->role == workspaces::access_role::viewer;
        for (std::size_t i = 0; i < hosts.size(); ++i)
            hosts[i]->list_projects([collection, i, is_viewer](const project_lists& lists) {
                collection->set(i, is_viewer ? lists.published : lists.staff);
            });
    });
}

void api::retired_plan_route(const net::request& asked, room_host* host, const answer& done) {
    done(error(410, "not-found", asked, "this route is retired: use /api/workshops/" + host->code() + "/register"));
}

void api::get_register(const net::request& asked, room_host* host, const answer& done) {
    const auto caller = caller_of(asked);
    const bool is_viewer = !caller || caller->role == workspaces::access_role::viewer;
    const auto day = net::query_value(asked.query, "date"), recorded_by = net::query_value(asked.query, "recorded_by");
    if ((day && !planning::is_day(*day)) || (recorded_by && !planning::is_day(*recorded_by)))
        return done(error(400, "bad-message", asked, "date must be like 2028-03-15"));
    const utc_seconds now = calendar_time();
    const std::int64_t offset = platform::local_offset(now);
    const plan_query query{day.value_or(""), plan_number_in(asked, "entry"), planning::day_at(now, offset), offset,
        true, plan_number_in(asked, "version"), plan_number_in(asked, "report")};
    host->query([asked, done, is_viewer, query, recorded_by](room_queries& room) {
        const auto reader = is_viewer ? disclosure::audience::watcher : disclosure::audience::organiser;
        auto view = core::register_view(room.visible_to(reader), query, recorded_by.value_or(""));
        done(view ? json_response(*std::move(view)) : error(404, "not-found", asked));
    });
}

// The same as the `register` command on a socket, but a version or report gets the server's time zone by default.
void api::update_register(const net::request& asked, room_host* host, const answer& done) {
    core::message says = register_command_in(asked);
    if (const auto* wrong = std::get_if<core::bad_message>(&says))
        return done(error(400, "bad-message", asked, wrong->problem));
    act command = std::get<core::act_request>(std::move(says)).what;
    if (auto set = nlohmann::json::parse(command.set, nullptr, false);
        set.contains("approve") || set.contains("issue")) {
        set.emplace("utc_offset", platform::local_offset(calendar_time()));
        command.set = canonical(set).value_or("");
    }
    answer_command(asked, *host, std::move(command), done);
}

void api::revealed_results(const net::request& /*asked*/, room_host* host, const answer& done) {
    host->query([done](room_queries& room) { done(json_response(room.revealed_results())); });
}

}  // namespace sawt::hall
