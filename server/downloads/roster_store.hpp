// Stores a workshop's participant list as one blob, encrypted with XChaCha20-Poly1305. The key is in the workshop's
// secrets and is replaced at every save, so an older copy of the blob cannot be read with today's secrets. Blocks.
#pragma once

#include "server/export/roster.hpp"
#include "server/log/blob_store.hpp"

namespace sawt::hall {

inline constexpr const char* roster_blob = "roster";

struct roster {
    std::uint64_t edition = 0;  // rises with each save, also when the list is erased
    std::vector<exporting::roster_row> rows;
};

// Any thread. errc::illegal_byte_sequence if the list cannot be decrypted.
boost::system::result<roster> read_roster(const log::blob_store& from, const std::string& code);

// On the log's thread. Returns the new edition; or 0, and changes nothing, if `edited.edition` is not the stored one.
// Without rows, it erases the list and its key. A damaged list can be erased with any edition.
boost::system::result<std::uint64_t> save_roster(log::blob_store& to, const std::string& code, const roster& edited);

}  // namespace sawt::hall
