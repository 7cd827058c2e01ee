// Reads what a vote is for from its agenda item.
#include "agenda_file.hpp"
#include "legacy_roles.hpp"

#include <sawt/role.hpp>
#include <sawt/verdict.hpp>
#include <sawt/reasons.hpp>

#include <algorithm>

namespace sawt::agenda_file {

namespace {

void read_role(const node& from, item& vote) {
    const auto given = from.maybe("role");
    if (!given) return legacy::assume_motion(vote);
    std::vector<std::string_view> names;
    for (std::uint8_t i = 0; i <= static_cast<std::uint8_t>(item_role::evaluation); ++i)
        names.push_back(to_text(static_cast<item_role>(i)));
    const item_role role = role_named(given->one_of(names)).value_or(item_role::poll);
    if (const std::string_view mismatch = role_mismatch(vote, role); !mismatch.empty())
        refuse(given->path, std::string(mismatch));
    if (vote.priorities && *vote.priorities != (role == item_role::priorities))
        refuse(given->path, R"(contradicts "priorities"; remove that field)");
    vote.role = role;
}

}  // namespace

void read_purpose(const node& from, item& vote) {
    if (const auto given = from.maybe("decides")) vote.decides = given->yes_or_no();
    const bool is_two_way = vote.method == "plurality" && vote.options.size() == 2;
    if (const auto given = from.maybe("in_favour")) {
        vote.in_favour = given->id();
        if (!is_two_way)
            refuse(given->path, R"(makes this vote a motion, which needs the method "plurality" and two options)");
        if (std::find(vote.option_ids.begin(), vote.option_ids.end(), vote.in_favour) == vote.option_ids.end())
            refuse(given->path, "must be the id of one of the vote's options");
        if (!decides(vote)) refuse(given->path, R"(makes this vote a motion, which cannot have "decides": false)");
    }
    if (const auto given = from.maybe("priorities")) {
        vote.priorities = given->yes_or_no();
        if (*vote.priorities && (!decides(vote) || !vote.in_favour.empty()))
            refuse(given->path, R"(is only for a selection: set "decides": true, and no "in_favour")");
    }
    if (vote.runoff_of && (!decides(vote) || !vote.in_favour.empty() || vote.options.size() < 2))
        refuse(from.inside("runoff_of"), "is only for a selection between at least two options");
    read_role(from, vote);
}

void check_question_type(const node& from, const item& vote) {
    if (asks_for_number(vote) && decides(vote)) refuse(from.inside("decides"), "must be false in a number question");
    if (asks_for_number(vote) && !vote.carries.empty())
        refuse(from.inside("carries"), "is not allowed in a number question");
    if (!reasons_request_of(vote)) return;
    if (vote.role != item_role::reasons)
        refuse(from.inside("role"), R"(must be "reasons" with the parameter "reasons")");
    if (!vote.as_cards) refuse(from.inside("as"), R"(must be "cards" for reasons)");
    if (vote.ballots != secrecy::secret)
        refuse(from.inside("secrecy"), R"(must be "secret" for reasons, so that nobody can link them to ballots)");
}

}  // namespace sawt::agenda_file
