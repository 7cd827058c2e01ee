#include "server/room/board_feed.hpp"

#include "server/core/board_frame.hpp"

#include <algorithm>
#include <utility>

namespace sawt::room {

std::set<core::round_id> paced_rounds::take_due(std::int64_t now_ms) {
    if (waiting_.empty() || (now_ms >= taken_ms_ && now_ms < taken_ms_ + interval_ms_)) return {};
    taken_ms_ = now_ms;
    return std::exchange(waiting_, {});
}

void board_feed::subscribe(member_id id, const member& who, const core::board_subscription& wanted) {
    if (who.as != core::role::facilitator && who.as != core::role::assistant) return;
    for (auto& [round, board] : boards_) board.readers.erase(id);
    if (!wanted.item.empty()) boards_[{wanted.item, wanted.round}].readers[id] = false;
}

void board_feed::tick(std::int64_t now_ms) {
    for (auto& [id, board] : boards_) {
        std::erase_if(board.readers, [&](const auto& reader) { return members_.find(reader.first) == nullptr; });
        // Listing an idea takes about a microsecond, so a larger board is listed less often.
        const std::size_t ideas = board.sent.ideas.size() + board.sent.untold;
        const auto interval_ms = static_cast<std::int64_t>(std::clamp<std::size_t>(ideas / 2, 200, 3000));
        if (now_ms < board.sent_ms || now_ms >= board.sent_ms + interval_ms) update(id, board, now_ms);
    }
    std::erase_if(boards_, [](const auto& one) { return one.second.readers.empty(); });
}

void board_feed::update(const core::round_id& id, open_board& board, std::int64_t now_ms) {
    const item_state* it = state_.find(id.first);
    const vote_round* round = it == nullptr ? nullptr : it->round(id.second);
    if (round == nullptr || (round->is_unread() && pool_.shows_only_turnout(*it, *round, false))) return;
    std::vector<member_id> current, fresh;
    for (auto& [reader, has_board] : board.readers) {
        const bool may_see = disclosure::sees_board(members_.find(reader)->audience(), *it, *round);
        if (may_see) (has_board ? current : fresh).push_back(reader);
        has_board = may_see;
    }
    if (fresh.empty() && (current.empty() || board.entry == state_.last())) return;
    disclosure::idea_board now = disclosure::idea_board_of(it->plan, *round, pool_.open_box(it));
    const auto send = [&](const std::vector<member_id>& readers, const disclosure::idea_board* before) {
        if (readers.empty()) return;
        const std::string text = core::board_frame(id.first, id.second, state_.last(), now, before);
        for (const member_id reader : readers) out_.reply(reader, text);
    };
    send(fresh, nullptr);
    if (last_command_ > board.entry || now.ideas != board.sent.ideas || now.untold != board.sent.untold)
        send(current, &board.sent);
    board.sent = std::move(now);
    board.entry = state_.last();
    board.sent_ms = now_ms;
}

}  // namespace sawt::room
