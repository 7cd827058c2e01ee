#include "server/api/upload_store.hpp"

#include <algorithm>

namespace sawt::hall {

boost::system::result<std::uint64_t> upload_store::append(
    const std::string& id, std::uint64_t offset, std::string_view piece) {
    if (offset == 0) {
        erase(id);
        auto made = platform::file::scratch();
        if (!made) return made.error();
        if (uploads_.size() == uploads_max) uploads_.pop_front();
        uploads_.emplace_back(id, std::make_shared<platform::file>(std::move(*made)));
    }
    const auto found = std::ranges::find_if(uploads_, [&](const auto& one) { return one.first == id; });
    if (found == uploads_.end() || found->second->size() != offset)
        return make_error_code(boost::system::errc::invalid_seek);
    found->second->write(piece);
    if (const auto failed = found->second->finish()) return failed;
    return found->second->size();
}

std::shared_ptr<const platform::file> upload_store::find(const std::string& id) const {
    const auto found = std::ranges::find_if(uploads_, [&](const auto& one) { return one.first == id; });
    return found == uploads_.end() ? nullptr : found->second;
}

void upload_store::erase(const std::string& id) {
    uploads_.remove_if([&](const auto& one) { return one.first == id; });
}

}  // namespace sawt::hall
