// The routes of the participant list and the attendance sheet.
#include "server/api/api.hpp"

#include "server/api/api_requests.hpp"
#include "server/downloads/roster_store.hpp"
#include "server/record/state/check_in.hpp"
#include "server/export/xlsx/attendance_sheet.hpp"
#include "server/log/advice.hpp"
#include "server/net/static_site.hpp"

#include <sawt/canonical.hpp>

#include <nlohmann/json.hpp>
#include <spdlog/spdlog.h>

namespace sawt::hall {

namespace {

net::response refuse_roster(const net::request& asked, const exporting::roster_problem& why) {
    using kind = exporting::roster_problem::kind;
    switch (why.is) {
        case kind::too_big: return error(413, "roster-too-big", asked);
        case kind::long_cell: return error(400, "roster-long-cell", asked, why.detail);
        case kind::unknown_card: return error(400, "roster-unknown-card", asked, why.detail);
        case kind::repeated_card: return error(400, "roster-repeated-card", asked, why.detail);
        case kind::malformed: break;
    }
    return error(400, "bad-message", asked, why.detail);
}

net::response unreadable_roster(const net::request& asked, const std::string& code, boost::system::error_code why) {
    spdlog::error("{}", log::sentence("the participant list of workshop " + code + " cannot be read", why));
    if (why == boost::system::errc::illegal_byte_sequence) return error(500, "roster-damaged", asked);
    return error(500, "server-error", asked);
}

struct stored_roster {
    net::response response;
    std::optional<std::set<std::uint32_t>> checked_in{};  // set if the list was saved

    stored_roster(net::response refusal) : response(std::move(refusal)) {}
    stored_roster(net::response saved, const roster& list) : response(std::move(saved)), checked_in(std::in_place) {
        for (const exporting::roster_row& row : list.rows)
            if (row.is_present) checked_in->insert(row.card);
    }
};

stored_roster store_roster(hall& rooms, const room_host& host, const net::request& asked, std::uint64_t issued) {
    const nlohmann::json message = parse_json(asked.body, {.bytes_max = asked.body.size()}).value_or(nullptr);
    if (!message.contains("rows") || !message.contains("edition") || !message["edition"].is_number_unsigned())
        return error(400, "bad-message", asked, "the body must have edition and rows");
    auto rows = exporting::read_roster_rows(message["rows"], issued);
    if (const auto* why = std::get_if<exporting::roster_problem>(&rows)) return refuse_roster(asked, *why);
    const roster edited{message["edition"].get<std::uint64_t>(), std::get<0>(std::move(rows))};
    boost::system::result<std::uint64_t> saved = make_error_code(boost::system::errc::operation_canceled);
    rooms.writer().run([&] { saved = save_roster(rooms.log(), host.code(), edited); });
    if (!saved) {
        spdlog::error(
            "{}", log::sentence("the participant list of workshop " + host.code() + " cannot be saved", saved.error()));
        return not_saving(
            asked, saved.error() == boost::system::errc::no_space_on_device ? "roster-disk-full" : "roster-not-saved");
    }
    if (*saved == 0) return error(409, "roster-changed", asked);
    return {json_response(nlohmann::json{{"edition", *saved}}.dump()), edited};
}

// The attendance follows the log, so the ticks are copied there before the answer. If the log refuses them, as that of
// an archived workshop does, the list is saved all the same, and the next save brings the log up to date.
void log_check_ins(
    const std::shared_ptr<room_host>& host, std::set<std::uint32_t> checked_in, const std::function<void()>& then) {
    host->query([host, checked_in = std::move(checked_in), then](room_queries& room) {
        auto command = check_in_command(room.state().cards(), checked_in);
        if (!command) return then();
        command->id = core::to_text(random_16());
        host->run_command(*std::move(command), core::language{}, [then](const std::string&) { then(); });
    });
}

}  // namespace

void api::get_roster(const net::request& asked, room_host* host, const answer& done) {
    auto read = [this, asked, done, code = host->code()] {
        const auto found = read_roster(rooms_.log(), code);
        if (!found) return done(unreadable_roster(asked, code, found.error()));
        done(json_response(
            nlohmann::json{{"edition", found->edition}, {"rows", exporting::roster_json(found->rows)}}.dump()));
    };
    if (!uploads_.take(host->code(), std::move(read))) done(error(429, "too-many-messages", asked));
}

void api::post_roster(const net::request& asked, room_host* host, const answer& done) {
    host->query([this, asked, done, host = host->shared_from_this()](room_queries& room) {
        auto store = [this, asked, done, host, issued = room.state().cards().totals().issued] {
            const stored_roster stored = store_roster(rooms_, *host, asked, issued);
            if (!stored.checked_in) return done(stored.response);
            log_check_ins(host, *stored.checked_in, [done, response = stored.response] { done(response); });
        };
        if (!uploads_.take(host->code(), std::move(store))) done(error(429, "too-many-messages", asked));
    });
}

void api::download_attendance(const net::request& asked, room_host* host, const answer& done) {
    host->query([this, asked, done, code = host->code()](room_queries& room) {
        const agenda& plan = room.state().plan();
        const exporting::voice in(
            best_match(net::language_wish(asked), plan.languages).value_or(plan.languages.front()), plan.languages,
            false);
        auto make = [this, asked, done, code, in, title = in.text(plan.title),
                        lines = attendance_lines(in, room.state())] {
            const auto listed = read_roster(rooms_.log(), code);
            if (!listed) return done(unreadable_roster(asked, code, listed.error()));
            auto made = make_attendance_sheet(in, title, lines, listed->rows);
            if (!made) return done(export_error(asked, made.error()));
            net::response sheet =
                text_response("", 200, "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet");
            sheet.headers.emplace_back(
                "Content-Disposition", "attachment; filename=\"sawt-" + code + "-attendance.xlsx\"");
            sheet.file = std::make_shared<const platform::file>(std::move(*made));
            done(std::move(sheet));
        };
        if (!downloads_.take(code, std::move(make))) done(error(429, "too-many-messages", asked));
    });
}

}  // namespace sawt::hall
