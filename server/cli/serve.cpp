#include "server/cli/agendas.hpp"
#include "server/cli/commands.hpp"
#include "server/api/join_address.hpp"
#include "server/cli/entrances.hpp"
#include "server/cli/fault_watch.hpp"
#include "server/cli/folder_checks.hpp"
#include "server/cli/kept_keys.hpp"
#include "server/cli/kept_log.hpp"
#include "server/cli/online_port.hpp"
#include "server/cli/serve_options.hpp"
#include "server/cli/serve_output.hpp"
#include "server/core/input_limits.hpp"
#include "server/cli/terminal.hpp"

#include "server/hall/hall.hpp"
#include "server/api/porch.hpp"
#include "server/net/http_head.hpp"
#include "server/net/http_server.hpp"
#include "server/platform/process.hpp"
#include "server/platform/sleep_inhibitor.hpp"

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/signal_set.hpp>
#include <nlohmann/json.hpp>
#include <spdlog/spdlog.h>

#include <algorithm>
#include <future>
#include <iostream>
#include <optional>
#include <thread>
#include <utility>

namespace sawt::cli {

namespace {

namespace asio = boost::asio;

constexpr int goodbye_within_s = 3, end_within_s = 8;

// Each phone is a descriptor, and many systems give a program 1,024 of them until it asks for what it may have. Some
// are kept back: a log that cannot open its files because the hall is full would be the worse trouble. Returns how many
// may connect.
std::size_t take_all_descriptors() {
    constexpr std::uint64_t kept_back = 128, enough = 5'000;
    constexpr std::size_t connections_max = 200'000;  // chosen: their kernel memory alone is a gigabyte
    const auto limit = platform::raise_open_file_limit();
    if (!limit) return enough;
    const std::uint64_t left = *limit - std::min(*limit / 2, kept_back);
    if (left < enough)
        spdlog::warn(
            "at most {} clients can connect, because the open-file limit is {}; to allow more, raise the hard limit (ulimit -Hn)",
            left, *limit);
    return static_cast<std::size_t>(std::min<std::uint64_t>(left, connections_max));
}

void renew_at(asio::signal_set& hangup, net::http_server& server, const net::tls_files& tls) {
    hangup.async_wait([&](const boost::system::error_code& failed, int) {
        if (failed) return;
        if (tls.certificate.empty())
            spdlog::info("there is no certificate to reload");
        else if (const auto why = server.renew(tls))
            spdlog::error("keeping the old certificate: {}", why->text);
        else
            spdlog::info("the certificate was reloaded");
        renew_at(hangup, server, tls);
    });
}

// What goes wrong in a room ends in its room_host. Anything else ends the one connection or request that it was of.
void keep_running(asio::io_context& core) {
    for (;;) {
        try {
            core.run();
            return;
        } catch (const std::exception& fault) {
            spdlog::error("a connection was closed after an internal error ({}); the server continues", fault.what());
        }
    }
}

// A thread for each core, until this ends.
class running_cores {
public:
    explicit running_cores(const std::vector<asio::io_context*>& cores) : cores_(cores) {
        for (asio::io_context* core : cores) {
            kept_busy_.push_back(asio::make_work_guard(*core));
            workers_.emplace_back([core, name = "sawt core " + std::to_string(workers_.size())] {
                platform::name_this_thread(name);
                keep_running(*core);
            });
        }
    }

