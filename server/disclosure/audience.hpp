// The readers that the disclosure policy distinguishes.
#pragma once

#include <cstdint>

namespace sawt::disclosure {

enum class audience : std::uint8_t {
    everyone,  // the public: anyone who has the join code and has not joined
    voter,     // on their own device
    tablet,    // whoever holds the shared tablet or its key
    projector,
    facilitator,
    organiser,
    watcher,    // has a watch link or a viewer's access link: knows what the public does, as the projector draws it
    assistant,  // knows what the public does, and what sorting ideas and moderating questions need
};

constexpr bool is_staff(audience who) { return who == audience::facilitator || who == audience::organiser; }
constexpr bool is_participant(audience who) { return who == audience::voter || who == audience::tablet; }

// The staff and their assistants.
constexpr bool is_team(audience who) { return is_staff(who) || who == audience::assistant; }

// The projector and the staff, who get what is needed to present a workshop.
constexpr bool is_presenter(audience who) { return who == audience::projector || is_staff(who); }

// Those whose page draws the projector's view.
constexpr bool is_screen(audience who) { return who == audience::projector || who == audience::watcher; }

}  // namespace sawt::disclosure
