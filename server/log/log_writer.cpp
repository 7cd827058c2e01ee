#include "server/log/log_writer.hpp"

#include "server/platform/process.hpp"

#include <atomic>
#include <cassert>
#include <condition_variable>
#include <future>
#include <iterator>
#include <mutex>
#include <new>
#include <thread>
#include <utility>

namespace sawt::log {

namespace {

namespace errc = boost::system::errc;
using boost::system::error_code;
using append_result = boost::system::result<std::vector<placed>>;

// Chosen: SQLite gains nothing more beyond a thousand rows a transaction, and 4096 are on disk within 30 ms, so nobody
// waits long behind them.
constexpr std::size_t proposals_max = 4096;

using std::chrono::steady_clock;

// Another node's ballot is then in the tallies within a tick. A primary that was replaced has no news, and only a
// commit tells it from a quiet one: so now and then a look is confirmed though it found nothing.
constexpr std::chrono::milliseconds look_every{50}, confirm_every{400}, look_again{250};

// By then the phone has been told that nothing is saved, and may have voted anew at another node.
constexpr std::chrono::seconds stale_after{2};

struct waiting {
    std::vector<proposal> batch;
    log_writer::answer done;
    steady_clock::time_point since = steady_clock::now();
};

// Errors that are the fault of one submit, not of the disk: the others of its transaction must not suffer from it.
bool own_fault(const error_code& why) {
    return why == errc::no_such_file_or_directory || why == errc::invalid_argument ||
        why == errc::illegal_byte_sequence;
}

}  // namespace

struct log_writer::inside {
    inside(event_log& log, observer watches) : into(log), watching(std::move(watches)), thread([this] { run(); }) {}

    void run();
    void send(std::function<void(bool)> errand);
    void look_if_due();
    void write(std::span<waiting> group);
    append_result append(std::span<const proposal> batch);

