#include "server/hall/image_store.hpp"

#include "server/log/stored_images.hpp"

#include <boost/asio/post.hpp>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <new>
#include <set>

namespace sawt::hall {

namespace {

constexpr std::size_t cache_overhead_bytes = 512;  // per image, so that tiny images cannot grow the cache without bound

// In a cluster, other nodes add images too, so a node lists them again after this much.
constexpr std::uint64_t node_allowance_bytes = 2'000'000;
constexpr std::size_t node_allowance_images = 100;

}  // namespace

boost::system::error_code image_store::write(const std::function<boost::system::result<void>()>& change) {
    boost::system::result<void> done = make_error_code(boost::system::errc::operation_canceled);
    writer_.run([&] { done = change(); });
    return done.error();
}

// Repeated and failed uploads use the allowance too. That only brings the next listing forward, and only a listing
// refuses an image.
boost::system::error_code image_store::reserve(
    const std::string& workshop, const std::string& hash, std::size_t bytes) {
    std::unique_lock guard(lock_);
    if (usage& left = allowances_[workshop]; left.images > 0 && left.bytes >= bytes) {
        left = {left.bytes - bytes, left.images - 1};
        return {};
    }
    guard.unlock();
    const auto stored = log::list_images(log_, workshop);
    if (!stored) return stored.error();
    usage used{0, stored->size()};
    for (const log::blob_info& one : *stored) used.bytes += one.size;
    if (std::ranges::find(*stored, hash, &log::blob_info::name) == stored->end()) {
        used = {used.bytes + bytes, used.images + 1};
        if (used.bytes > workshop_bytes_max || used.images > workshop_images_max)
            return make_error_code(boost::system::errc::file_too_large);
    }
    usage left{workshop_bytes_max - std::min(used.bytes, workshop_bytes_max),
        workshop_images_max - std::min(used.images, workshop_images_max)};
    if (log_.shared() != nullptr)
        left = {std::min(left.bytes, node_allowance_bytes), std::min(left.images, node_allowance_images)};
    guard.lock();
    allowances_[workshop] = left;
    return {};
}

void image_store::forget_allowance(const std::string& workshop) {
    const std::scoped_lock guard(lock_);
    allowances_.erase(workshop);
}

boost::system::result<std::string> image_store::put(const std::string& workshop, std::string_view bytes) {
    std::string name = log::image_hash(bytes);
    if (const auto refused = reserve(workshop, name, bytes.size())) return refused;
    // Also if it is there already: the earlier write may not have been confirmed, or its bytes may be damaged.
    if (const auto failed = write([&] { return log_.put_blob(workshop, log::image_blob_name(name), bytes); }))
        return failed;
    return name;
}

boost::system::error_code image_store::copy(const std::string& from, const std::string& to) {
    std::set<std::string> wanted;
    const auto read = log_.follow(
        to, 1, 1, [&](log::stored_entry&& first) { wanted = log::image_hashes_in(nlohmann::json::parse(first.line)); });
    if (!read) return read.error();
    if (wanted.empty()) return {};
    const auto present = log::list_images(log_, to), available = log::list_images(log_, from);
    if (!present || !available) return present ? available.error() : present.error();
    for (const log::blob_info& one : *present) wanted.erase(one.name);
    for (const log::blob_info& one : *available) {
        if (!wanted.contains(one.name)) continue;
        const auto stored = log::read_image(log_, from, one.name);
        if (!stored) return stored.error();
        const std::optional<std::string>& bytes = *stored;
        if (!bytes) continue;
        if (const auto failed = write([&] { return log_.put_blob(to, log::image_blob_name(one.name), *bytes); }))
            return failed;
        forget_allowance(to);
    }
    return {};
}

boost::system::error_code image_store::erase_all(const std::string& workshop) {
    forget_allowance(workshop);
    const auto images = log::list_images(log_, workshop);
    if (!images) return images.error();
    for (const log::blob_info& one : *images)
        if (const auto failed = write([&] { return log_.erase_blob(workshop, log::image_blob_name(one.name)); }))
            return failed;
    return {};
}

void image_store::forget(const std::string& workshop) {
    const std::scoped_lock guard(lock_);
    allowances_.erase(workshop);
    for (auto one = index_.lower_bound({workshop, ""}); one != index_.end() && one->first.first == workshop;)
        evict((one++)->second);
}

void image_store::get(const std::string& workshop, const std::string& hash, receiver done) {
    key wanted{workshop, hash};
    std::unique_lock guard(lock_);
    if (const auto found = index_.find(wanted); found != index_.end()) {
        cached_.splice(cached_.begin(), cached_, found->second);
        const image bytes = found->second->second;
        guard.unlock();
        return done(bytes);
    }
    if (waiting_count_ >= waiting_max) {
        guard.unlock();
        return done(make_error_code(boost::system::errc::resource_unavailable_try_again));
    }
    ++waiting_count_;
    std::vector<receiver>& receivers = waiting_[wanted];
    receivers.push_back(std::move(done));
    if (receivers.size() == 1) boost::asio::post(reading_, [this, wanted = std::move(wanted)] { load(wanted); });
}

boost::system::result<image_store::image> image_store::read(const key& wanted) const {
    try {
        auto stored = log::read_image(log_, wanted.first, wanted.second);
        if (!stored) return stored.error();
        std::optional<std::string> bytes = *std::move(stored);
        return bytes ? std::make_shared<const std::string>(*std::move(bytes)) : image();
    } catch (const std::bad_alloc&) {
        return make_error_code(boost::system::errc::not_enough_memory);
    }
}

// A miss is not cached: the image may be uploaded a moment later, also through another node.
void image_store::load(const key& wanted) {
    const auto found = read(wanted);
    std::unique_lock guard(lock_);
    const std::vector<receiver> receivers = std::move(waiting_.extract(wanted).mapped());
    waiting_count_ -= receivers.size();
    if (found && *found != nullptr) {
        cached_.emplace_front(wanted, *found);
        index_.emplace(wanted, cached_.begin());
        cached_bytes_ += (*found)->size() + cache_overhead_bytes;
        while (cached_bytes_ > cache_bytes_max) evict(std::prev(cached_.end()));
    }
    guard.unlock();
    for (const receiver& done : receivers) done(found);
}

void image_store::evict(cached_images::iterator one) {
    cached_bytes_ -= one->second->size() + cache_overhead_bytes;
    index_.erase(one->first);
    cached_.erase(one);
}

}  // namespace sawt::hall
