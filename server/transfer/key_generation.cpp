#include "server/transfer/key_generation.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>

namespace sawt::transfer {

namespace {

// Outside the check value of the keys, so that earlier versions can still read them.
constexpr const char* generation_member = "key_generation";
constexpr const char* revocation_member = "access_revoked";

std::string with_keys_of_generation(const std::string& secrets, const core::page_keys& keys, std::uint64_t generation) {
    nlohmann::json changed = nlohmann::json::parse(core::with_page_keys(secrets, keys));
    changed[generation_member] = generation;
    return changed.dump();
}

}  // namespace

std::uint64_t key_generation(const std::string& secrets) {
    const nlohmann::json read = nlohmann::json::parse(secrets);
    if (!read.contains("changed")) return 0;
    const nlohmann::json stored = read.value(generation_member, nlohmann::json());
    return stored.is_number_unsigned() ? std::max<std::uint64_t>(1, stored.get<std::uint64_t>()) : 1;
}

std::string with_reset_keys(const std::string& secrets, const core::page_keys& fresh, std::int64_t now_ms) {
    const auto now = static_cast<std::uint64_t>(std::max<std::int64_t>(now_ms, 2));
    return with_keys_of_generation(secrets, fresh, std::max(key_generation(secrets) + 1, now));
}

std::string with_revocation(const std::string& secrets) {
    nlohmann::json changed = nlohmann::json::parse(secrets);
    changed[revocation_member] = true;
    return changed.dump();
}

std::string without_revocation(const std::string& secrets) {
    nlohmann::json changed = nlohmann::json::parse(secrets);
    return changed.erase(revocation_member) > 0 ? changed.dump() : secrets;
}

std::string with_newer_keys(const std::string& secrets, const std::string& other) {
    if (nlohmann::json::parse(secrets).contains(revocation_member)) return secrets;
    const auto keys = core::read_keys(other);
    const std::uint64_t generation = keys ? key_generation(other) : 0;
    if (!keys || generation <= key_generation(secrets)) return secrets;
    return with_keys_of_generation(secrets, {keys->facilitator, keys->stage, keys->organiser}, generation);
}

}  // namespace sawt::transfer
