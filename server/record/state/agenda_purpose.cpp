// Reads what a vote is for from its agenda item.
#include "agenda_file.hpp"

#include <sawt/verdict.hpp>

#include <algorithm>

namespace sawt::agenda_file {

namespace {

// These lists are fixed instead of taken from the catalogues, so that a log is always worded the same.
bool reads_as(const option& one, std::initializer_list<std::string_view> spellings) {
    return std::any_of(one.text.by_language.begin(), one.text.by_language.end(), [&](const auto& text) {
        return std::find(spellings.begin(), spellings.end(), text.second) != spellings.end();
    });
}

bool reads_as_yes(const option& one) { return reads_as(one, {"Yes", "yes", "نعم", "Oui", "oui", "Sí", "sí"}); }
bool reads_as_no(const option& one) { return reads_as(one, {"No", "no", "لا", "Non", "non"}); }

void imply_motion(item& vote) {
    const auto yes = std::find_if(vote.options.begin(), vote.options.end(), reads_as_yes);
    const auto no = std::find_if(vote.options.begin(), vote.options.end(), reads_as_no);
    if (yes == vote.options.end() || no == vote.options.end() || yes == no) return;
    vote.in_favour = yes->id;
    vote.is_implied_motion = true;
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
    if (is_two_way && decides(vote) && vote.in_favour.empty() && !vote.priorities && !vote.runoff_of)
        imply_motion(vote);
}

}  // namespace sawt::agenda_file
