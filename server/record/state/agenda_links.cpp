// Reads how a vote is linked to the result of an earlier one.
#include "agenda_file.hpp"

#include <limits>

namespace sawt::agenda_file {

namespace {

constexpr std::size_t based_on_options_max = 500;

round_ref read_round_ref(const node& from) {
    round_ref ref{from.at("item").id()};
    if (const auto round = from.maybe("round"))
        ref.round = static_cast<round_number>(round->whole(1, std::numeric_limits<round_number>::max()));
    return ref;
}

}  // namespace

void read_links(const node& from, item& vote) {
    if (const auto given = from.maybe("runoff_of")) {
        given->is_object_of({"item", "round"});
        vote.runoff_of = read_round_ref(*given);
    }
    const auto given = from.maybe("based_on");
    if (!given) return;
    given->is_object_of({"item", "round", "options"});
    const round_ref ref = read_round_ref(*given);
    const node names = given->at("options");
    option_source basis{ref.item, ref.round, {}};
    for (std::size_t i = 0; i < names.is_list(based_on_options_max).value.size(); ++i)
        basis.options.push_back(one_text(names.element(i)));
    vote.based_on = std::move(basis);
}

}  // namespace sawt::agenda_file
