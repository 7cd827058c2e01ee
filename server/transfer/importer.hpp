// Adds a checked workshop file to a log as a whole, or says why not. Blocks; one import at a time.
#pragma once

#include "server/core/workshop_metadata.hpp"
#include "server/transfer/file_reader.hpp"

#include <sawt/text.hpp>

namespace sawt::transfer {

enum class import_outcome : std::uint8_t { added, updated, unchanged, created };
std::string_view to_text(import_outcome outcome);

struct import_result {
    import_outcome outcome = import_outcome::added;
    std::string code;
    entry_number after = 0;     // the newest entry that the log had before
    bool has_new_keys = false;  // the file's access keys have replaced the stored ones
};

struct import_options {
    bool as_copy = false;  // a new workshop with the file's agenda, images, participant list and new cards
    std::set<std::string> deleted_codes;  // with those of a shared log
    utc_seconds now = 0;
    std::string workspace = core::default_workspace;  // of a workshop that is new here
    bool is_confined = false;  // a workshop of another workspace is treated as an unrelated one with the same code

    // See workshop_import::finish. It gets the result that the step will have if it succeeds.
    using step = log::workshop_import::step;
    std::function<boost::system::error_code(const step&, const import_result&)> finish =
        [](const step& last, const import_result& /*result*/) { return last(); };
};

std::variant<import_result, file_problem> import_file(
    log::event_log& into, const checked_file& file, const import_options& with);

// Adds a log that is built into the program, with new keys. `lines` has one entry on each line. The outcome is
// `unchanged` if its code is in use or was deleted.
std::variant<import_result, file_problem> import_built_in_log(
    log::event_log& into, const std::string& code, std::string_view lines, const import_options& with);

}  // namespace sawt::transfer
