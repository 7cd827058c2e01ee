// The routes that export a whole workshop, and report the progress of an export.
#include "server/api/api.hpp"

#include "server/api/api_requests.hpp"
#include "server/export/plain_text/csv.hpp"
#include "server/net/static_site.hpp"

#include <nlohmann/json.hpp>
#include <spdlog/spdlog.h>

#include <charconv>

namespace sawt::hall {

namespace {

using nlohmann::json;

// "?lang=ar", else what the browser likes best. A table goes to programs as often as to people, so only who names a
// language gets another than the usual form.
std::string download_language(const net::request& asked, download_format what, const room_host& host) {
    const std::vector<std::string> languages = host.named().languages;
    if (!is_csv(what)) return reader_of(net::language_wish(asked), languages).tag;
    const std::string named = net::query_value(asked.query, "lang").value_or("");
    return find_language(named) ? named : best_match(named, languages).value_or("");
}

// 0 if the query lacks it, and nothing if it is not a positive number.
std::optional<std::uint32_t> edition_number(const net::request& asked, const char* name) {
    const auto text = net::query_value(asked.query, name);
    if (!text) return 0U;
    std::uint32_t number = 0;
    const char* end = text->data() + text->size();
    if (std::from_chars(text->data(), end, number).ptr != end || number == 0) return std::nullopt;
    return number;
}

// Other files ignore `as` and the dates, as they always have.
std::optional<plan_choice> plan_choice_in(const net::request& asked, const download_kind& kind) {
    const auto version = edition_number(asked, "version"), report = edition_number(asked, "report");
    if (!version || !report) return std::nullopt;
    plan_choice choice{
        has_plan_versions(kind.name) && net::query_value(asked.query, "as") == "adopted", *version, *report};
    if (kind.format != download_format::progress) return choice;
    choice.day = net::query_value(asked.query, "date").value_or("");
    choice.from = net::query_value(asked.query, "from").value_or("");
    return choice;
}

net::response download_response(
    const download_kind& kind, const std::string& name, platform::file file, std::uint64_t hidden_texts) {
    net::response r;
    r.type = kind.type;
    r.headers.emplace_back("Content-Disposition", "attachment; filename=\"" + name + "\"");
    if (hidden_texts > 0) r.headers.emplace_back("Sawt-Hidden-Texts", std::to_string(hidden_texts));
    r.file = std::make_shared<const platform::file>(std::move(file));
    return r;
}

}  // namespace

void api::download(const net::request& asked, room_host* host, const answer& done) {
    const download_kind& kind = *download_at(std::string_view(asked.path).substr(asked.path.rfind('/') + 1));
    const auto as = kind.format == download_format::agenda
        ? agenda_copy_named(net::query_value(asked.query, "as").value_or("template"))
        : agenda_copy::as_template;
    if (!as) return done(error(400, "bad-message", asked, "as must be template, repeat, same-group or another-group"));
    const auto chosen = plan_choice_in(asked, kind);
    if (!chosen) return done(error(400, "bad-message", asked, "version and report must be numbers from 1"));
    if (const auto why = plan_choice_problem(*chosen, kind.name, ""))
        return done(error(400, "bad-message", asked, *why));
    const bool has_annex = kind.format != download_format::report || net::query_value(asked.query, "annex") != "0";
    const auto delimiter_name = is_csv(kind.format) ? net::query_value(asked.query, "delimiter") : std::nullopt;
    const auto delimiter = exporting::csv_delimiter_named(delimiter_name.value_or(""));
    if (delimiter_name && !delimiter)
        return done(error(400, "bad-message", asked, "delimiter must be comma, semicolon or tab"));
    std::function<void(int)> progress;
    if (const auto id = net::query_value(asked.query, "progress")) {
        if (!is_id(*id)) return done(error(400, "bad-message", asked, "progress must be an id"));
        progress = [shown = exports_.add(host->code() + *id)](int percent) { *shown = percent; };
    }
    auto make = [this, asked, code = host->code(), signer = host->signer(), kind, as = *as, choice = *chosen, has_annex,
                    delimiter, progress, done, language = download_language(asked, kind.format, *host)] {
        std::uint64_t hidden_texts = 0;
        std::string name = "sawt-" + code + std::string(kind.ending), held_back;
        auto made = make_download(rooms_.log(), code, kind.format,
            {language, &signer, [&](entry_number) { held_back = " from before the secret vote that is still open"; },
                as, delimiter, progress, choice, has_annex, [&](std::uint64_t count) { hidden_texts = count; },
                [&](const std::string& suffix) { name.insert(name.rfind('.'), suffix); },
                net::query_value(asked.query, "layout") == "page"});
        if (made.error() == unknown_plan_number())
            return done(error(404, "not-found", asked, unknown_plan_text(choice) + held_back));
        if (!made) {
            spdlog::error("download of {}: {}", code, made.error().message());
            return done(export_error(asked, made.error()));
        }
        done(download_response(kind, name, std::move(*made), hidden_texts));
    };
    if (!downloads_.take(host->code(), std::move(make))) done(error(429, "too-many-messages", asked));
}

void api::retired_word_file(const net::request& asked, room_host* /*host*/, const answer& done) {
    done(error(410, "not-found", asked, "plan.docx is retired: use strategy.docx or minutes.docx"));
}

// The id is known only to whoever asked for the download, so no key is needed. A node that does not have the export
// answers late: the open connection steers a balancer that counts connections to another node for the next request.
void api::export_progress(const net::request& asked, room_host* host, const answer& done) {
    constexpr auto pause = std::chrono::milliseconds(1500);
    const auto percent = exports_.find(host->code() + net::query_value(asked.query, "id").value_or(""));
    net::response r = json_response(json{{"percent", percent ? json(*percent) : json()}}.dump());
    r.headers.emplace_back("Cache-Control", "no-store");
    if (percent) return done(std::move(r));
    rooms_.after(pause, [r = std::move(r), done] { done(r); });
}

}  // namespace sawt::hall
