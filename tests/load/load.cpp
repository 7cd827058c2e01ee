// sawt-load: many phones for a server on this machine. This file takes them through their steps and looks at the server
// between them.
#include "tests/load/address.hpp"
#include "tests/load/desk.hpp"
#include "tests/load/results.hpp"
#include "tests/load/talk.hpp"

#include <sodium.h>

#include <algorithm>
#include <exception>
#include <iostream>
#include <random>
#include <thread>

#include <nlohmann/json.hpp>

using namespace sawt::load;

namespace {

constexpr double longest_finish_s = 20;                // for what is under way
constexpr auto rest = std::chrono::milliseconds(300);  // in which a server tidies up before its memory is looked at

std::string run_name() {
    std::random_device random;
    std::string name;
    for (int i = 0; i < 6; ++i) name += "0123456789abcdef"[random() % 16];
    return name;
}

bool wait_until_through(const course& of, int threads, double most_s) {
    const std::int64_t end = now_us() + static_cast<std::int64_t>(most_s * 1e6);
    while (of.threads_through() < threads) {
        if (now_us() > end) return false;
        std::this_thread::sleep_for(std::chrono::milliseconds(1));
    }
    return true;
}

course_times take_through(course& all, const options& asked) {
    const double longest_step_s = std::max(60.0, asked.phones / 400.0);  // for all phones to come, or to come back
    course_times times;
    const auto next = [&](step what, double most_s) {
        all.begin(what);
        return wait_until_through(all, asked.threads, most_s);
    };
    times.all_came = wait_until_through(all, asked.threads, longest_step_s);
    std::this_thread::sleep_for(rest);
    times.connected = usage_of(asked.server_pids);
    times.greet_us = now_us();
    times.all_came = next(step::greet, longest_step_s) && times.all_came;
    std::this_thread::sleep_for(rest);

    next(step::ready, longest_step_s);
    times.greeted = usage_of(asked.server_pids);
    const double own_cpu_s_before = own_cpu_s();
    times.measure_us = now_us();
    all.begin(step::measure);
    std::this_thread::sleep_for(std::chrono::duration<double>(asked.seconds));
    wait_until_through(all, asked.threads, asked.once_within_s + longest_finish_s);
    next(step::settle, longest_finish_s);
    times.all_arrived = next(step::finish, longest_finish_s);
    times.finished_us = now_us();
    times.after = usage_of(asked.server_pids);
    times.own_cpu_s = own_cpu_s() - own_cpu_s_before;

    if (asked.cut) {
        times.cut_us = now_us();
        times.all_came_back = next(step::cut, longest_step_s);
        times.cut_done_us = now_us();
    }
    next(step::leave, 0);
    return times;
}

int run(options asked) {
    find_server(asked);
    talk{asked.server};  // says now, and not after a minute, that nobody answers
    if (sodium_init() < 0) throw std::runtime_error("libsodium cannot start");
    if (asked.dialect == "sawt") open_vote(asked);
    const auto speaks = dialect_named(asked.dialect, asked);
    if (!speaks) throw std::runtime_error("there is no dialect " + asked.dialect + ": " + dialect_names());

    course all;
    first_arrivals firsts;
    const std::string name = run_name();
    std::vector<std::unique_ptr<crowd>> crowds;
    const auto threads = static_cast<std::uint32_t>(asked.threads), phones = static_cast<std::uint32_t>(asked.phones);
    for (std::uint32_t i = 0; i < threads; ++i) {
        const std::uint32_t first = phones * i / threads, end = phones * (i + 1) / threads;
        crowds.push_back(std::make_unique<crowd>(
            asked, *speaks, crowd::share{i, first, end - first, i == 0 && speaks->has_publisher()}, name, all, firsts));
    }
    const server_usage before = usage_of(asked.server_pids);
    const std::int64_t began_us = now_us();
    std::vector<std::thread> running;
    for (const auto& each : crowds) running.emplace_back([&each] { each->run(); });
    course_times times = take_through(all, asked);
    for (std::thread& each : running) each.join();
    times.connect_us = began_us;
    times.before = before;
    std::optional<log_findings> log;
    if (asked.check_log && asked.dialect == "sawt") log = hold_against_log(asked, crowds);
    std::cout << results(asked, *speaks, times, crowds, firsts, log).dump(1) << "\n";
    return times.all_came && times.all_arrived && (!asked.cut || times.all_came_back) ? 0 : 1;
}

}  // namespace

int main(int argc, char** argv) {
    try {
        return run(read_options(argc, argv));
    } catch (const std::exception& problem) {
        std::cerr << "sawt-load: " << problem.what() << "\n";
        return 2;
    }
}
