#include "server/api/turns.hpp"

namespace sawt::hall {

bool turns::take(const std::string& workshop, work what) {
    const std::lock_guard guard(lock_);
    const auto [line, is_first] = waiting_.try_emplace(workshop);
    if (line->second.size() == most_) return false;
    if (is_first)
        begin(workshop, std::move(what));
    else
        line->second.push_back(std::move(what));
    return true;
}

void turns::begin(const std::string& workshop, work what) {
    run_(workshop, std::move(what));
    run_(workshop, [this, workshop] { go_on(workshop); });  // by itself, so that it is done after a fault too
}

void turns::go_on(const std::string& workshop) {
    const std::lock_guard guard(lock_);
    std::deque<work>& line = waiting_.at(workshop);
    if (line.empty()) {
        waiting_.erase(workshop);
        return;
    }
    begin(workshop, std::move(line.front()));
    line.pop_front();
}

}  // namespace sawt::hall
