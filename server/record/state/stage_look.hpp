// How the stage shows what it shows: what an act may ask for, and what another picture on the wall leaves of it. Pure.
#pragma once

#include <sawt/workshop.hpp>

#include <optional>
#include <string>
#include <vector>

namespace sawt {

// What the pages of the wall are pages of.
struct stage_picture {
    std::string item;
    round_number round = 0;
    item_status status = item_status::waiting;
    bool revealed = false;
    bool by_group = false;
    std::string option;
    std::optional<std::string> face;
    std::optional<std::string> order;

    friend bool operator==(const stage_picture&, const stage_picture&) = default;
};

stage_picture picture_on(const workshop& of);

// What no wall can show, in a sentence; "" where all is well.
std::string problem_of(const stage_look& wanted, const std::vector<std::string>& languages);

// After an act: `stage` is that of `of`, and `before` what was on it before the act.
void take_look(
    stage_state& stage, const workshop& of, const stage_look& wanted, const stage_picture& before, entry_number by);

}  // namespace sawt
