#include "server/cli/workshop_files.hpp"

#include "server/cli/input_file.hpp"
#include "server/core/refusal_text.hpp"

namespace sawt::cli {

std::variant<std::string, text_problem> read_passphrase(const std::string& file) {
    if (file.empty()) return "";
    const auto read = read_text_file(file, small_file_bytes_max);
    if (const auto* why = std::get_if<text_problem>(&read)) return text_problem{"the passphrase file " + why->text};
    const auto& text = std::get<std::string>(read);
    std::string line = text.substr(0, text.find_first_of("\r\n"));
    if (line.empty()) return text_problem{"the first line of the passphrase file " + file + " is empty"};
    return line;
}

std::string problem_text(const transfer::file_problem& why) {
    std::string text = core::text_for_reason(why.reason, wanted_language("en"));
    if (!why.detail.empty()) text += " (" + why.detail + ")";
    if (why.reason == "passphrase-needed") text += " Give it with --passphrase-file.";
    if (why.reason == "file-diverged" || why.reason.starts_with("file-code-"))
        text += " With --copy, its agenda becomes a new workshop; voting cards must then be printed again.";
    return text;
}

}  // namespace sawt::cli
