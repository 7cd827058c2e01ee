#include "server/cli/arguments.hpp"
#include "server/cli/count.hpp"

#include <sawt/counting.hpp>

#include <memory>

namespace sawt::cli {

void add_count_command(CLI::App& app, int& status) {
    const auto kept = std::make_shared<count_options>();
    CLI::App* counting = app.add_subcommand(
        "count", "Count the ballots in files and print the results as JSON, one line per file if there are several");
    counting
        ->add_option("CASE", kept->files, "JSON cases, or BLT, PrefLib, Pabulib or ABIF files (- for standard input)")
        ->required();
    counting->add_option("--format", kept->format, "Format of the files (default: by extension, then by content)")
        ->check(CLI::IsMember({"json", "blt", "preflib", "pabulib", "abif"}));
    const std::vector<std::string> methods(counting_methods().begin(), counting_methods().end());
    counting->add_option("--method", kept->method, "Voting method (default: the one that the file names)")
        ->check(CLI::IsMember(methods).description(""));
    counting->add_option("--seats", kept->seats, "Number of places to fill (default: the file's, or 1)");
    counting->add_option("--param", kept->params, "A parameter of the method as NAME=VALUE; repeatable")
        ->allow_extra_args(false);
    counting->callback([kept, &status] { status = count(*kept); });
}

}  // namespace sawt::cli
