// The addresses of a workshop with their keys, as `serve` prints them for a person and `keys` when it is asked.
#pragma once

#include "server/core/identity.hpp"

#include <sawt/signed_note.hpp>

namespace sawt::cli {

// `local_base` is for the projector view and the console, which are usually opened on the server's own machine.
void print_addresses(const std::string& base, const std::string& local_base, const std::string& code,
    const core::workshop_keys& keys, const note_signer& signer);
void print_admin_address(const std::string& base, const std::string& admin_key);

}  // namespace sawt::cli
