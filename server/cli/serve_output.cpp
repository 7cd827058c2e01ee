#include "server/cli/serve_output.hpp"

#include "server/cli/keys.hpp"
#include "server/cli/terminal.hpp"
#include "server/hall/join_sheet.hpp"
#include "server/platform/process.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <filesystem>
#include <iostream>

namespace sawt::cli {

namespace {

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

void print_workshop(const served_links& links, const std::string& local_base, const hall::room_host& host) {
    const hall::addresses pages = hall::addresses_of(links.base, host.code(), host.identities()->keys());
    const auto named = host.named();
    for (const auto& [language, title] : named.title.by_language) std::cout << "\n  " << one_line(title);
    std::cout << (named.sample ? "  [تجريبي / sample]" : "") << "\n\n" << std::flush;
    terminal::unguarded() << hall::qr_for_terminal(pages.phone) << std::flush;
    print_addresses(links.base, local_base, host.code(), host.identities()->keys(), host.signer());
}

}  // namespace

void print_ready_line(const nlohmann::json& ready) { std::cout << "ready " << quoted_json(ready.dump()) << std::endl; }

void print_how_to_get_links(const log_options& with, const std::string& base) {
    std::cout << "Access keys are not printed to logs. ";
    if (with.log == "memory") {
        std::cout << "To get the links, start the server with --print-keys\n";
        return;
    }
    std::error_code ignored;
    std::cout << "To get the links, run: sawt keys --data \""
              << one_line(std::filesystem::absolute(with.data, ignored).string()) << "\" --public-url " << base
              << (with.log == "sqlite" ? "" : ", with this server's --log") << "\n";
}

void print_links(const served_links& links, nlohmann::json ready) {
    const std::string& local_base = links.local_url.empty() ? links.base : links.local_url;
    const auto& [story, finished, tour] = links.sample;
    auto listed = links.rooms;
    for (const auto& sample : {story, finished, tour}) std::erase(listed, sample);
    const bool has_dormant = std::erase_if(listed, [](const auto& host) { return host->is_dormant(); }) > 0;
    for (const auto& host : listed) print_workshop(links, local_base, *host);
    if (has_dormant)
        std::cout << "\n  Older, finished workshops are on the start page; `sawt keys` prints their links\n";
    if (story == nullptr || !listed.empty()) {
        print_admin_address(local_base, links.admin_key);
        if (local_base != links.base)
            std::cout << "  on another device, replace " << local_base << " with " << links.base << "\n\n";
    }
    if (!links.advice.empty()) std::cout << "  " << links.advice << "\n\n";

    ready.update(keys_of(links.admin_key, links.rooms));
    if (story != nullptr) ready["sample"] = story->code();
    const std::string link = story == nullptr && listed.size() == 1
        ? hall::addresses_of(local_base, listed.front()->code(), listed.front()->identities()->keys()).desk
        : local_base + "/desk#key=" + links.admin_key;
    // A person reads the last line, and a program stops reading at `ready`.
    const bool is_terminal = platform::is_terminal(platform::stream::output);
    if (is_terminal) print_ready_line(ready);
    std::cout << "\n  Open this link in your browser:\n\n  " << link << "\n\n" << std::flush;
    if (!is_terminal) print_ready_line(ready);
}

}  // namespace sawt::cli
