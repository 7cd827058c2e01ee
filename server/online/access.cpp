#include "server/online/access.hpp"

#include <nlohmann/json.hpp>
#include <sodium.h>
#include <spdlog/spdlog.h>

#include <algorithm>
#include <stdexcept>
#include <utility>

namespace sawt::online {

namespace {

constexpr std::size_t output_lines_max = 8;

// Without the escape sequences for colours, and other control characters.
std::string printable(std::string_view line) {
    std::string text;
    for (std::size_t at = 0; at < line.size(); ++at) {
        if (line.substr(at).starts_with("\x1b["))
            at = std::min(line.find_first_not_of("0123456789;?", at + 2), line.size());
        else if (static_cast<unsigned char>(line[at]) >= ' ')
            text += line[at];
        else
            text += ' ';
    }
    return text;
}

}  // namespace

void access::start(const tunnel_program& program, const std::string& url) {
    const std::scoped_lock changes(changing_);
    settings chosen = read_settings(files_);
    if (!program.empty()) chosen.program = program;
    if (!url.empty()) {
        chosen.url = url;
        chosen.unconfirmed_url.clear();
    }
    if (!chosen.unconfirmed_url.empty() && !chosen.workshops.empty())
        spdlog::warn(
            "online.json in the data folder names a public address, so online access waits; if you trust it, "
            "confirm it under Online access on the start page, or pass it with --online-url");
    if (!chosen.unconfirmed.empty() && chosen.program.empty())
        spdlog::warn("online.json in the data folder names a tunnel program, which is not run; if you trust it, {}",
            files_.program_file.empty() ? "pass it with --tunnel-ssh or --tunnel-command"
                                        : "confirm it under Online access on the start page");
    apply(chosen);
}

void access::stop() {
    const std::scoped_lock changes(changing_);
    is_stopped_ = true;
    end_tunnel();
}

std::optional<std::string> access::change(const nlohmann::json& changes) {
    const std::scoped_lock guard(changing_);
    if (is_stopped_) return "the server is stopping";
    const settings before = status().chosen;
    const auto changed = with_changes(before, changes);
    if (const auto* why = std::get_if<std::string>(&changed)) return *why;
    const auto& chosen = std::get<settings>(changed);
    // Workshops that wait for a program to be confirmed can still be taken offline one by one.
    const bool only_removes = !(before.unconfirmed.empty() && chosen.unconfirmed_url.empty()) &&
        std::ranges::includes(before.workshops, chosen.workshops);
    if (!chosen.workshops.empty() && chosen.url.empty() && chosen.program.empty() && !only_removes)
        return "give a public address, or a tunnel program that prints one";
    if (const auto address = changes.find("accept_address"); address != changes.end()) {
        bool is_accepted = false;
        if (const auto running = watch(); running && address->is_string())
            running->tell([&](reachability& state, auto) { is_accepted = state.accept(address->get<std::string>()); });
        if (!is_accepted) return "accept_address is not the tunnel's new address";
    }
    if (auto why = write_settings(files_, chosen)) return why;
    apply(chosen);
    return std::nullopt;
}

void access::apply(const settings& chosen) {
    access_status now = status();
    // Another workshop does not restart the tunnel, which might change its address.
    const bool keeps_tunnel = watch() != nullptr && !chosen.workshops.empty() && now.chosen.url == chosen.url &&
        now.chosen.program == chosen.program && chosen.unconfirmed_url.empty();
    if (!keeps_tunnel) end_tunnel();
    address_status idle;
    if (!chosen.workshops.empty()) idle = {access_state::down, "no-program", chosen.url, chosen.url, "", ""};
    if (!chosen.workshops.empty() && !chosen.unconfirmed_url.empty()) idle.cause = "unconfirmed-address";
    try {
        if (now.port.empty() && !chosen.workshops.empty()) now.port = hooks_.open_port();
    } catch (const std::runtime_error& why) {
        idle.cause = "no-port";
        idle.message = why.what();
    }
    {
        const std::scoped_lock guard(lock_);
        if (!keeps_tunnel) status_ = {{}, idle, {}, random_code(), now.port, false};
        status_.chosen = chosen;
        for (const auto& [code, is_online] : admitted_) *is_online = chosen.workshops.contains(code);
        std::erase_if(admitted_, [](const auto& one) { return !*one.second; });
        for (const std::string& code : chosen.workshops)
            admitted_.try_emplace(code, std::make_shared<std::atomic<bool>>(true));
    }
    const bool has_address = chosen.unconfirmed_url.empty() && (!chosen.url.empty() || !chosen.program.empty());
    if (!keeps_tunnel && !chosen.workshops.empty() && !now.port.empty() && has_address) start_tunnel(chosen, now.port);
    report();
}

void access::end_tunnel() {
    tunnel_.reset();
    if (const auto running = watch()) running->stop();
    const std::scoped_lock guard(lock_);
    watch_.reset();
}

void access::start_tunnel(const settings& chosen, const std::string& port) {
    const auto started = std::make_shared<address_watch>(
        chosen.url, earlier_address(chosen), [this] { report(); },
        [this] { return hooks_.has_live_meeting(status().chosen.workshops); });
    {
        const std::scoped_lock guard(lock_);
        watch_ = started;
    }
    if (chosen.program.empty()) return;
    tunnel::listener told{
        [started] { started->tell([](reachability& state, reachability::time now) { state.program_started(now); }); },
        [this](const std::string& line) { take_line(printable(line)); },
        [started](const std::string& why) {
            started->tell([&](reachability& state, auto) { state.program_ended(printable(why)); });
        },
        [started] {
            bool is_needed = false;
            started->tell([&](reachability& state, reachability::time now) { is_needed = state.needs_restart(now); });
            return is_needed;
        }};
    tunnel_ = std::make_unique<tunnel>(arguments_of(chosen.program, port, !chosen.url.empty()), std::move(told));
}

void access::take_line(const std::string& line) {
    {
        const std::scoped_lock guard(lock_);
        std::erase(status_.output, line);  // a program that keeps failing repeats itself
        status_.output.push_back(line);
        if (status_.output.size() > output_lines_max) status_.output.pop_front();
    }
    if (const std::string address = address_in(line); !address.empty())
        watch()->tell([&](reachability& state, reachability::time now) { state.program_printed(address, now); });
}

void access::report() {
    const std::scoped_lock reports(reporting_);
    access_state before{};
    {
        const std::scoped_lock guard(lock_);
        before = status_.reach.state;
        const address_status now = watch_ ? watch_->status() : status_.reach;
        if (now.address != status_.reach.address) status_.test_code = random_code();
        if (now.state != access_state::connected) status_.is_reached = false;
        status_.reach = now;
        address_ = *addresses_.insert(now.address).first;
    }
    const access_status told = status();
    if (told.reach.state != before) {
        if (told.reach.state == access_state::connected) spdlog::info("online access is at {}", told.reach.address);
        if (told.reach.state == access_state::down) spdlog::warn("online access is down; the start page shows why");
        if (told.reach.state == access_state::unconfirmed)
            spdlog::warn("online access is not confirmed; test it with a phone from the start page");
    }
    remember_address(told);
    hooks_.changed(told);
}

// Links with it may have been sent out, also before the tunnel was turned off or the server restarted.
std::string access::earlier_address(const settings& chosen) {
    const std::scoped_lock reports(reporting_);
    const auto is_online = [&](const std::string& code) { return chosen.workshops.contains(code); };
    return std::ranges::any_of(published_.workshops, is_online) ? published_.url : "";
}

void access::remember_address(const access_status& now) {
    if (now.reach.state != access_state::connected) return;
    const auto address =
        now.chosen.url.empty() ? published_address{now.reach.published, now.chosen.workshops} : published_address{};
    if (std::exchange(published_, address) == address) return;
    if (const auto why = write_published(files_, address)) spdlog::warn("the public address is not stored: {}", *why);
}

void access::note_viewed() {
    if (const auto running = watch())
        running->tell([](reachability& state, reachability::time now) { state.in_use(now); });
}

void access::note_participant() {
    if (const auto running = watch()) running->tell([](reachability& state, auto) { state.participant_arrived(); });
    const std::scoped_lock guard(lock_);
    status_.is_reached = status_.reach.state == access_state::connected;
}

bool access::note_test(std::string_view code) {
    const access_status now = status();
    if (now.reach.address.empty() || code.size() != now.test_code.size() ||
        sodium_memcmp(code.data(), now.test_code.data(), code.size()) != 0)
        return false;
    if (const auto running = watch())
        running->tell([&](reachability& state, auto) { state.tested(now.reach.address); });
    const std::scoped_lock guard(lock_);
    status_.is_reached = status_.reach.state == access_state::connected;
    return true;
}

std::optional<std::string> access::answer_check(std::string_view question) const {
    const auto running = watch();
    return running ? running->answer_to(question) : std::nullopt;
}

std::shared_ptr<address_watch> access::watch() const {
    const std::scoped_lock guard(lock_);
    return watch_;
}

access_status access::status() const {
    const std::scoped_lock guard(lock_);
    return status_;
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
