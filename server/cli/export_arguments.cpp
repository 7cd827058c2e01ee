#include "server/cli/arguments.hpp"

#include <sawt/languages.hpp>

#include <memory>

namespace sawt::cli {

void add_export_command(CLI::App& app, int& status) {
    const auto kept = std::make_shared<export_options>();
    auto& exported = *kept;
    CLI::App* exporting = app.add_subcommand("export",
        "Export a workshop's log, workbook, report, action plan, agenda or ballots; no running server is needed");
    exporting->add_option("CODE", exported.code, "The workshop's six-digit code")->required();
    exporting
        ->add_option("--format", exported.format,
            "jsonl, csv, xlsx, report (HTML), plan (Word), slides (PowerPoint), hand-over (all results in a ZIP file), agenda or comparison (results and plan as JSON); for the ballots of one vote: blt, preflib, pabulib or abif (default: by the extension of -o, else jsonl)")
        ->check(CLI::IsMember({"jsonl", "csv", "xlsx", "report", "plan", "slides", "hand-over", "agenda", "comparison",
            "blt", "preflib", "pabulib", "abif"}));
    exporting->add_option("--item", exported.item, "For blt, preflib, pabulib and abif: the id of the vote");
    exporting->add_option("--round", exported.round, "The round of that vote (default: the official one)")
        ->check(CLI::Range(1U, 1'000'000U));
    exporting->add_option("--delimiter", exported.delimiter, "For csv: comma, semicolon or tab (default: by --lang)");
    exporting
        ->add_option("--as", exported.as,
            "For an agenda: template removes options that came from participants, repeat keeps them. For plan and report: adopted leaves out later status and news")
        ->check(CLI::IsMember({"template", "repeat", "adopted"}))
        ->capture_default_str();
    exporting->add_option("--lang", exported.language, "Language of the export (default: the workshop's first)")
        ->check(CLI::IsMember(sawt::language_codes()));
    add_log_options(*exporting, exported);
    exporting->add_option("-o,--output", exported.to, "File to write (default: standard output)");
    exporting->callback([kept, &status] { status = write_export(*kept); });
}

}  // namespace sawt::cli
