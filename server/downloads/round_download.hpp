// The ballots of one closed round as a file for other voting programs, made from a stored log.
#pragma once

#include "server/formats/round_file.hpp"
#include "server/log/event_log.hpp"

#include <boost/system/result.hpp>

namespace sawt::hall {

// Blocks. Like every download, it knows nothing of what happened since a secret vote that is still open began.
boost::system::result<std::variant<formats::written_file, formats::export_refusal>> make_round_download(
    const log::event_log& from, const std::string& code, const formats::round_choice& choice,
    const formats::ballot_format& format);

}  // namespace sawt::hall
