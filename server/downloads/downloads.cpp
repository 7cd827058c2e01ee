#include "server/downloads/downloads.hpp"

#include "server/export/csv.hpp"
#include "server/export/docx/document.hpp"
#include "server/export/read_me.hpp"
#include "server/export/html/report.hpp"
#include "server/export/xlsx/workbook.hpp"
#include "server/downloads/zip_archive.hpp"
#include "server/downloads/log_replay.hpp"
#include "server/assets/pages.hpp"
#include "server/platform/clock.hpp"

#include <sawt/log_seal.hpp>

#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>

namespace sawt::hall {

namespace {

constexpr std::array kinds{
    download_kind{download_format::jsonl, "jsonl", "log.jsonl", ".jsonl", "application/jsonl; charset=utf-8"},
    download_kind{download_format::csv, "csv", "log.csv", ".csv", "text/csv; charset=utf-8"},
    download_kind{download_format::xlsx, "xlsx", "log.xlsx", ".xlsx",
        "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"},
    download_kind{download_format::report, "report", "report.html", ".html", "text/html; charset=utf-8"},
    download_kind{download_format::plan, "plan", "plan.docx", "-plan.docx",
        "application/vnd.openxmlformats-officedocument.wordprocessingml.document"},
    download_kind{download_format::hand_over, "hand-over", "hand-over.zip", ".zip", "application/zip"},
    download_kind{download_format::agenda, "agenda", "agenda.json", "-agenda.json", "application/json; charset=utf-8"},
};

// The first `most` entries.
boost::system::error_code write_jsonl(const log::event_log& from, const std::string& code, std::uint64_t most,
    const note_signer* signer, platform::file& to) {
    log_seal end;
    const auto read = from.follow(code, 1, most, [&](log::stored_entry&& one) {
        to.write(one.line);
        to.write("\n");
        if (signer != nullptr) end.add(one.leaf);
    });
    if (!read) return read.error();
    if (signer != nullptr) to.write(end.lines(*signer));
    return to.finish();
}

boost::system::error_code write_csv(const log::event_log& from, const exporting::chronicle& folded,
    const exporting::minutes& told, char separator, platform::file& to) {
    const exporting::log_table table(folded, told);
    to.write(exporting::csv_head(table, separator));
    const auto read = from.follow(folded.state().code(), 1, folded.state().last(),
        [&](log::stored_entry&& one) { to.write(exporting::csv_line(table, one.line, separator)); });
    return read ? to.finish() : read.error();
}

// The font that the pages have, so that the report looks the same years later and without this server.
std::string font_faces() {
    std::string rules;
    for (const char* name : {"fonts/cairo-latin.woff2", "fonts/cairo-arabic.woff2"})
        if (const net::page* font = net::find_page(name)) {
            const auto* bytes = reinterpret_cast<const std::uint8_t*>(font->plain.data());
            rules += "@font-face{font-family:cairo;font-weight:200 1000;src:url(data:font/woff2;base64," +
                to_base64({bytes, font->plain.size()}) + ") format(\"woff2\")}";
        }
    return rules;
}

std::string report_html(const exporting::minutes& told, std::string_view language) {
    const std::string fonts = font_faces();
    return exporting::report_of(told, {std::string(language), fonts, &platform::local_offset}).html;
}

// The strategy as a Word file.
boost::system::result<platform::file> make_document(const exporting::minutes& told, std::string_view language) {
    const exporting::voice in(
        exporting::report_language(told.plan, language), told.plan.rules.digits == "arab", &platform::local_offset);
    auto archive = zip_archive::make(told.until);
    if (!archive) return archive.error();
    for (const auto& [name, content] : exporting::document_parts(in, exporting::strategy_of(in, told)))
        archive->add(name, content);
    return std::move(*archive).finish();
}

boost::system::result<platform::file> make_workbook(const log::event_log& from, const exporting::chronicle& folded,
    const exporting::minutes& told, std::string_view language) {
    workbook book(folded, told, language, &platform::local_offset);
    if (!book.is_open()) return make_error_code(boost::system::errc::io_error);
    const auto read = from.follow(
        folded.state().code(), 1, folded.state().last(), [&](log::stored_entry&& one) { book.add(one.line); });
    if (!read) return read.error();
    return std::move(book).finish();
}

template <class Write> boost::system::error_code add_written(zip_archive& to, const std::string& name, Write write) {
    auto file = platform::file::scratch();
    if (!file) return file.error();
    if (const auto failed = write(*file)) return failed;
    to.add(name, *file);
    return {};
}

boost::system::result<platform::file> make_hand_over(
    const log::event_log& from, const exporting::chronicle& folded, const note_signer* signer) {
    const workshop& state = folded.state();
    const std::string folder = "sawt-" + state.code() + "/";
    auto archive = zip_archive::make(folded.until());
    if (!archive) return archive.error();
    const exporting::minutes told = exporting::minutes_of(folded);
    archive->add(folder + "READ-ME.txt", exporting::read_me(told, &platform::local_offset, signer != nullptr));
    for (const std::string& language : state.plan().languages) {
        archive->add(folder + "report-" + language + ".html", report_html(told, language));
        const auto sheets = make_workbook(from, folded, told, language);
        if (!sheets) return sheets.error();
        archive->add(folder + "sheets-" + language + ".xlsx", *sheets);
        const auto plan = make_document(told, language);
        if (!plan) return plan.error();
        archive->add(folder + "plan-" + language + ".docx", *plan);
    }
    boost::system::error_code failed = add_written(
        *archive, folder + "log.csv", [&](platform::file& to) { return write_csv(from, folded, told, ',', to); });
    if (!failed)
        failed = add_written(*archive, folder + "log.jsonl",
            [&](platform::file& to) { return write_jsonl(from, state.code(), state.last(), signer, to); });
    if (failed) return failed;
    if (signer != nullptr) {
        archive->add(folder + "checkpoint.txt", signed_checkpoint(state.tree(), state.last(), *signer));
        archive->add(folder + "log-key.txt", to_text(signer->key()) + "\n");
    }
    if (const net::page* check = net::find_page("check")) archive->add(folder + "check.html", check->plain);
    if (const net::page* rules = net::find_page("counting-rules.txt"))
        archive->add(folder + "counting-rules.txt", rules->plain);
    return std::move(*archive).finish();
}

}  // namespace

std::span<const download_kind> download_kinds() { return kinds; }

const download_kind* download_at(std::string_view path) {
    const auto found = std::ranges::find(kinds, path, &download_kind::path);
    return found == kinds.end() ? nullptr : &*found;
}

const download_kind* download_named(std::string_view name) {
    const auto found = std::ranges::find(kinds, name, &download_kind::name);
    return found == kinds.end() ? nullptr : &*found;
}

boost::system::result<platform::file> make_download(
    const log::event_log& from, const std::string& code, download_format format, const download_terms& on) {
    exporting::chronicle folded;
    // An agenda holds no ballots, so an open secret vote need not hold back later edits.
    const bool is_agenda = format == download_format::agenda;
    if (const auto failed = is_agenda ? replay_all(from, code, folded) : replay_public(from, code, folded))
        return failed;
    if (folded.ends_early() && on.held_back) on.held_back(folded.state().last());
    if (format == download_format::xlsx) return make_workbook(from, folded, exporting::minutes_of(folded), on.language);
    if (format == download_format::plan) return make_document(exporting::minutes_of(folded), on.language);
    if (format == download_format::hand_over) return make_hand_over(from, folded, on.signer);
    auto file = platform::file::scratch();
    if (!file) return file.error();
    boost::system::error_code failed;
    if (format == download_format::jsonl) {
        failed = write_jsonl(from, code, folded.state().last(), on.signer, *file);
    } else if (format == download_format::csv) {
        const char delimiter = on.delimiter.value_or(exporting::csv_separator(on.language));
        failed = write_csv(from, folded, exporting::minutes_of(folded), delimiter, *file);
    } else {
        file->write(is_agenda ? agenda_json(folded.state(), on.as).dump(2) + "\n"
                              : report_html(exporting::minutes_of(folded), on.language));
        failed = file->finish();
    }
    if (failed) return failed;
    return file;
}

}  // namespace sawt::hall
