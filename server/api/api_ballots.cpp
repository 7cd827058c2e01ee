// The ballots of one closed round, as a file for other voting programs.
#include "server/api/api.hpp"
#include "server/api/api_requests.hpp"
#include "server/downloads/round_download.hpp"

#include <spdlog/spdlog.h>

#include <charconv>

namespace sawt::hall {

namespace {

std::optional<formats::round_choice> round_choice_in(const net::request& asked) {
    formats::round_choice choice{
        net::query_value(asked.query, "item").value_or(""), 0, net::query_value(asked.query, "lang").value_or("")};
    if (!is_id(choice.item)) return std::nullopt;
    const auto round = net::query_value(asked.query, "round");
    if (!round) return choice;
    const char* const end = round->data() + round->size();
    if (std::from_chars(round->data(), end, choice.round).ptr != end || choice.round == 0) return std::nullopt;
    return choice;
}

net::response refusal_response(const formats::export_refusal& why, const net::request& asked) {
    using enum formats::export_refusal::kind;
    switch (why.is) {
        case unknown_item: return error(404, "unknown-item", asked, why.text);
        case not_closed: return error(409, "round-not-closed", asked, why.text);
        case withheld: return error(409, "ballots-withheld", asked);
        case does_not_fit: break;
    }
    return error(409, "format-does-not-fit", asked, why.text);
}

}  // namespace

void api::download_ballots(const net::request& asked, room_host* host, const answer& done) {
    const auto* format = formats::format_named(net::query_value(asked.query, "format").value_or(""));
    if (format == nullptr)
        return done(error(400, "bad-message", asked, "format must be blt, preflib, pabulib or abif"));
    const auto choice = round_choice_in(asked);
    if (!choice) return done(error(400, "bad-message", asked, "item must be a vote's id, and round a number from 1"));
    auto make = [this, asked, code = host->code(), choice = *choice, format, done] {
        auto made = make_round_download(rooms_.log(), code, choice, *format);
        if (!made) {
            spdlog::error("download of {}: {}", code, made.error().message());
            return done(error(500, "server-error", asked));
        }
        if (const auto* why = std::get_if<formats::export_refusal>(&*made)) return done(refusal_response(*why, asked));
        auto& file = std::get<formats::written_file>(*made);
        net::response r = text_response(std::move(file.text));
        const std::string round = choice.round == 0 ? "" : "-" + std::to_string(choice.round);
        r.headers.emplace_back("Content-Disposition",
            "attachment; filename=\"sawt-" + code + "-" + choice.item + round + file.extension + "\"");
        done(std::move(r));
    };
    if (!downloads_.take(host->code(), std::move(make))) done(error(429, "too-many-messages", asked));
}

}  // namespace sawt::hall
