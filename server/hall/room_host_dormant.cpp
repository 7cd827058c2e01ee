// A room whose log is replayed only when somebody first needs its state.
#include "server/hall/room_host_turn.hpp"

#include <utility>

namespace sawt::hall {

void room_host::open_dormant(std::string code, label known, std::shared_ptr<const project_lists> projects,
    std::function<void(std::shared_ptr<room_host>)> load) {
    code_ = std::move(code);
    label_ = std::move(known);
    dormant_projects_ = std::move(projects);
    load_ = std::move(load);
    is_loaded_ = false;
    dormant_ = true;
}

void room_host::list_projects(std::function<void(const project_lists&)> done) {
    if (has_stopped()) return;
    if (is_dormant()) return done(*dormant_projects_);
    if (!named().activity.has_group_work) return done({});
    query([done = std::move(done)](room_queries& room) { done(*room.projects()); });
}

void room_host::wait_for_load(std::function<void()> work) {
    if (has_stopped()) return;
    waiting_for_load_.push_back(std::move(work));
    if (load_) std::exchange(load_, nullptr)(shared_from_this());
}

void room_host::activate(std::vector<room::way_in> ways) {
    boost::asio::post(*cores_[home_], [self = shared_from_this(), ways = std::move(ways)]() mutable {
        self->is_loaded_ = true;
        self->in_room([&] {
            const core::workshop_keys keys = self->identities()->keys();
            if (keys.changed) self->room_.take_keys({keys.facilitator, keys.stage, keys.organiser});
            self->room_.take_assistant_link(keys.assistant_link);
            self->note_label();
            self->watch_log();
            self->room_.move_to(std::move(ways));
            self->speak();
        });
        for (auto& work : std::exchange(self->waiting_for_load_, {})) self->in_room(std::move(work));
    });
    dormant_.store(false, std::memory_order_release);
}

}  // namespace sawt::hall
