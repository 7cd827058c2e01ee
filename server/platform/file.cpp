// The parts of `file` that are the same on every system.
#include "server/platform/file.hpp"

#include <utility>

namespace sawt::platform {

file::file(file&& other) noexcept
    : descriptor_(std::exchange(other.descriptor_, -1)),
      size_(other.size_),
      gathered_(std::move(other.gathered_)),
      failed_(other.failed_) {}

void file::write(std::string_view text) {
    constexpr std::size_t gathered_bytes = std::size_t{256} * 1024;
    gathered_.append(text);
    // NOLINTNEXTLINE(bugprone-unused-return-value): the last finish() reports the first error
    if (gathered_.size() >= gathered_bytes) finish();
}

}  // namespace sawt::platform
