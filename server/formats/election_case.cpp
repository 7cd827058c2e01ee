#include "server/formats/election_case.hpp"

#include "server/formats/reading.hpp"
#include "server/formats/unknown_members.hpp"

#include <algorithm>

namespace sawt::formats {

namespace {

using nlohmann::json;

// Converts preferences to the value of one member of a case's ballot. Where they cannot be converted the value has the
// wrong shape, so the ballot is counted as invalid.
class ballot_converter {
public:
    ballot_converter(const election& of, const ballot_line& ballot) : of_(of) {
        std::ranges::copy_if(ballot.preferences, std::back_inserter(running_),
            [&](const preference& one) { return !of.candidates[one.candidate].withdrawn; });
    }

    json as(const std::string& member) const {
        if (member == "ranking") return ranking();
        if (member == "approve") return approvals();
        return member == "choice" ? choice() : numbers();
    }

private:
    const std::string& id(const preference& one) const { return of_.candidates[one.candidate].id; }

    json ranking() const {
        json tiers = json::array();
        for (std::size_t i = 0; i < running_.size(); ++i) {
            if (i == 0 || running_[i].tier != running_[i - 1].tier) tiers.push_back(json::array());
            tiers.back().push_back(id(running_[i]));
        }
        return tiers;
    }

    json approvals() const {
        json ids = json::array();
        for (const preference& one : running_)
            if (one.points.value_or(1) > 0) ids.push_back(id(one));
        return ids;
    }

    json choice() const {
        if (running_.empty() || running_[0].points == 0) return nullptr;
        const bool is_tied = running_.size() > 1 && running_[1].tier == running_[0].tier;
        return is_tied ? json(false) : json(id(running_[0]));
    }

    json numbers() const {
        json by_id = json::object();
        for (const preference& one : running_) {
            if (of_.kind == ballot_kind::points && !one.points) continue;
            if (!by_id.emplace(id(one), one.points.value_or(1)).second) return false;
        }
        return by_id;
    }

