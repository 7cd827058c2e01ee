// The route of the progress report across workshops.
#include "server/api/api.hpp"

#include "server/api/api_requests.hpp"
#include "server/downloads/joint_report_file.hpp"
#include "server/net/static_site.hpp"

#include <algorithm>
#include <chrono>

namespace sawt::hall {

namespace {

constexpr std::size_t joint_plans_max = 200;

struct joint_job {
    turns& queue;
    const log::event_log& events;
    joint_report_file file;
    std::vector<std::shared_ptr<room_host>> hosts;
    std::function<void(net::response)> done;
    net::request asked;
};

net::response joint_response(const joint_job& job) {
    auto made = job.file.finish();
    if (!made) return export_error(job.asked, made.error());
    net::response r;
    r.type = download_named("progress")->type;
    r.headers.emplace_back("Content-Disposition", "attachment; filename=\"" + job.file.name() + "\"");
    r.file = std::make_shared<const platform::file>(std::move(*made));
    return r;
}

// Each plan takes a turn of its workshop, so that other downloads need not wait for the whole report.
void continue_joint_report(const std::shared_ptr<joint_job>& job, std::size_t next) {
    if (next == job->hosts.size()) return job->done(joint_response(*job));
    const bool is_queued = job->queue.take(job->hosts[next]->code(), [job, next] {
        const room_host& host = *job->hosts[next];
        if (host.has_stopped())
            job->file.add_unreadable(host.named().title);
        else
            job->file.add(job->events, host.code(), host.named().title);
        continue_joint_report(job, next + 1);
    });
    if (!is_queued) job->done(error(429, "too-many-messages", job->asked));
}

}  // namespace

void api::joint_report(const net::request& asked, room_host* /*host*/, const answer& done) {
    rooms_.make_list([this, asked, done] {
        const auto caller = caller_of(asked);
        if (!caller) return done(error(401, "wrong-key", asked));
        const std::string wanted = net::query_value(asked.query, "workspace").value_or("");
        if (!wanted.empty() && !caller->covers(wanted)) return done(error(403, "no-access", asked));
        std::vector<std::shared_ptr<room_host>> hosts = rooms_.all();
        std::erase_if(hosts, [&](const auto& one) {
            const room_host::label named = one->named();
            const std::string workspace = one->metadata()->workspace;
            return !named.activity.has_group_work || !named.rehearsal_of.empty() || !caller->covers(workspace) ||
                (!wanted.empty() && workspace != wanted);
        });
        if (hosts.size() > joint_plans_max)
            return done(error(400, "bad-message", asked,
                "a report has at most " + std::to_string(joint_plans_max) + " plans; choose a workspace"));
        std::ranges::sort(hosts, {}, [](const auto& one) { return std::pair(one->named().created_at, one->code()); });
        const auto reader = caller->role == workspaces::access_role::viewer ? disclosure::audience::watcher
                                                                            : disclosure::audience::organiser;
        const utc_seconds now = std::chrono::system_clock::to_time_t(std::chrono::system_clock::now());
        joint_job job{downloads_, rooms_.log(), {reader_of(net::language_wish(asked), {}).tag, reader, now},
            std::move(hosts), done, asked};
        continue_joint_report(std::make_shared<joint_job>(std::move(job)), 0);
    });
}

}  // namespace sawt::hall
