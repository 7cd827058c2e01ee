// Writes a workshop file into a scratch file, one entry and one image at a time. Blocks; safe while people vote.
#pragma once

#include "server/log/event_log.hpp"
#include "server/transfer/passphrase.hpp"

#include <sawt/signed_note.hpp>

namespace sawt::transfer {

struct save_options {
    bool is_template = false;
    std::string passphrase;  // "" for none
};

file_or_problem write_workshop_file(
    const log::event_log& from, const std::string& code, const note_signer& signer, const save_options& with);

}  // namespace sawt::transfer
