#include "server/cli/export_format.hpp"

#include "server/export/plain_text/csv.hpp"
#include "server/formats/ballot_format.hpp"
#include "server/formats/reading.hpp"

#include <array>

namespace sawt::cli {

std::string export_format_of(const export_options& with) {
    if (with.format == "votes" && formats::lower_case(with.to).ends_with(".csv")) return "votes-csv";
    if (!with.format.empty()) return with.format;
    if (const auto* format = formats::format_by_extension(with.to)) return std::string(format->name);
    // Any other ".json" is left to the log, which scripts have always got under that name.
    constexpr auto endings = std::to_array<std::pair<const char*, const char*>>(
        {{".csv", "csv"}, {".xlsx", "xlsx"}, {".html", "report"}, {".htm", "report"}, {".docx", "docx"},
            {".pptx", "slides"}, {".sawt", "workshop"}, {".zip", "hand-over"}, {"agenda.json", "agenda"}});
    const std::string path = formats::lower_case(with.to);
    for (const auto& [ending, format] : endings)
        if (path.ends_with(ending)) return format;
    return "jsonl";
}

hall::plan_choice plan_choice_of(const export_options& with) {
    return {with.as == "adopted", with.version, with.report, with.date, with.from};
}

std::optional<std::string> export_option_problem(const export_options& with, const std::string& format) {
    if (format == "docx") return "a Word file needs --format strategy or --format minutes";
    const bool is_of_round = formats::format_named(format) != nullptr;
    if (is_of_round && with.item.empty()) return format + " holds the ballots of one vote; name it with --item";
    if (!is_of_round && (!with.item.empty() || with.round != 0))
        return "--item and --round need --format blt, preflib, pabulib or abif";
    if (with.as == "adopted" && !hall::has_plan_versions(format))
        return "--as adopted needs --format strategy, strategy-slides, preview, report or slides";
    if (auto why = hall::plan_choice_problem(plan_choice_of(with), format, "--")) return why;
    if (with.omits_annex && format != "report") return "--no-annex needs --format report";
    if (!with.passphrase_file.empty() && format != "workshop" && format != "template")
        return "--passphrase-file needs --format workshop or template";
    if (with.delimiter.empty()) return std::nullopt;
    if (format != "csv" && format != "votes-csv") return "--delimiter needs --format csv or votes-csv";
    if (!exporting::csv_delimiter_named(with.delimiter)) return "--delimiter must be comma, semicolon or tab";
    return std::nullopt;
}

}  // namespace sawt::cli
