// The routes that save a workshop to a file and import one.
#include "server/api/api.hpp"

#include "server/api/api_requests.hpp"
#include "server/downloads/transfer_notes.hpp"
#include "server/transfer/file_writer.hpp"

#include <sawt/canonical.hpp>

#include <nlohmann/json.hpp>
#include <spdlog/spdlog.h>

namespace sawt::hall {

namespace {

struct file_request {
    std::string passphrase;
    bool is_chosen = false;  // the route's one option
};

std::optional<file_request> read_file_request(const std::string& body, const char* option) {
    constexpr std::size_t passphrase_bytes_max = 1024;
    try {
        const nlohmann::json read = parse_json(body).value_or(nullptr);
        file_request wanted{read.value("passphrase", ""), read.value(option, false)};
        return wanted.passphrase.size() > passphrase_bytes_max ? std::nullopt : std::optional(std::move(wanted));
    } catch (const nlohmann::json::exception&) {
        return std::nullopt;
    }
}

constexpr const char* file_request_form = "the body must be an object; passphrase is a text of at most 1024 bytes";

// On a venue's Wi-Fi without HTTPS, others could read the file's keys and its passphrase.
bool is_private_connection(const net::request& asked) {
    return asked.secure || asked.public_origin.starts_with("https://") ||
        asked.from == net::read_address("127.0.0.1") || asked.from == net::read_address("::1");
}

net::response file_error(const net::request& asked, const transfer::file_problem& why) {
    static const std::map<std::string, unsigned> statuses{{"file-storage", 503}, {"file-too-large", 413},
        {"file-secret-vote", 409}, {"file-diverged", 409}, {"file-code-taken", 409}, {"file-code-deleted", 409},
        {"file-try-again", 409}};
    const auto found = statuses.find(why.reason);
    // The detail may quote the file, which need not be UTF-8.
    const std::string quoted =
        nlohmann::json(why.detail).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
    return error(found == statuses.end() ? 400 : found->second, why.reason, asked,
        nlohmann::json::parse(quoted).get<std::string>());
}

std::string upload_id(const net::request& asked) { return net::query_value(asked.query, "id").value_or(""); }

// Each link has its own uploads.
std::string upload_name(const net::request& asked, const std::optional<workspaces::access_link>& caller) {
    return (caller ? caller->id : "revoked") + "/" + upload_id(asked);
}

}  // namespace

void api::save_file(const net::request& asked, room_host* host, const answer& done) {
    const auto wanted = read_file_request(asked.body, "template");
    if (!wanted) return done(error(400, "bad-message", asked, file_request_form));
    if (!wanted->is_chosen && !is_private_connection(asked)) return done(error(403, "file-needs-https", asked));
    const transfer::save_options options{wanted->is_chosen, wanted->passphrase};
    auto make = [this, asked, done, options, code = host->code(), signer = host->signer()] {
        auto made = transfer::write_workshop_file(rooms_.log(), code, signer, options);
        if (const auto* why = std::get_if<transfer::file_problem>(&made)) return done(file_error(asked, *why));
        net::response file = text_response("", 200, "application/octet-stream");
        file.headers.emplace_back("Content-Disposition",
            "attachment; filename=\"sawt-" + code + (options.is_template ? "-template" : "") + ".sawt\"");
        file.file = std::make_shared<const platform::file>(std::get<platform::file>(std::move(made)));
        done(std::move(file));
    };
    if (!downloads_.take(host->code(), std::move(make))) done(error(429, "too-many-messages", asked));
}

void api::upload_file(const net::request& asked, room_host* /*unused*/, const answer& done) {
    if (!is_private_connection(asked)) return done(error(403, "file-needs-https", asked));
    if (!is_id(upload_id(asked))) return done(error(400, "bad-message", asked, "id must be an id"));
    const std::uint64_t offset = number_in(asked.query, "offset").value_or(0);
    if (offset > transfer::file_bytes_max - asked.body.size()) return done(error(413, "file-too-large", asked));
    rooms_.in_background("", [this, asked, done, offset] {
        const auto received = files_.append(upload_name(asked, caller_of(asked)), offset, asked.body);
        if (received) return done(json_response(nlohmann::json{{"received", *received}}.dump()));
        if (received.error() == boost::system::errc::invalid_seek) return done(error(409, "unknown-upload", asked));
        done(file_error(asked, transfer::storage_problem(received.error())));
    });
}

// A refused upload is kept, so that it can be tried with a passphrase or as a copy.
void api::import_file(const net::request& asked, room_host* /*unused*/, const answer& done) {
    const auto wanted = read_file_request(asked.body, "copy");
    if (!wanted) return done(error(400, "bad-message", asked, file_request_form));
    rooms_.in_background("", [this, asked, done, wanted = *wanted] {
        auto placed = placement_of(asked);
        if (auto* refused = std::get_if<net::response>(&placed)) return done(std::move(*refused));
        const auto caller = caller_of(asked);
        const auto uploaded = files_.find(upload_name(asked, caller));
        if (uploaded == nullptr) return done(error(409, "unknown-upload", asked));
        const auto checked = transfer::check_workshop_file(uploaded, wanted.passphrase);
        if (const auto* why = std::get_if<transfer::file_problem>(&checked)) return done(file_error(asked, *why));
        const auto& file = std::get<transfer::checked_file>(checked);
        transfer::import_options options;
        options.as_copy = wanted.is_chosen;
        options.workspace = std::get<0>(placed).workspace;
        options.is_confined = !caller || caller->role != workspaces::access_role::admin;
        const auto imported = rooms_.import_file(file, std::move(options));
        if (const auto* why = std::get_if<transfer::file_problem>(&imported)) return done(file_error(asked, *why));
        files_.erase(upload_name(asked, caller));
        const auto& result = std::get<transfer::import_result>(imported);
        spdlog::info("workshop {} was imported from a file: {}", result.code, to_text(result.outcome));
        nlohmann::json told{{"code", result.code}, {"outcome", to_text(result.outcome)}};
        if (result.has_new_keys) told["new_keys"] = true;
        const std::string body = told.dump();
        const auto host = rooms_.find(result.code);
        if (host == nullptr || host->has_stopped()) return done(error(503, "workshop-stopped", asked));
        host->query([done, body](room_queries&) { done(json_response(body)); });  // once the room has the new entries
    });
}

void api::cancel_import(const net::request& asked, room_host* /*unused*/, const answer& done) {
    rooms_.in_background("", [this, id = upload_name(asked, caller_of(asked)), done] {
        files_.erase(id);
        done(json_response("{}"));
    });
}

void api::list_transfers(const net::request& asked, room_host* host, const answer& done) {
    auto read = [this, asked, done, code = host->code()] {
        const auto transfers = read_transfers(rooms_.log(), code);
        done(transfers ? json_response(transfers_json(*transfers)) : error(500, "server-error", asked));
    };
    if (!papers_.take(host->code(), std::move(read))) done(error(429, "too-many-messages", asked));
}

}  // namespace sawt::hall