    ~running_cores() {
        kept_busy_.clear();
        for (asio::io_context* core : cores_) core->stop();
        for (std::thread& worker : workers_) worker.join();
        // What the cores had not come to is done here: an answer by HTTP may be among it, and nothing may be left that
        // holds on to another core.
        for (std::size_t done = 1, rounds = 0; done > 0 && rounds < 100; ++rounds) {
            done = 0;
            for (asio::io_context* core : cores_) {
                core->restart();
                done += core->poll();
            }
        }
    }

private:
    const std::vector<asio::io_context*>& cores_;
    std::vector<asio::executor_work_guard<asio::io_context::executor_type>> kept_busy_;
    std::vector<std::thread> workers_;
};

// Warns of each risky database setting once, and again if it comes back. `known` holds those already reported.
void warn_of_risks(log::event_log& kept, std::vector<std::string>& known) {
    if (kept.shared() == nullptr) return;
    std::vector<std::string> risks = kept.shared()->condition().risks;
    for (const std::string& risk : risks)
        if (std::ranges::find(known, risk) == known.end()) spdlog::warn("{}", risk);
    known = std::move(risks);
}

}  // namespace

int serve(const serve_options& with, const desktop_hooks* desktop) {
    desktop::app* const app = desktop == nullptr ? nullptr : &desktop->app;
    if (!sound_options(with)) return 2;
    const auto wifi_password = wifi_password_of(with);
    const auto* password = std::get_if<std::string>(&wifi_password);
    if (password == nullptr) return fail(2, std::get<text_problem>(wifi_password).text);
    const bool is_service = with.no_keys || platform::prints_into_journal();
    if (is_service) platform::ignore_reload_signal();  // until it serves
    platform::ignore_write_signals();
    if (const auto share = check_network_folder(with)) {
        if (share->is_refused) return fail(2, share->text);
        spdlog::warn("{}", share->text);
    }
    std::optional<platform::sleep_inhibitor> awake;
    if (app != nullptr || (!is_service && serves_a_room(with))) awake.emplace("Serving a workshop");
    if (app != nullptr) app->keeps_awake = awake->problem().empty();
    net::http_limits limits;
    limits.takes_binary = true;
    limits.message_bytes_max = core::message_bytes_max + auth::box_overhead_max;
    for (const std::string& range : with.trusted_proxies)
        limits.trusted_proxies.push_back(net::read_address_range(range).value());
    limits.connections_max = take_all_descriptors();
    if (with.log == "memory")
        spdlog::warn("--log memory saves nothing: all workshops and votes are lost when the server stops");
    if (std::error_code unknown; with.new_log_key && std::filesystem::is_directory(with.data, unknown))
        if (const auto made = log_key_of(with.data); const auto* why = std::get_if<key_problem>(&made))
            return fail(1, why->text);
    auto opened = open_log(with, log::access::write);
    if (const auto* why = std::get_if<log::open_problem>(&opened)) return fail(2, why->text);
    log::event_log& kept = *std::get<std::unique_ptr<log::event_log>>(opened);
    const auto admin_key = admin_key_of(with.data);
    if (const auto* why = std::get_if<key_problem>(&admin_key)) return fail(1, why->text);
    const auto log_key = log_key_of(with.data);
    if (const auto* why = std::get_if<key_problem>(&log_key)) return fail(1, why->text);
    if (const auto warning = check_key_permissions(with.data)) spdlog::warn("{}", *warning);
    std::vector<std::string> risks;
    warn_of_risks(kept, risks);

    const unsigned threads = with.threads != 0 ? with.threads : std::max(1u, std::thread::hardware_concurrency());
    std::vector<std::unique_ptr<asio::io_context>> contexts;
    std::vector<asio::io_context*> cores;
    for (unsigned i = 0; i < threads; ++i) {
        contexts.push_back(std::make_unique<asio::io_context>(1));
        cores.push_back(contexts.back().get());
    }

    hall::porch site(cores);
    net::http_server server(cores, site, limits, net::read_origin(with.public_url).value_or(""));
    online_port online(with, cores, site, limits, app == nullptr ? "" : app->tunnel_file);
    const net::tls_files tls{with.tls_certificate, with.tls_key};
    auto listening = server.listen(with.listen, with.tls_certificate.empty() ? nullptr : &tls);
    if (desktop != nullptr)
        for (const std::string& other : desktop->other_addresses)
            if (!std::holds_alternative<std::string>(listening)) listening = server.listen(other);
    if (const auto* why = std::get_if<net::http_server::listen_problem>(&listening)) return fail(2, why->text);
    if (!with.redirect_listen.empty()) {
        const auto second = server.listen(with.redirect_listen);
        if (const auto* why = std::get_if<net::http_server::listen_problem>(&second))
            return fail(2, "--redirect-listen: " + why->text);
    }
    const std::string where = std::get<std::string>(listening);
    entrances ways(with, where, *cores.front());
    const std::string base = ways.now().front().url;

    // A log in memory would not outlast a new beginning.
    std::optional<fault_watch> watching;
    if (with.log != "memory") watching.emplace(with.data, where, *password);
    for (const std::string& code : with.retry) try_again(with.data, code);

    const desktop::backups folder_backups(with.data, with.data);
    const desktop::backups* backups = app != nullptr ? &app->saved : &folder_backups;
    if (with.log != "sqlite") backups = nullptr;

    hall::hall rooms(cores, kept,
        {ways.now(), {with.wifi_name, *password}, std::get<key_seed>(log_key),
            {with.messages_in_10_s, with.phone_tallies}, left_out_in(with.data),
            with.log == "memory" ? "" : with.data});
    hall::join_address address(rooms, server, ways.listens_on_loopback());
    const bool can_set_address = ways.is_local() && kept.shared() == nullptr;  // other nodes would not hear of it
    std::promise<void> stop_asked;
    asio::signal_set signals(*cores.front()), hangup(*cores.front());

    // A node tells its balancer that it starts. On a laptop whoever comes early waits a moment, and is served then.
    std::optional<running_cores> running;
    if (kept.shared() != nullptr) running.emplace(cores);
    const auto stop = [&](int status) {
        // Whatever the log does. All that was acknowledged is kept already, and nothing else is promised.
        if (app == nullptr || app->wanted != desktop::request::restore)
            platform::exit_after(
                end_within_s, status, "sawt: timed out waiting for the log; all confirmed votes are saved\n");
        site.close();
        server.stop_accepting();
        online.stop();
        rooms.stop(goodbye_within_s);
        return status;
    };
    if (const auto replayed = rooms.replay_all(); const auto* why = std::get_if<hall::problem>(&replayed))
        return running ? stop(fail(1, why->text)) : fail(1, why->text);
    if (const int status = found_all(rooms, with); status != 0) return running ? stop(status) : status;
    const auto sample = with.sample ? hall::add_sample_workshops(rooms) : hall::sample_workshops{};
    if (const auto* why = std::get_if<hall::problem>(&sample))
        return running ? stop(fail(1, why->text)) : fail(1, why->text);
    site.open(rooms,
        std::make_unique<hall::api>(rooms, std::get<std::string>(admin_key), server, app,
            with.public_url.empty() ? &online.access() : nullptr, can_set_address ? &address : nullptr, backups));
    if (with.public_url.empty()) online.start(rooms);

    signals.add(SIGTERM);
    signals.add(SIGINT);
    signals.async_wait([&](const boost::system::error_code& failed, int) {
        if (!failed) stop_asked.set_value();
    });
    // Else the program ends with its terminal, as any other does.
    if (is_service || !tls.certificate.empty()) {
        hangup.add(platform::reload_signal());
        renew_at(hangup, server, tls);
    }

    ways.follow([&, told = base]() mutable {
        if (const std::string best = ways.now().front().url; std::exchange(told, best) != best)
            spdlog::warn("the address for phones is now {}; {}", best, ways.advice());
        rooms.move_to(ways.now());
    });

    if (awake && !awake->problem().empty())
        spdlog::warn(
            "cannot keep this computer awake ({}); turn off automatic sleep, because voting stops while it sleeps",
            awake->problem());
    if (desktop == nullptr && with.log == "sqlite") std::cout << "Data: " << one_line(with.data) << "\n";
    nlohmann::json ready{{"listen", where}, {"url", base}};
    if (desktop != nullptr) {
        desktop->on_ready(ways.local_url());
        if (!platform::is_terminal(platform::stream::output)) print_ready_line(ready);
    } else if (!with.print_keys && (is_service || !platform::is_terminal(platform::stream::output))) {
        if (ways.is_local()) std::cout << ways.advice() << "\n";
        print_how_to_get_links(with, ways.local_url().empty() ? base : ways.local_url());
        print_ready_line(ready);
    } else {
        print_links({base, ways.local_url(), ways.advice(), std::get<std::string>(admin_key), rooms.all(),
                        std::get<hall::sample_workshops>(sample)},
            std::move(ready));
    }
    if (!running) running.emplace(cores);

    for (auto asked = stop_asked.get_future(); asked.wait_for(std::chrono::seconds(1)) != std::future_status::ready;) {
        if (app != nullptr && app->wanted != desktop::request::none) break;
        if (watching) watching->look();
        warn_of_risks(kept, risks);
        if (const auto why = rooms.tell_trouble()) return stop(fail(3, why->text));
    }
    spdlog::info("stopping: finishing pending writes");
    return stop(0);
}

}  // namespace sawt::cli
