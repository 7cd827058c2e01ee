// The table of commands, whose rows are in deeds.cpp. Constant; safe on any thread.
#pragma once

#include <sawt/entry.hpp>

#include <cstdint>
#include <string_view>

namespace sawt {

// What the member `item` must name.
enum class command_target : std::uint8_t { none, optional_item, item, vote };

namespace command_flag {

// Without `round`, the current round is written into the log entry.
inline constexpr unsigned pins_round = 1U << 0;
// It can change the result of any round that it names, so that round's tally is sent again.
inline constexpr unsigned resends_tally = 1U << 1;
// It changes no result, so verification does not count it as activity in a vote.
inline constexpr unsigned keeps_results = 1U << 2;
// It is preparation that the server must not overwrite with an edited agenda file.
inline constexpr unsigned prepares = 1U << 3;
// The report's list of steps omits it.
inline constexpr unsigned unreported = 1U << 4;
// It is retired, or only the server or a voter can cause it, so the pages' type `Act` omits it.
inline constexpr unsigned not_from_console = 1U << 5;
// The holder of the assistant's link may send it.
inline constexpr unsigned for_assistant = 1U << 10;

// The next flags name what a room must refresh after the command.
// It can change which small groups are merged, so results that were cached by group are out of date.
inline constexpr unsigned changes_group_merging = 1U << 11;
// An id that it touches may now belong to another vote, so every count under that id is dropped.
inline constexpr unsigned replaces_items = 1U << 12;
// It hides or shows written content, which must not wait for a slow count.
inline constexpr unsigned changes_hidden_content = 1U << 13;
// It starts or ends voting, so the record of who has just voted is dropped.
inline constexpr unsigned starts_or_ends_voting = 1U << 14;
// It can change who may join, so waiting clients are admitted or locked out.
inline constexpr unsigned changes_admission = 1U << 15;

}  // namespace command_flag

struct command_properties {
    std::string_view name;     // in the log and in the protocol
    std::string_view members;  // that a request may have, each between spaces
    deed id;
    command_target target;
    std::string_view report_key;  // its name in the catalogue's section `report`, or empty
    unsigned flags = 0;

    bool has(unsigned flag) const { return (flags & flag) != 0; }
};

const command_properties& properties_of(deed command);

}  // namespace sawt
