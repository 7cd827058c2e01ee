// Encrypts a whole file under a passphrase, with libsodium's Argon2id and secretstream. Blocks, and takes 64 MiB.
#pragma once

#include "server/platform/file.hpp"
#include "server/transfer/file_problem.hpp"

#include <variant>

namespace sawt::transfer {

using file_or_problem = std::variant<platform::file, file_problem>;

bool is_encrypted(const platform::file& bytes);

// Both return a scratch file.
file_or_problem encrypt_file(const platform::file& plain, const std::string& passphrase);
file_or_problem decrypt_file(const platform::file& encrypted, const std::string& passphrase);

}  // namespace sawt::transfer
