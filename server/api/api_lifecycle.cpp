// The routes that duplicate a workshop, replace its agenda, archive it and delete it.
#include "server/api/api.hpp"

#include "server/api/api_requests.hpp"

#include <sawt/canonical.hpp>

#include <nlohmann/json.hpp>
#include <spdlog/spdlog.h>

namespace sawt::hall {

namespace {

void run_command(const net::request& asked, room_host& host, deed what, std::string body,
    const std::function<void(net::response)>& done) {
    act command;
    command.what = what;
    command.body = std::move(body);
    answer_command(asked, host, std::move(command), done);
}

}  // namespace

void api::duplicate(const net::request& asked, const nlohmann::json& body, const answer& done) {
    const auto read = read_copy_request(body);
    if (const auto* why = std::get_if<agenda_problem>(&read))
        return done(error(400, "bad-message", asked, why->path + " " + why->problem));
    const auto& wanted = std::get<copy_request>(read);
    const auto source = rooms_.find(wanted.source);
    if (source != nullptr && !may_reach(asked, *source)) return done(error(403, "no-access", asked));
    // A repeated request is answered even if the source has been deleted since.
    if (source == nullptr || source->has_stopped()) {
        if (const auto earlier = rooms_.find_copy(wanted); earlier != nullptr && may_reach(asked, *earlier))
            return answer_created(asked, rooms_.finish_copy(earlier, {}, wanted), done);
        return done(source == nullptr ? error(404, "unknown-workshop", asked) : error(503, "workshop-stopped", asked));
    }
    auto placed = placement_of(asked, source.get());
    if (auto* refused = std::get_if<net::response>(&placed)) return done(std::move(*refused));
    source->query([this, asked, wanted, done, metadata = std::get<0>(std::move(placed))](room_queries& room) {
        rooms_.in_background(
            "", [this, asked, wanted, done, metadata, content = content_for_copy(room.state(), wanted)] {
                answer_created(asked, rooms_.create_copy(content, wanted, metadata), done);
            });
    });
}

// The same as the `agenda` command on a socket, whose messages are too small for a whole file.
void api::replace_agenda(const net::request& asked, room_host* host, const answer& done) {
    auto file = read_agenda_file(asked.body);
    if (const auto* why = std::get_if<agenda_problem>(&file))
        return done(error(400, "bad-agenda", asked, why->path + " " + why->problem));
    if (host->has_stopped()) return done(error(503, "workshop-stopped", asked));
    host->query([asked, done, host, file = std::get<nlohmann::json>(std::move(file))](room_queries& room) {
        run_command(asked, *host, deed::agenda, agenda_replacement(file, room.state().plan()), done);
    });
}

void api::set_archived(const net::request& asked, room_host* host, const answer& done) {
    run_command(asked, *host, asked.path.ends_with("/archive") ? deed::archive : deed::unarchive, {}, done);
}

void api::delete_workshop(const net::request& asked, room_host* host, const answer& done) {
    const auto body = parse_json(asked.body);
    if (!body || !body->contains("again") || (*body)["again"] != host->code())
        return done(error(400, "wrong-confirmation", asked));
    if (const room_host::label is = host->named(); !is.archived && !is.sample)
        return done(error(409, "not-archived", asked));
    rooms_.in_background(host->code(), [this, asked, host = host->shared_from_this(), done] {
        if (const auto why = rooms_.delete_workshop(host)) {
            spdlog::error("{}", why->text);
            return done(not_saving(asked, "change-not-saved"));
        }
        take_offline(host->code());
        spdlog::info("workshop {} was deleted", host->code());
        done(json_response("{}"));
    });
}

}  // namespace sawt::hall
