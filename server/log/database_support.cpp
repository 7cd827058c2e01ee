// What postgres_log.hpp declares for every build, with or without libpq.
#include "server/log/postgres_log.hpp"

#include "server/log/backup.hpp"

#include <sodium.h>

namespace sawt::log {

hash common_key(const key_seed& log_key, std::string_view purpose) {
    hash key{};
    crypto_auth_hmacsha256(
        key.data(), reinterpret_cast<const unsigned char*>(purpose.data()), purpose.size(), log_key.data());
    return key;
}

#ifdef SAWT_POSTGRES

std::optional<open_problem> check_postgres_support() { return std::nullopt; }

#else

std::optional<open_problem> check_postgres_support() {
    return open_problem{
        "this build of Sawt has no PostgreSQL support: use the Debian package or the container image, or build it from source"};
}

std::variant<std::unique_ptr<event_log>, open_problem> open_postgres_log(const database& /*where*/, access /*how*/) {
    return *check_postgres_support();
}

std::variant<backup_content, open_problem> back_up(const event_log& /*from*/, const database& /*to*/) {
    return *check_postgres_support();
}

#endif

}  // namespace sawt::log
