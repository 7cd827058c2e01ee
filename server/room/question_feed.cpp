#include "server/room/question_feed.hpp"

#include "server/core/question_frames.hpp"
#include "server/core/views.hpp"

#include <nlohmann/json.hpp>

namespace sawt::room {

bool question_feed::schedule::take(entry_number newest, std::int64_t now_ms, int interval_ms) {
    if (newest == change || (now_ms >= sent_ms && now_ms < sent_ms + interval_ms)) return false;
    change = newest;
    sent_ms = now_ms;
    return true;
}

const frame& question_feed::snapshot_for(core::role who) {
    const question_board& board = state_.questions();
    const disclosure::audience reader = core::audience_of(who);
    const std::pair version{
        is_team(reader) ? board.last_change() : board.last_public_change(), state_.stage().question};
    snapshot& kept = snapshots_[static_cast<std::size_t>(who)];
    if (kept.text == nullptr || kept.version != version)
        kept = {std::make_shared<const std::string>(core::questions_frame({state_, reader})), version};
    return kept.text;
}

std::string question_feed::welcome_members(const member& who) {
    const bool is_voter = who.as == core::role::voter;
    if (state_.questions().mode() == question_mode::off || (is_voter && !who.wants_questions)) return {};
    std::string members = R"("questions":)" + *snapshot_for(who.as);
    if (!is_voter) return members;
    const core::visible_voter own({state_, who.audience()});
    const std::string token = who.token.text();
    const nlohmann::json upvoted = own.upvoted(core::to_text(identities_.upvoter(token)));
    return members.append(R"(,"asked":)")
        .append(core::asked_view(own, core::to_text(identities_.asker(token))))
        .append(R"(,"upvoted":)")
        .append(upvoted.dump());
}

void question_feed::note_command(const act& command) {
    if (state_.questions().last_change() != state_.last() && !command.question) return;
    send_to_screens();
    screens_.change = state_.questions().last_change();
    if (command.what == deed::moderate) notify_author(*state_.questions().find(command.question.value_or(0)));
}

void question_feed::send_to_screens() {
    for (const core::role to :
        {core::role::stage, core::role::facilitator, core::role::organiser, core::role::assistant})
        out_.broadcast(to, "questions", snapshot_for(to));
}

// Phones that poll get the list with their next welcome.
void question_feed::notify_author(const question& moderated) {
    for (const auto& [id, who] : members_.all()) {
        if (!who.wants_questions || who.polls || who.on_tablet) continue;
        if (core::to_text(identities_.asker(who.token.text())) != moderated.author) continue;
        const core::visible_voter own({state_, who.audience()});
        out_.reply(id, R"({"type":"asked","asked":)" + core::asked_view(own, moderated.author) + "}");
    }
}

void question_feed::tick(std::int64_t now_ms) {
    const question_board& board = state_.questions();
    if (screens_.take(board.last_change(), now_ms, screen_interval_ms)) send_to_screens();
    if (phones_.take(board.last_public_change(), now_ms, phone_interval_ms))
        out_.broadcast_questions(snapshot_for(core::role::voter));
}

}  // namespace sawt::room
