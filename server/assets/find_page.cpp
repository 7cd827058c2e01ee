// Finds a packed file by name, and decompresses it the first time it is needed.
#include "server/assets/packed_pages.hpp"

#define ZLIB_CONST
#include <zlib.h>

#include <algorithm>
#include <array>
#include <map>
#include <mutex>
#include <stdexcept>
#include <string>
#include <utility>

namespace sawt::net {

namespace {

std::string gunzip(std::string_view gzip) {
    constexpr int window_with_gzip_header = MAX_WBITS + 16;
    z_stream stream{};
    stream.next_in = reinterpret_cast<const Bytef*>(gzip.data());
    stream.avail_in = static_cast<uInt>(gzip.size());
    std::string plain;
    std::array<char, 16384> buffer{};
    int status = inflateInit2(&stream, window_with_gzip_header);
    while (status == Z_OK) {
        stream.next_out = reinterpret_cast<Bytef*>(buffer.data());
        stream.avail_out = static_cast<uInt>(buffer.size());
        status = inflate(&stream, Z_NO_FLUSH);
        plain.append(buffer.data(), buffer.size() - stream.avail_out);
    }
    inflateEnd(&stream);
    if (status != Z_STREAM_END) throw std::runtime_error("cannot decompress a page that is built into the program");
    plain.shrink_to_fit();
    return plain;
}

const page* decompressed(const page& packed) {
    static std::mutex mutex;
    static std::map<std::string_view, std::pair<page, std::string>> cache;
    const std::scoped_lock lock(mutex);
    auto& [complete, plain] = cache[packed.name];
    if (plain.empty()) {
        plain = gunzip(packed.gzip);
        complete = packed;
        complete.plain = plain;
    }
    return &complete;
}

}  // namespace

const page* find_page(std::string_view name) {
    const std::span<const page> pages = packed_pages();
    const auto found = std::ranges::find(pages, name, &page::name);
    if (found == pages.end()) return nullptr;
    return found->plain.empty() && !found->gzip.empty() ? decompressed(*found) : &*found;
}

}  // namespace sawt::net
