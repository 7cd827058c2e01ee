#include "server/downloads/progress.hpp"

namespace sawt::hall {

void progress_meter::begin_pass(std::uint64_t entries, int until) {
    entries_ = entries;
    done_ = 0;
    from_ = percent_;
    until_ = until;
}

void progress_meter::step() {
    if (done_ == entries_ || until_ <= from_) return;
    advance(from_ + static_cast<int>(++done_ * static_cast<std::uint64_t>(until_ - from_) / entries_));
}

void progress_meter::advance(int percent) {
    if (percent <= percent_) return;
    percent_ = percent;
    if (report_) report_(percent);
}

std::shared_ptr<progress_board::percent> progress_board::add(const std::string& id) {
    auto added = std::make_shared<percent>(0);
    const std::scoped_lock held(lock_);
    std::erase_if(exports_, [](const auto& one) { return one.second.expired(); });
    exports_[id] = added;
    return added;
}

std::optional<int> progress_board::find(const std::string& id) const {
    const std::scoped_lock held(lock_);
    const auto found = exports_.find(id);
    const auto running = found == exports_.end() ? nullptr : found->second.lock();
    return running == nullptr ? std::nullopt : std::optional(running->load());
}

}  // namespace sawt::hall
