// Checks a whole workshop file before any of it is stored. Memory grows with its log, as a running workshop's does, and
// not with its images. Blocks.
#pragma once

#include "server/log/event_log.hpp"
#include "server/platform/file.hpp"
#include "server/transfer/file_problem.hpp"

#include <sawt/audit.hpp>

#include <memory>
#include <set>
#include <variant>

namespace sawt::transfer {

inline constexpr std::uint64_t file_bytes_max = 1'000'000'000;

struct checked_file {
    std::shared_ptr<const platform::file> zip;
    std::string agenda;  // of a template
    std::set<std::string> images;

    // Of a whole workshop.
    std::unique_ptr<audit> replayed;
    std::string secrets;
    std::optional<std::string> roster;
    std::vector<closing_checkpoint> transfers;

    bool is_template() const { return replayed == nullptr; }

    // These read the archive again.
    boost::system::error_code give_entries(entry_number after, const log::workshop_import::entry_sink& to) const;
    boost::system::error_code give_images(
        const std::set<std::string>& wanted, const log::workshop_import::blob_sink& to) const;
};

// Nobody else may change `bytes`.
std::variant<checked_file, file_problem> check_workshop_file(
    std::shared_ptr<const platform::file> bytes, const std::string& passphrase);

}  // namespace sawt::transfer
