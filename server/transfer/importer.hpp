// Adds a checked workshop file to a log in one transaction, or says why not. Call it on the thread that writes the log.
#pragma once

#include "server/transfer/file_reader.hpp"

#include <sawt/text.hpp>

namespace sawt::transfer {

struct import_options {
    bool as_copy = false;  // a new workshop with the file's agenda, images, participant list and new cards
    std::set<std::string> deleted_codes;
    utc_seconds now = 0;
};

enum class import_outcome : std::uint8_t { added, updated, unchanged, created };
std::string_view to_text(import_outcome outcome);

struct import_result {
    import_outcome outcome = import_outcome::added;
    std::string code;
    entry_number after = 0;  // the newest entry that the log had before
};

std::variant<import_result, file_problem> import_file(
    log::event_log& into, const checked_file& file, const import_options& with);

}  // namespace sawt::transfer
