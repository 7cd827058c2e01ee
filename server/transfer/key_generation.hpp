// Orders the resets of a workshop's access keys, across all computers that have a copy of it. Works on the stored
// secrets, a JSON text. Pure: time comes in.
#pragma once

#include "server/core/identity.hpp"

#include <cstdint>

namespace sawt::transfer {

// A file must not claim a generation that no later reset could exceed.
inline constexpr std::uint64_t key_generation_max = std::uint64_t{1} << 52;

// 0 for the keys that a workshop was created with, and 1 after a reset by 0.4.0 or earlier.
std::uint64_t key_generation(const std::string& secrets);

// The generation becomes the time of the reset, so that the latest reset wins if two computers have each made one. It
// always grows, even if the clock is behind.
std::string with_reset_keys(const std::string& secrets, const core::page_keys& fresh, std::int64_t now_ms);

// Records that somebody lost access to this workshop here. That person may still have a copy and reset its keys, so no
// file changes the keys from then on. The record belongs to this computer, and is taken out of workshop files.
std::string with_revocation(const std::string& secrets);
std::string without_revocation(const std::string& secrets);

// `secrets` with the access keys of `other`, if those are of a later generation and `secrets` records no revocation.
std::string with_newer_keys(const std::string& secrets, const std::string& other);

}  // namespace sawt::transfer
