#include "server/cli/serve_output.hpp"

#include "server/cli/keys.hpp"
#include "server/cli/terminal.hpp"
#include "server/hall/join_sheet.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <iostream>

namespace sawt::cli {

nlohmann::json keys_of(const std::string& admin_key, const std::vector<std::shared_ptr<hall::room_host>>& rooms) {
    auto workshops = nlohmann::json::array();
    for (const auto& host : rooms) {
        const core::workshop_keys keys = host->identities()->keys();
        workshops.push_back({{"code", host->code()}, {"title", to_json(host->named().title)},
            {"log_key", to_text(host->signer().key())},
            {"keys", {{"facilitator", keys.facilitator}, {"stage", keys.stage}, {"organiser", keys.organiser}}}});
    }
    return {{"admin_key", admin_key}, {"workshops", std::move(workshops)}};
}

void print_sheet(const std::string& base, const std::string& local_url, const std::string& admin_key,
    const std::vector<std::shared_ptr<hall::room_host>>& rooms) {
    const std::string& local_base = local_url.empty() ? base : local_url;
    for (const auto& host : rooms) {
        if (host->is_dormant()) continue;
        const hall::addresses pages = hall::addresses_of(base, host->code(), host->identities()->keys());
        const auto named = host->named();
        for (const auto& [language, title] : named.title.by_language) std::cout << "\n  " << one_line(title);
        std::cout << (named.sample ? "  [تجريبي / sample]" : "") << "\n\n" << std::flush;
        terminal::unguarded() << hall::qr_for_terminal(pages.phone) << std::flush;
        print_addresses(base, local_base, host->code(), host->identities()->keys(), host->signer());
    }
    if (std::ranges::any_of(rooms, [](const auto& host) { return host->is_dormant(); }))
        std::cout << "\n  Older, finished workshops are on the start page; `sawt keys` prints their links\n";
    print_admin_address(local_base, admin_key);
    if (local_base != base) std::cout << "  on another device, replace " << local_base << " with " << base << "\n\n";
}

}  // namespace sawt::cli
