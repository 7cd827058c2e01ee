// What the people who sort a round's ideas may know of it. It has no author, group, weight, time or order of arrival.
// Pure.
#pragma once

#include "server/disclosure/audience.hpp"

#include <sawt/workshop.hpp>

#include <string>
#include <vector>

namespace sawt::disclosure {

struct board_idea {
    std::string term{}, text{};
    std::uint64_t count = 0;       // how often it was written,
    std::uint64_t flip_chart = 0;  // and how many of those were on paper
    std::vector<std::string> categories{};
    std::string topic{};  // "" while it is unsorted

    friend bool operator==(const board_idea&, const board_idea&) = default;
};

struct board_topic {
    std::string id{}, title{}, category{};
    std::string first{};  // the term of its first idea; "" if all were withdrawn or hidden

    friend bool operator==(const board_topic&, const board_topic&) = default;
};

struct idea_board {
    std::vector<board_idea> ideas{};  // in the order of their terms, without hidden ones
    std::vector<board_topic> topics{};
    std::size_t untold = 0;  // the ideas that a board has no room for
};

bool sees_board(audience who, const item_state& it, const vote_round& round);

// Only for a round that the reader sees the board of. `released` is as in core::decide.
idea_board idea_board_of(const item& vote, const vote_round& round, const ballot_box* released);

// Refuses to move an idea that nobody wrote in an open sealed round, where the state machine cannot tell.
std::optional<refusal> check_unread_ideas(const workshop& state, const act& command, const ballot_box* released);

// Refuses an assistant's command on a board that is closed to it, and a step that would mix two categories or change
// what an opened vote is about.
std::optional<refusal> check_board_access(const workshop& state, const act& command, const ballot_box* released);

// For `cover`, `uncover` and `hide_request`. Only the facilitator may change the wording of a vote that has opened.
std::optional<refusal> check_hiding(const workshop& state, const act& command);

}  // namespace sawt::disclosure
