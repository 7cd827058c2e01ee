// Writes a workshop's current agenda, with all edits, as an agenda file that read_agenda accepts. Pure.
#pragma once

#include <sawt/workshop.hpp>

#include <nlohmann/json_fwd.hpp>

#include <cstdint>
#include <optional>
#include <string_view>

namespace sawt {

// What becomes of options that were carried over from another vote's result, and may hold participants' text.
enum class agenda_copy : std::uint8_t {
    as_template,  // they are removed, and the vote waits for its source again
    as_repeat,    // they become ordinary options, so that the same vote can be held again

    // Both also leave out quick questions and the working groups of a workshop that was held.
    same_group,     // otherwise like as_repeat
    another_group,  // like as_template, and also without SWOT findings, the place and the signatories
};

// "template", "repeat", "same-group" or "another-group"; nothing for any other name.
std::optional<agenda_copy> agenda_copy_named(std::string_view name);

nlohmann::json agenda_json(const workshop& of, agenda_copy as);

}  // namespace sawt
