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

// Wherever an agenda has an image, it has the members `full` and `small`.
std::set<std::string> image_hashes_in(const nlohmann::json& agenda) {
    std::set<std::string> hashes;
    for (std::vector<const nlohmann::json*> left{&agenda}; !left.empty();) {
        const nlohmann::json& value = *left.back();
        left.pop_back();
        if (!value.is_structured()) continue;
        for (const char* size : {"full", "small"})
            if (const auto found = value.find(size); found != value.end() && found->is_string())
                hashes.insert(found->get<std::string>());
        for (const nlohmann::json& inner : value) left.push_back(&inner);
    }
    return hashes;
}

}  // namespace

boost::system::error_code image_store::write(const std::function<boost::system::result<void>()>& change) {
    boost::system::result<void> done = make_error_code(boost::system::errc::operation_canceled);
    writer_.run([&] { done = change(); });
    return done.error();
}

boost::system::result<std::string> image_store::put(const std::string& workshop, std::string_view bytes) {
    std::string name = log::image_hash(bytes);
    auto others = log::list_images(log_, workshop);
    if (!others) return others.error();
    if (std::ranges::find(*others, name, &log::blob_info::name) == others->end()) {
        std::uint64_t total = bytes.size();
        for (const log::blob_info& one : *others) total += one.size;
        if (total > workshop_bytes_max || others->size() >= workshop_images_max)
            return make_error_code(boost::system::errc::file_too_large);
    }
    // Also if it is there already: the earlier write may not have been confirmed, or its bytes may be damaged.
    if (const auto failed = write([&] { return log_.put_blob(workshop, log::image_blob_name(name), bytes); }))
        return failed;
    return name;
}

boost::system::error_code image_store::copy(const std::string& from, const std::string& to) {
    std::set<std::string> wanted;
    const auto read = log_.follow(
        to, 1, 1, [&](log::stored_entry&& first) { wanted = image_hashes_in(nlohmann::json::parse(first.line)); });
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
    }
    return {};
}

boost::system::error_code image_store::erase_all(const std::string& workshop) {
    const auto images = log::list_images(log_, workshop);
    if (!images) return images.error();
    for (const log::blob_info& one : *images)
        if (const auto failed = write([&] { return log_.erase_blob(workshop, log::image_blob_name(one.name)); }))
            return failed;
    const std::scoped_lock guard(lock_);
    for (auto one = index_.lower_bound({workshop, ""}); one != index_.end() && one->first.first == workshop;)
        evict((one++)->second);
    return {};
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
