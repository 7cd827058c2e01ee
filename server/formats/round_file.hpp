// Writes the counted ballots of a closed round in one of the ballot formats. Identical ballots are merged and sorted,
// and the file has no voters, groups or times. Pure.
#pragma once

#include "server/formats/ballot_format.hpp"

#include <sawt/workshop.hpp>

#include <variant>

namespace sawt::formats {

struct round_choice {
    std::string item;
    round_number round = 0;  // 0: the official round, or else the latest closed one
    std::string language{};  // of the title and the option names; "" for the workshop's first
};

struct export_refusal {
    enum class kind : std::uint8_t { unknown_item, not_closed, withheld, does_not_fit };

    kind is;
    std::string text;  // in English
};

std::variant<written_file, export_refusal> write_round(
    const workshop& state, const round_choice& choice, const ballot_format& format);

}  // namespace sawt::formats
