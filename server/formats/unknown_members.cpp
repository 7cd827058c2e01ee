#include "server/formats/unknown_members.hpp"

#include "server/record/counting/budget_ballot.hpp"

#include <algorithm>

namespace sawt::formats {

namespace {

using nlohmann::json;

constexpr std::size_t warnings_max = 20;

// Null if the value is no object or has no such member.
const json& member_or_null(const json& value, const char* name) {
    static const json null;
    const auto found = value.find(name);
    return found == value.end() ? null : *found;
}

std::string budget_member(const json& head) {
    for (const json* form :
        {&member_or_null(member_or_null(head, "params"), "ballot"), &member_or_null(head, "ballot")})
        if (*form == "approve" || *form == "points" || *form == "ranking") return form->get<std::string>();
    return "approve";
}

std::set<std::string, std::less<>> members_of_form(ballot_form form, const json& head) {
    switch (form) {
        case ballot_form::choice: return {"choice"};
        case ballot_form::approval: return {"approve"};
        case ballot_form::dots:
        case ballot_form::points: return {"points"};
        case ballot_form::ranking: return {"ranking"};
        case ballot_form::scores:
        case ballot_form::matrix: return {"scores"};
        case ballot_form::pairs: return {"pairs", "winner", "loser", "tie", "skip"};
        case ballot_form::budget: return {budget_member(head)};
        case ballot_form::texts: return {"words"};
        case ballot_form::number: return {"number"};
        case ballot_form::sheets: break;
    }
    return {"table", "after", "seen", "sheets"};
}

}  // namespace

bool is_case_parameter(std::string_view method, std::string_view name) {
    return name.find(' ') == std::string_view::npos &&
        (takes_parameter(method, name) || is_case_only_parameter(method, name));
}

unknown_members::unknown_members(const json& head) {
    const json& method = member_or_null(head, "method");
    const method_traits* traits = method.is_string() ? traits_of(method.get<std::string>()) : nullptr;
    if (traits == nullptr) return;
    method_ = traits->name;
    ballot_members_ = members_of_form(traits->ballot, head);
    ballot_members_.insert({"n", "weight", "group", "voter"});

    // The members after "ballots" describe the case.
    const std::string known = " format method options params ballot ballots id title option_names expected source ";
    check_object(head, "", method_ == "delphi" ? known + "rounds " : known);
    if (const json& rounds = member_or_null(head, "rounds"); method_ == "delphi" && rounds.is_array())
        for (std::size_t i = 0; i < rounds.size(); ++i)
            check_object(rounds[i], "rounds[" + std::to_string(i) + "].", " ballots ");
    check_params(head);
}

void unknown_members::check_object(const json& object, const std::string& path, std::string_view known) {
    if (!object.is_object()) return;
    for (const auto& [name, unused] : object.items())
        if (known.find(" " + name + " ") == std::string_view::npos) warn(path + name, "is unknown");
}

void unknown_members::check_params(const json& head) {
    const json& params = member_or_null(head, "params");
    if (!params.is_object()) return;
    for (const auto& [name, unused] : params.items())
        if (!is_case_parameter(method_, name))
            warn("params." + name, "is not a parameter of the method \"" + method_ + "\"");
    if (const json& axes = member_or_null(params, "axes"); axes.is_array())
        for (std::size_t i = 0; i < axes.size(); ++i)
            check_object(
                axes[i], "params.axes[" + std::to_string(i) + "].", " id min max threshold weight name low high ");
}

void unknown_members::check_ballot(const json& ballot, const std::string& list_path, std::size_t place) {
    if (!ballot.is_object() || warnings_.size() > warnings_max) return;
    for (const auto& [name, unused] : ballot.get_ref<const json::object_t&>())
        if (ballot_members_.insert(name).second)
            warn((list_path + "[").append(std::to_string(place)).append("].").append(name),
                "is not part of a ballot for the method \"" + method_ + "\" with these parameters");
}

void unknown_members::warn(const std::string& path, const std::string& why) {
    if (warnings_.size() < warnings_max)
        warnings_.push_back(path + " " + why + ", and is ignored");
    else if (warnings_.size() == warnings_max)
        warnings_.emplace_back("further members are ignored too");
}

}  // namespace sawt::formats
