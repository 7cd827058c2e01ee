// Creates the copy of a workshop, with its images and, for the same group, its cards and participant list.
#include "server/hall/hall.hpp"

#include "server/downloads/roster_store.hpp"
#include "server/log/advice.hpp"

#include <future>

namespace sawt::hall {

namespace {

// Stored as the `source` of a copy, so that a repeated request finds it, also after a restart.
std::string copy_key(const copy_request& wanted) {
    return wanted.id.empty() ? std::string{} : to_hex(sha256("copy/" + wanted.source + "/" + wanted.id));
}

// Blocks until the room has answered. False if it refused the command, or has stopped.
bool run_and_wait(room_host& host, act command) {
    constexpr std::chrono::seconds patience{10};
    const auto reply = std::make_shared<std::promise<bool>>();
    auto is_done = reply->get_future();
    host.run_command(std::move(command), language{},
        [reply](const std::string& text) { reply->set_value(text.starts_with(R"({"type":"receipt")")); });
    return is_done.wait_for(patience) == std::future_status::ready && is_done.get();
}

}  // namespace

hall::founding hall::create_copy(
    const copy_content& content, const copy_request& wanted, const core::workshop_metadata& metadata) {
    const bool is_new = find_copy(wanted) == nullptr;
    founding made = create(content.agenda, false, copy_key(wanted), metadata);
    const auto* copy = std::get_if<std::shared_ptr<room_host>>(&made);
    if (copy == nullptr) return made;
    founding finished = finish_copy(*copy, content, wanted);
    if (std::holds_alternative<problem>(finished) && is_new && log_.shared() == nullptr) delete_workshop(*copy);
    return finished;
}

hall::founding hall::finish_copy(
    const std::shared_ptr<room_host>& copy, const copy_content& content, const copy_request& wanted) {
    if (const auto why = images_.copy(wanted.source, copy->code()))
        return problem{log::sentence("the images of workshop " + wanted.source + " cannot be copied", why)};
    if (auto why = copy_cards(*copy, content, wanted.source)) return *std::move(why);
    return copy;
}

// The commands have fixed ids and the list is saved as its first edition, so doing this again changes nothing.
std::optional<problem> hall::copy_cards(room_host& copy, const copy_content& content, const std::string& source) {
    if (content.cards.empty()) return std::nullopt;
    const std::string failed = "the participant list of workshop " + source + " cannot be copied";
    const auto listed = read_roster(log_, source);
    if (!listed) return problem{log::sentence(failed, listed.error())};
    for (act& command : card_commands(content))
        if (!run_and_wait(copy, std::move(command))) return problem{failed + ": its cards were not issued"};
    const roster renumbered{0, roster_for_copy(content, listed->rows)};
    if (renumbered.rows.empty()) return std::nullopt;
    boost::system::result<std::uint64_t> saved = make_error_code(boost::system::errc::operation_canceled);
    writer_.run([&] { saved = save_roster(log_, copy.code(), renumbered); });
    return saved ? std::nullopt : std::optional(problem{log::sentence(failed, saved.error())});
}

std::shared_ptr<room_host> hall::find_copy(const copy_request& wanted) const {
    return find_by_source(copy_key(wanted));
}

}  // namespace sawt::hall
