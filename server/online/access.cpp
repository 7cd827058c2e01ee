#include "server/online/access.hpp"

#include <nlohmann/json.hpp>
#include <spdlog/spdlog.h>

#include <array>
#include <stdexcept>

namespace sawt::online {

std::string_view to_text(access_state state) {
    constexpr std::array<std::string_view, 4> names{"off", "connecting", "connected", "down"};
    return names.at(static_cast<std::size_t>(state));
}

void access::start(const tunnel_program& program, const std::string& url) {
    const std::scoped_lock changes(changing_);
    settings chosen = folder_.empty() ? settings{} : read_settings(folder_);
    has_program_option_ = !program.empty();
    if (has_program_option_) chosen.program = program;
    if (!url.empty()) chosen.url = url;
    apply(chosen);
}

void access::stop() {
    const std::scoped_lock changes(changing_);
    is_stopped_ = true;
    tunnel_.reset();
}

std::optional<std::string> access::change(const nlohmann::json& changes) {
    const std::scoped_lock guard(changing_);
    if (is_stopped_) return "the server is stopping";
    const auto changed = with_changes(status().chosen, changes);
    if (const auto* why = std::get_if<std::string>(&changed)) return *why;
    const auto& chosen = std::get<settings>(changed);
    if (!chosen.workshops.empty() && chosen.url.empty() && chosen.program.empty())
        return "give a public address, or a tunnel program that prints one";
    settings stored = chosen;
    if (has_program_option_) stored.program = {};  // or it would still run once the option is removed
    if (!folder_.empty())
        if (auto why = write_settings(folder_, stored)) return why;
    apply(chosen);
    return std::nullopt;
}

void access::apply(const settings& chosen) {
    access_status now = status();
    // Another workshop does not restart the tunnel, which might change its address.
    const bool keeps_tunnel = tunnel_ != nullptr && !chosen.workshops.empty() && now.chosen.url == chosen.url &&
        now.chosen.program == chosen.program;
    if (!keeps_tunnel) tunnel_.reset();
    std::string failure;
    try {
        if (now.port.empty() && !chosen.workshops.empty()) now.port = hooks_.open_port();
    } catch (const std::runtime_error& why) {
        failure = why.what();
    }
    {
        const std::scoped_lock reports(reporting_);
        {
            const std::scoped_lock guard(lock_);
            status_.chosen = chosen;
            status_.port = now.port;
            for (const auto& [code, is_online] : admitted_) *is_online = chosen.workshops.contains(code);
            std::erase_if(admitted_, [](const auto& one) { return !*one.second; });
            for (const std::string& code : chosen.workshops)
                admitted_.try_emplace(code, std::make_shared<std::atomic<bool>>(true));
        }
        if (keeps_tunnel) return hooks_.changed(status());
    }
    update({chosen.program.empty() && !chosen.url.empty() && failure.empty(), "", failure});
    if (!chosen.workshops.empty() && !chosen.program.empty() && failure.empty())
        tunnel_ = std::make_unique<tunnel>(
            chosen.program, now.port, !chosen.url.empty(), [this](const tunnel_status& told) { update(told); });
}

void access::update(const tunnel_status& now) {
    const std::scoped_lock reports(reporting_);
    {
        const std::scoped_lock guard(lock_);
        status_.state = now.message.empty() ? access_state::connecting : access_state::down;
        if (now.is_connected) status_.state = access_state::connected;
        status_.address = status_.chosen.url.empty() ? now.address : status_.chosen.url;
        status_.message = now.message;
        if (status_.chosen.workshops.empty()) status_ = {status_.chosen, access_state::off, "", "", status_.port};
        address_ = *addresses_.insert(status_.address).first;
        is_reached_ = false;
    }
    const access_status told = status();
    if (told.state == access_state::connected) spdlog::info("online access is at {}", told.address);
    if (told.state == access_state::down) spdlog::warn("online access is down; the start page shows why");
    hooks_.changed(told);
}

access_status access::status() const {
    const std::scoped_lock guard(lock_);
    access_status now = status_;
    now.is_reached = is_reached_;
    return now;
}

std::string_view access::address() const {
    const std::scoped_lock guard(lock_);
    return address_;
}

std::shared_ptr<const std::atomic<bool>> access::admits(const std::string& code) const {
    const std::scoped_lock guard(lock_);
    const auto found = admitted_.find(code);
    return found == admitted_.end() ? nullptr : found->second;
}

}  // namespace sawt::online
