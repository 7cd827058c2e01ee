// The images of all workshops: stores them within each workshop's quota, and serves them from a bounded cache.
// Thread-safe. Writes go to the log's thread one image at a time, so ballots are saved in between.
#pragma once

#include "server/log/log_writer.hpp"
#include "server/log/stored_images.hpp"

#include <boost/asio/thread_pool.hpp>

#include <list>
#include <map>
#include <mutex>

namespace sawt::hall {

class image_store {
public:
    static constexpr std::uint64_t workshop_bytes_max = log::workshop_image_bytes_max;
    static constexpr std::size_t workshop_images_max = log::workshop_images_max;
    static constexpr std::size_t cache_bytes_max = 32'000'000;  // several decks of 30 pages
    static constexpr std::size_t waiting_max = 16'384;          // requests, while the database is slow

    using image = std::shared_ptr<const std::string>;
    using receiver = std::function<void(boost::system::result<image>)>;

    image_store(log::event_log& log, log::log_writer& writer) : log_(log), writer_(writer) {}

    // Returns the hash once the image is durable; errc::file_too_large if the workshop has no room for it. Blocks. Each
    // node checks the quota by itself, so uploads through several nodes can exceed it by 2 MB or 100 images per node.
    boost::system::result<std::string> put(const std::string& workshop, std::string_view bytes);

    // Does not block. Calls `done` once, here or on another thread, with null if there is no such image.
    void get(const std::string& workshop, const std::string& hash, receiver done);

    // Copies the images that the first agenda of workshop `to` refers to, and that it lacks and `from` has. Blocks.
    boost::system::error_code copy(const std::string& from, const std::string& to);

    // Before a workshop is deleted: overwriting all its images in one transaction would hold up other rooms. Blocks.
    boost::system::error_code erase_all(const std::string& workshop);

    // Drops what is cached of a workshop that was deleted or imported.
    void forget(const std::string& workshop);

    // Waits for the reads that have begun.
    void stop() { reading_.join(); }

private:
    using key = std::pair<std::string, std::string>;  // workshop and hash
    using cached_images = std::list<std::pair<key, image>>;

    struct usage {
        std::uint64_t bytes = 0;
        std::size_t images = 0;
    };

    boost::system::error_code reserve(const std::string& workshop, const std::string& hash, std::size_t bytes);
    void forget_allowance(const std::string& workshop);
    boost::system::error_code write(const std::function<boost::system::result<void>()>& change);
    boost::system::result<image> read(const key& wanted) const;
    void load(const key& wanted);
    void evict(cached_images::iterator one);

    log::event_log& log_;
    log::log_writer& writer_;

    std::mutex lock_;       // guards the next six
    cached_images cached_;  // most recently used first
    std::map<key, cached_images::iterator> index_;
    std::size_t cached_bytes_ = 0;
    std::map<key, std::vector<receiver>> waiting_;  // all requests for an image share one read
    std::size_t waiting_count_ = 0;
    std::map<std::string, usage> allowances_;  // what each workshop may add before its images are listed again

    boost::asio::thread_pool reading_{1};  // last: its work uses all of the above
};

}  // namespace sawt::hall