    const election& of_;
    std::vector<preference> running_;  // without withdrawn candidates
};

}  // namespace

election_case::election_case(std::string_view text, const ballot_format& format, const std::string& method)
    : text_(text), format_(format) {
    election_ = format.read(text, [this](const ballot_line& ballot) { survey(ballot); });
    const std::string& name = method.empty() ? election_.method : method;
    if (name.empty() && election_.unknown_rule.empty())
        throw file_problem{"the file does not name a voting method; choose one with --method"};
    method_ = traits_of(name);
    if (method_ == nullptr)
        throw file_problem{"Sawt does not have the rule " + excerpt(name.empty() ? election_.unknown_rule : name) +
            "; choose a method with --method"};
}

void election_case::survey(const ballot_line& ballot) {
    seen_.ballots += ballot.n;
    if (seen_.ballots > ballots_max)
        fail_at(ballot.line, "a file may have at most " + std::to_string(ballots_max) + " ballots");
    const auto& all = ballot.preferences;
    if (all.empty()) return;
    std::int64_t total = 0;
    bool is_rated = false;
    for (const preference& one : all) {
        const std::int64_t points = one.points.value_or(1);
        seen_.least_points = std::min(seen_.least_points, points);
        seen_.most_points = std::max(seen_.most_points, points);
        total += points;
        is_rated = is_rated || one.points;
    }
    seen_.most_total = std::max(seen_.most_total, total);
    if (seen_.ranked_line == 0 && !is_rated && all.front().tier != all.back().tier) seen_.ranked_line = ballot.line;
    if (seen_.unrated_line == 0 && !is_rated) seen_.unrated_line = ballot.line;
}

std::vector<std::string> election_case::warnings() const {
    std::vector<std::string> all = election_.notes;
    if (election_.shared_params.value("seats", json(1)) != 1 && !takes_parameter(method_->name, "seats"))
        all.push_back("the file's number of seats is ignored by the method " + excerpt(method_->name));
    return all;
}

json election_case::head() const {
    json params = method_->name == election_.method ? election_.method_params : json::object();
    for (const auto& [name, value] : election_.shared_params.items())
        if (is_case_parameter(method_->name, name)) params[name] = value;
    add_limits(params);
    json options = json::array();
    for (const candidate& one : election_.candidates)
        if (!one.withdrawn) options.push_back(one.id);
    return {{"format", "sawt-count-case/1"}, {"method", method_->name}, {"options", std::move(options)},
        {"params", std::move(params)}, {"ballots", json::array()}};
}

// Required limits that the file does not state are the narrowest ones that admit all its ballots.
void election_case::add_limits(json& params) const {
    constexpr std::int64_t grades_max = 100;
    const std::int64_t most = election_.scale_max.value_or(seen_.most_points);
    if (method_->ballot == ballot_form::budget && election_.kind != ballot_kind::approvals)
        params.emplace("ballot", election_.kind == ballot_kind::points ? "points" : "ranking");
    if (method_->name == "dots") params.emplace("dots", seen_.most_total);
    if (method_->name == "allocation" && params.emplace("total", seen_.most_total).second) params["exact"] = false;
    if (method_->ballot != ballot_form::scores) return;
    if (method_->name != "majority_judgment") {
        params.emplace("min", method_->name == "star" ? 0 : election_.scale_min.value_or(seen_.least_points));
        params.emplace("max", most);
    } else if (!params.contains("grades") && most < grades_max) {
        for (std::int64_t grade = 0; grade <= most; ++grade) params["grades"].push_back(std::to_string(grade));
    }
}

std::string election_case::ballot_member(const json& params) const {
    switch (method_->ballot) {
        case ballot_form::choice: return "choice";
        case ballot_form::approval: return "approve";
        case ballot_form::dots:
        case ballot_form::points: return "points";
        case ballot_form::ranking: return "ranking";
        case ballot_form::scores: return "scores";
        case ballot_form::budget:
            return params.value("ballot", json()).is_string() ? params["ballot"].get<std::string>() : "approve";
        default: throw file_problem{"the method " + excerpt(method_->name) + " can only count a JSON case"};
    }
}

// Refuses a conversion that would need a guess, such as how many ranks of a ballot are approvals.
void election_case::check_fit(const std::string& member) const {
    if (member == "ranking" || member == "choice") return;
    const std::string needs = "the method " + excerpt(method_->name) + " needs ";
    const bool is_rated = election_.kind == ballot_kind::points;
    if (member != "approve" && is_rated && seen_.unrated_line != 0)
        fail_at(seen_.unrated_line, needs + "ratings or points, but this ballot has none");
    // A budget may count every project that a ballot names as approved, if the user asks for that.
    if (member == "approve" && method_->ballot == ballot_form::budget) return;
    if (seen_.ranked_line != 0)
        fail_at(seen_.ranked_line,
            needs + (member == "approve" ? "approvals" : "ratings or points") + ", but this ballot is a ranking");
    if (member == "approve" && is_rated && (seen_.least_points < 0 || seen_.most_points > 1))
        throw file_problem{needs + "approvals, but the file has ratings other than 0 and 1"};
}

void election_case::each_ballot(const json& head, const ballot_visitor& visit) const {
    const std::string member = ballot_member(head.at("params"));
    check_fit(member);
    format_.read(text_, [&](const ballot_line& ballot) {
        json entry = json::object();
        entry["n"] = ballot.n;
        entry[member] = ballot_converter(election_, ballot).as(member);
        if (ballot.weight) entry["weight"] = to_text(*ballot.weight);
        visit(entry, ballot.line);
    });
    visit({{"n", election_.blank}}, election_.unlisted_line);
    visit({{"n", election_.invalid}, {member, false}}, election_.unlisted_line);
}

}  // namespace sawt::formats
