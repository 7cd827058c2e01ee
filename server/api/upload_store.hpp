// Files that arrive in pieces, each in a scratch file under an id that its sender chose. One thread.
#pragma once

#include "server/platform/file.hpp"

#include <list>
#include <memory>

namespace sawt::hall {

class upload_store {
public:
    static constexpr std::size_t uploads_max = 4;  // a further one replaces the oldest

    // Offset 0 starts the upload. Returns its size so far; errc::invalid_seek unless the piece is the next one.
    boost::system::result<std::uint64_t> append(const std::string& id, std::uint64_t offset, std::string_view piece);

    // Null if there is none.
    std::shared_ptr<const platform::file> find(const std::string& id) const;
    void erase(const std::string& id);

private:
    std::list<std::pair<std::string, std::shared_ptr<platform::file>>> uploads_;  // oldest first
};

}  // namespace sawt::hall
