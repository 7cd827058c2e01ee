// What a room tells of its log to those who hold a receipt (PROTOCOL.md, "Proofs"). Pure.
#pragma once

#include "server/room/room.hpp"

#include <sawt/merkle_tree.hpp>
#include <sawt/signed_note.hpp>
#include <sawt/text.hpp>
#include <sawt/workshop.hpp>

#include <optional>
#include <string>

namespace sawt::hall {

// The answer of GET …/proof; nothing where the log has no such entry. `replaced` is what came in place of the ballot
// that it holds.
std::optional<std::string> inclusion_json(const merkle_tree& of, entry_number entry, const note_signer& by,
    const std::optional<room::room::later_ballot>& replaced);

// The same of a ballot of a secret vote that was opened, found by its code, with the line that is its entry.
std::optional<std::string> opened_json(
    const workshop& of, const std::string& item, round_number round, const std::string& code, const note_signer& by);

// The answer of GET …/consistency: that the log of its first `from` entries is the beginning of that of its first `to`;
// nothing where it has not as many, or none are asked about.
std::optional<std::string> consistency_json(
    const merkle_tree& of, entry_number from, entry_number to, const note_signer& by);

}  // namespace sawt::hall
