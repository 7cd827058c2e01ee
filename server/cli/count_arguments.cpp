#include "server/cli/arguments.hpp"

#include <memory>

namespace sawt::cli {

void add_count_command(CLI::App& app, int& status) {
    const auto kept = std::make_shared<std::vector<std::string>>();
    auto& case_files = *kept;
    CLI::App* counting = app.add_subcommand("count",
        "Count the ballots in case files and print the results as JSON, one line per file if there are several");
    counting->add_option("CASE", case_files, "Case files (- for standard input)")->required();
    counting->callback([kept, &status] { status = count(*kept); });
}

}  // namespace sawt::cli
