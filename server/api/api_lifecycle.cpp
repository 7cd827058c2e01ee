// The routes that duplicate a workshop, replace its agenda, archive it and delete it.
#include "server/api/api.hpp"

#include "server/api/api_requests.hpp"

#include <sawt/canonical.hpp>

#include <nlohmann/json.hpp>
#include <spdlog/spdlog.h>

namespace sawt::hall {

namespace {

// Answers 200 with the receipt, or with the refusal as an error: 503 if it may pass, else 409.
void run_command(const net::request& asked, room_host& host, deed what, std::string body,
    const std::function<void(net::response)>& done) {
    if (host.has_stopped()) return done(error(503, "workshop-stopped", asked));
    act command;
    command.what = what;
    command.id = core::to_text(random_16());
    command.body = std::move(body);
    host.run_command(std::move(command), language_of(asked), [done](std::string text) {
        const auto reply = nlohmann::json::parse(text);
        if (reply.at("type") == "receipt") return done(json_response(std::move(text)));
        nlohmann::json refused;
        for (const char* member : {"reason", "text", "cause", "cause_text"})
            if (reply.contains(member)) refused["error"][member] = reply[member];
        done(json_response(refused.dump(), reply.value("retry", false) ? 503 : 409));
    });
}

}  // namespace

void api::duplicate(const net::request& asked, const nlohmann::json& body, const answer& done) {
    const auto read = read_copy_request(body);
    if (const auto* why = std::get_if<agenda_problem>(&read))
        return done(error(400, "bad-message", asked, why->path + " " + why->problem));
    const auto& wanted = std::get<copy_request>(read);
    // A repeated request is answered even if the source has been deleted since.
    if (const auto earlier = rooms_.find_copy(wanted))
        return answer_created(asked, rooms_.finish_copy(earlier, wanted), done);
    const auto source = rooms_.find(wanted.source);
    if (source == nullptr) return done(error(404, "unknown-workshop", asked));
    if (source->has_stopped()) return done(error(503, "workshop-stopped", asked));
    source->query([this, asked, wanted, done](room_queries& room) {
        rooms_.in_background("", [this, asked, wanted, done, agenda = agenda_for_copy(room.state(), wanted)] {
            answer_created(asked, rooms_.create_copy(agenda, wanted), done);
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
            return done(error(503, "not-saving", asked));
        }
        take_offline(host->code());
        spdlog::info("workshop {} was deleted", host->code());
        done(json_response("{}"));
    });
}

}  // namespace sawt::hall