    event_log& into;
    const observer watching;
    std::mutex mutex;
    std::condition_variable woken;
    std::vector<waiting> queue;
    std::vector<std::function<void(bool)>> errands;  // told whether the log can still be written
    std::vector<std::function<void(bool)>> lookers;
    std::optional<steady_clock::time_point> next_look;  // nothing until keep_looking()
    bool is_lost = false;                               // the last look failed, and the next is not hurried
    std::atomic<steady_clock::time_point> confirmed = steady_clock::now();
    bool stopping = false;
    std::mutex joining;  // so that two who stop at once both return after the end; never held together with `mutex`
    std::thread thread;  // last: it uses all above
};

log_writer::log_writer(event_log& into, observer watching)
    : inside_(std::make_unique<inside>(into, std::move(watching))) {}

log_writer::~log_writer() { stop(); }

void log_writer::submit(std::vector<proposal> batch, answer done) {
    {
        const std::scoped_lock lock(inside_->mutex);
        if (!inside_->stopping) {
            inside_->queue.push_back({std::move(batch), std::move(done)});
            if (inside_->queue.size() > 1) return;  // the thread was woken for the first and has not taken it yet
            inside_->woken.notify_one();
            return;
        }
    }
    done(errc::make_error_code(errc::operation_canceled));
}

void log_writer::change_secrets(std::string workshop, std::function<std::string(const std::string&)> change,
    std::function<void(boost::system::result<void>)> done) {
    inside_->send([this, workshop = std::move(workshop), change = std::move(change), done = std::move(done)](bool may) {
        if (!may) return done(errc::make_error_code(errc::operation_canceled));
        done(inside_->into.change_secrets(workshop, change));
    });
}

bool log_writer::run(const std::function<void()>& work) {
    const auto task = std::make_shared<std::packaged_task<bool(bool)>>([&work](bool may) {
        if (may) work();
        return may;
    });
    auto done = task->get_future();
    inside_->send([task](bool may) { (*task)(may); });
    return done.get();
}

void log_writer::inside::send(std::function<void(bool)> errand) {
    {
        const std::scoped_lock lock(mutex);
        if (!stopping) {
            errands.push_back(std::move(errand));
            woken.notify_one();
            return;
        }
    }
    errand(false);
}

void log_writer::keep_looking() {
    const std::scoped_lock lock(inside_->mutex);
    inside_->next_look = steady_clock::now();
    inside_->woken.notify_one();
}

void log_writer::look(std::function<void(bool)> done) {
    {
        const std::scoped_lock lock(inside_->mutex);
        if (!inside_->stopping) {
            inside_->lookers.push_back(std::move(done));
            inside_->woken.notify_one();
            return;
        }
    }
    done(false);
}

std::chrono::milliseconds log_writer::unconfirmed_for() const {
    const steady_clock::time_point since = inside_->confirmed;
    return std::chrono::floor<std::chrono::milliseconds>(steady_clock::now() - since);
}

void log_writer::inside::look_if_due() {
    std::unique_lock lock(mutex);
    const auto began = steady_clock::now();
    if (stopping || !next_look || (began < *next_look && (lookers.empty() || is_lost))) return;
    const auto waiting_for_it = std::exchange(lookers, {});
    lock.unlock();
    const bool confirms = !waiting_for_it.empty() || began - confirmed.load() >= confirm_every;
    const bool failed = into.shared()->look(confirms).failed();
    if (confirms && !failed) confirmed = began;
    for (const auto& done : waiting_for_it) done(!failed);
    lock.lock();
    is_lost = failed;
    next_look = failed ? steady_clock::now() + look_again : began + look_every;
}

void log_writer::stop() {
    assert(std::this_thread::get_id() != inside_->thread.get_id() && "an answer may not stop the thread it runs on");
    {
        const std::scoped_lock lock(inside_->mutex);
        inside_->stopping = true;
        inside_->woken.notify_one();
    }
    const std::scoped_lock lock(inside_->joining);
    if (inside_->thread.joinable()) inside_->thread.join();
}

void log_writer::inside::run() {
    platform::name_this_thread("sawt log");
    std::vector<waiting> taken;
    for (;;) {
        std::vector<std::function<void(bool)>> first;
        {
            std::unique_lock lock(mutex);
            const auto has_work = [this] { return stopping || !queue.empty() || !errands.empty(); };
            if (next_look)
                woken.wait_until(lock, *next_look, [&] { return has_work() || (!lookers.empty() && !is_lost); });
            else
                woken.wait(lock, [&] { return has_work() || next_look; });
            if (stopping && queue.empty() && errands.empty()) break;
            taken.swap(queue);
            first.swap(errands);
        }
        for (const auto& errand : first) errand(true);
        std::span<waiting> left(taken);
        while (!left.empty()) {
            if (into.shared() != nullptr && steady_clock::now() - left.front().since > stale_after) {
                left.front().done(errc::make_error_code(errc::timed_out));
                left = left.subspan(1);
                continue;
            }
            std::size_t submits = 0;
            std::size_t proposals = 0;
            while (submits < left.size() && (submits == 0 || proposals + left[submits].batch.size() <= proposals_max))
                proposals += left[submits++].batch.size();
            write(left.first(submits));
            left = left.subspan(submits);
        }
        taken.clear();
        look_if_due();
    }
    for (const auto& done : std::exchange(lookers, {})) done(false);
}

void log_writer::inside::write(std::span<waiting> group) {
    if (group.size() == 1) return group.front().done(append(group.front().batch));

    std::vector<proposal> all;
    std::vector<std::size_t> sizes;
    for (auto& one : group) {
        sizes.push_back(one.batch.size());
        std::move(one.batch.begin(), one.batch.end(), std::back_inserter(all));
    }
    auto placed_all = append(all);
    const bool singly = placed_all.has_error() && own_fault(placed_all.error());

    std::size_t from = 0;
    for (std::size_t i = 0; i < group.size(); from += sizes[i++]) {
        if (singly) {
            group[i].done(append(std::span(all).subspan(from, sizes[i])));
        } else if (placed_all.has_error()) {
            group[i].done(placed_all.error());
        } else {
            const auto first = std::make_move_iterator(placed_all->begin() + static_cast<std::ptrdiff_t>(from));
            group[i].done(std::vector<placed>(first, first + static_cast<std::ptrdiff_t>(sizes[i])));
        }
    }
}

append_result log_writer::inside::append(std::span<const proposal> batch) {
    try {
        const auto began = std::chrono::steady_clock::now();
        auto places = into.append(batch);
        if (watching && places) watching(batch.size(), std::chrono::steady_clock::now() - began);
        return places;
    } catch (const std::bad_alloc&) {
        return errc::make_error_code(errc::not_enough_memory);
    } catch (const std::exception&) {  // a log says what is wrong by its result: this one is out of order
        return errc::make_error_code(errc::state_not_recoverable);
    }
}

}  // namespace sawt::log
