// Whether every receipt was true: the downloaded log is held against what the phones sent and were told.
#pragma once

#include "tests/load/crowd.hpp"

#include <memory>
#include <span>

namespace sawt::load {

struct log_findings {
    std::uint64_t ballots = 0;     // of this run, in the log
    std::uint64_t lost = 0;        // with a receipt, and not in the log; or a voter's last, and not listed as sent
    std::uint64_t misplaced = 0;   // in the log, but not at the entry of their receipt
    std::uint64_t twice = 0;       // more than once in the log
    std::uint64_t phones = 0;      // that have a ballot in the log
    std::uint64_t voters = 0;      // that the log has for those ballots: as many, or one phone was taken for two
    std::uint64_t log_voters = 0;  // of this vote in all, also from other runs
    std::uint64_t counted = 0;     // ballots that the result says it was counted from: as many
};

// Closes the vote first, because only the list at the close shows what sealed ballots say.
log_findings hold_against_log(const options& asked, std::span<const std::unique_ptr<crowd>> crowds);

}  // namespace sawt::load
