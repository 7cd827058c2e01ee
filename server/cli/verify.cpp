#include "server/cli/commands.hpp"
#include "server/cli/input_file.hpp"
#include "server/cli/terminal.hpp"
#include "server/cli/verified.hpp"
#include "server/zip/zip_reader.hpp"

#include <sawt/checkpoint.hpp>
#include <sawt/log_file_reader.hpp>

#include <filesystem>
#include <fstream>
#include <iostream>
#include <vector>

namespace sawt::cli {

namespace {

// A checkpoint is several lines, and ends with a line feed.
std::string clean_checkpoint(const std::string& pasted) {
    std::string text;
    for (std::string_view rest = pasted; !rest.empty();) {
        const std::size_t end = std::min(rest.find('\n'), rest.size() - 1) + 1;
        text += clean_pasted(rest.substr(0, end)) + "\n";
        rest.remove_prefix(end);
    }
    return clean_pasted(text) + "\n";
}

// An archive can put a file into any folder, and nothing tells it from one that was kept. So files are compared with
// the log, and only what is given as text is a trust anchor.
std::optional<text_problem> read_log_key(const std::string& given, audit_trust& into) {
    auto key = read_note_key(clean_pasted(given));
    if (std::error_code unknown;
        std::holds_alternative<note_problem>(key) && (given == "-" || std::filesystem::exists(given, unknown))) {
        const auto text = read_text_file(given, small_file_bytes_max);
        if (const auto* why = std::get_if<text_problem>(&text)) return text_problem{"the key file " + why->text};
        key = read_note_key(clean_pasted(std::get<std::string>(text)));
        into.key_came_along = true;
    }
    if (const auto* why = std::get_if<note_problem>(&key))
        return text_problem{"the log key " + why->problem + "; give it as the server printed it, sawt/CODE+ID+KEY"};
    into.key = std::get<note_key>(key);
    return std::nullopt;
}

std::optional<text_problem> read_kept_checkpoint(const std::string& given, audit_trust& into) {
    into.checkpoint_came_along = given.find('\n') == std::string::npos && !recover_checkpoint(given);
    const auto text = into.checkpoint_came_along ? read_text_file(given, small_file_bytes_max) : decode_text(given);
    if (const auto* why = std::get_if<text_problem>(&text)) return text_problem{"the checkpoint " + why->text};
    into.checkpoint = clean_checkpoint(std::get<std::string>(text));
    return std::nullopt;
}

std::variant<audit_trust, text_problem> read_trust_anchors(const verify_options& with) {
    audit_trust knows;
    for (const std::string& typed : with.codes) {
        const auto codes = read_check_codes(typed);
        if (!codes)
            return text_problem{typed +
                " is not a check code; a check code has eight letters and digits, XXXX-XXXX, and is shown on the projector and in the report"};
        knows.codes.insert(knows.codes.end(), codes->begin(), codes->end());
    }
    auto problem = with.key.empty() ? std::nullopt : read_log_key(with.key, knows);
    if (!problem && !with.checkpoint.empty()) problem = read_kept_checkpoint(with.checkpoint, knows);
    if (problem) return *std::move(problem);
    return knows;
}

// False if reading fails.
bool read_plain_log(std::istream& from, log_file_reader& into) {
    std::vector<char> piece(small_file_bytes_max);
    while (from.read(piece.data(), static_cast<std::streamsize>(piece.size())) || from.gcount() > 0)
        if (!into.add({piece.data(), static_cast<std::size_t>(from.gcount())})) return true;
    return !from.bad() && from.eof();
}

}  // namespace

int verify(const verify_options& with) {
    const auto anchors = read_trust_anchors(with);
    if (const auto* why = std::get_if<text_problem>(&anchors)) return fail(2, why->text);
    const auto& knows = std::get<audit_trust>(anchors);

    const bool is_piped = with.log == "-";
    const std::string name = is_piped ? "standard input" : with.log;
    const std::string advice = "; give log.jsonl, or the ZIP archive that contains it";
    std::error_code unknown;
    std::ifstream file;
    if (!is_piped && !std::filesystem::is_directory(with.log, unknown)) file.open(with.log, std::ios::binary);
    if (!is_piped && !file.is_open()) return fail(2, name + " cannot be read" + advice);
    std::istream& from = is_piped ? std::cin : file;

    audit check(knows);
    log_file_reader reader(check);
    const bool is_archive = from.peek() == 'P';  // a ZIP archive begins with "PK", and a log with a brace
    if (is_archive) {
        const bool is_seekable = !is_piped && std::filesystem::is_regular_file(with.log, unknown);
        const auto take = [&](std::string_view piece) { return reader.add(piece); };
        if (const auto why = hall::read_zip_member(from, is_seekable, "log.jsonl", take))
            return fail(2, name + " " + why->text);
    } else if (!read_plain_log(from, reader)) {
        return fail(2, name + " cannot be read to its end");
    }
    reader.finish();

    const audit_report found = check.finish();
    if (const auto& why = reader.encoding_problem()) fail(0, name + " " + why->text);
    if (found.is_not_a_log) return fail(2, name + " is not a Sawt log" + advice);
    if (!found.checkpoint_problem.empty() && found.is != audit_report::verdict::altered)
        return fail(2,
            "the checkpoint cannot be read: " + found.checkpoint_problem +
                ". This says nothing about the log; copy the whole checkpoint again, or give the log key or a check code");
    if (with.json) {
        std::cout << quoted_json(verdict_json(found, check.state())) << '\n';
    } else {
        print_verdict(std::cout, name, found, knows);
        if (is_archive)
            std::cout << "  Only log.jsonl in this archive was checked. Compare its other files with the recount.\n";
        if (found.is != audit_report::verdict::altered && !found.newer && !check.state().code().empty())
            print_recount(std::cout, found, check.state());
    }
    if (!std::cout.flush()) return fail(2, "standard output cannot be written");
    if (found.is == audit_report::verdict::altered) return 1;
    return found.is == audit_report::verdict::sound ? 0 : 2;
}

}  // namespace sawt::cli
