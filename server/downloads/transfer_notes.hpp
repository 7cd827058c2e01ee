// The transfer notes of a workshop that came from other servers (log_seal.hpp), which are stored as one blob.
#pragma once

#include "server/log/blob_store.hpp"

#include <sawt/log_seal.hpp>

namespace sawt::hall {

inline constexpr const char* transfers_blob = "transfers";

// {"transfers":[{"key","note"}]}
std::string transfers_json(std::span<const closing_checkpoint> transfers);
std::optional<std::vector<closing_checkpoint>> parse_transfers(std::string_view text);

// Blocks; any thread. Empty for a workshop that has never moved.
boost::system::result<std::vector<closing_checkpoint>> read_transfers(
    const log::blob_store& from, const std::string& code);

}  // namespace sawt::hall
