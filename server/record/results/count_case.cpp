// `sawt count`: one file with rules and ballots in, one result out. It goes through the same ballot box as a live
// workshop.
#include "count_case.hpp"

#include "server/record/counting/budget_ballot.hpp"
#include "server/record/counting/exact_json.hpp"
#include "server/record/counting/params.hpp"

#include <sawt/detail/kept_ballots.hpp>

#include <nlohmann/json.hpp>

#include <limits>
#include <map>
#include <set>

namespace sawt {

namespace {

using nlohmann::json;

constexpr std::string_view case_format = "sawt-count-case/1";

[[noreturn]] void refuse(std::string path, std::string problem) {
    throw rule_problem{std::move(path), std::move(problem)};
}

const json& case_member(const json& file, const char* name) {
    const auto found = file.find(name);
    if (found == file.end()) refuse(name, "is missing");
    return *found;
}

// Throws the problem, which has its path already.
template <class Result> Result settled(std::variant<Result, rule_problem> read) {
    if (auto* problem = std::get_if<rule_problem>(&read)) throw std::move(*problem);
    return std::get<Result>(std::move(read));
}

std::vector<std::string> read_options(const json& file) {
    const json& list = case_member(file, "options");
    if (!list.is_array()) refuse("options", "must be a list of option ids");
    std::vector<std::string> options;
    for (const json& id : list) {
        if (!id.is_string()) refuse("options[" + std::to_string(options.size()) + "]", "must be an option id, a text");
        options.push_back(id.get<std::string>());
    }
    return options;
}

// One entry of the list of ballots.
struct cast_ballots {
    reading ballot;
    std::string group;
    std::uint64_t n = 1;
    rational weight = 1;
    std::size_t place = 0;  // in its list
};

std::string read_id(const json& entry, const char* name, const std::string& path) {
    const auto found = entry.find(name);
    if (found == entry.end() || found->is_null()) return {};
    if (!found->is_string()) refuse(path + "." + name, "must be an id, a text");
    return found->get<std::string>();
}

cast_ballots read_ballots(
    const json& entry, const counting_rule& rule, const std::string& path, weights_together& together) {
    if (!entry.is_object()) refuse(path, "must be an object {…}");
    cast_ballots cast;
    if (const auto n = entry.find("n"); n != entry.end()) {
        const bool is_natural = n->is_number_unsigned() || (n->is_number_integer() && n->get<std::int64_t>() >= 0);
        if (!is_natural)
            refuse(path + ".n",
                "must be how many ballots these are, a whole number from 0 to " +
                    std::to_string(std::numeric_limits<std::uint64_t>::max()));
        cast.n = n->get<std::uint64_t>();
    }
    if (const auto weight = entry.find("weight"); weight != entry.end()) {
        cast.weight = read_exact(*weight, path + ".weight", bounds::any,
            "must be exact: a whole number, or a text such as \"3/2\" or \"1.5\"");
        together.add(cast.weight, path + ".weight");
    }
    cast.group = read_id(entry, "group", path);
    cast.ballot = rule.read(entry);
    return cast;
}

// The ballot that counts for each voter with an id is kept as CBOR, since a file may have millions of them.
cast_ballots read_again(const kept_ballot& kept, const counting_rule& rule) {
    weights_together unused;
    cast_ballots cast = read_ballots(json::from_cbor(kept.ballot), rule, "", unused);
    cast.place = kept.entry;
    return cast;
}

// The invalid ballots of a case: for each reason how many, and where the first of them stand, so that whoever typed
// them finds them again.
class invalid_ballots {
public:
    void begin_list(std::string path) { lists_.push_back(std::move(path)); }

    void add(std::string_view reason, const cast_ballots& cast) {
        if (cast.n == 0) return;
        of_reason& one = by_reason_[reason];
        one.n += cast.n;
        one.places.emplace(lists_.size() - 1, cast.place);
        if (one.places.size() > places_max) one.places.erase(std::prev(one.places.end()));
    }

    json told() const {
        auto list = json::array();
        for (const auto& [reason, one] : by_reason_) {
            auto places = json::array();
            for (const auto& [in, place] : one.places) places.push_back(lists_[in] + "[" + std::to_string(place) + "]");
            list.push_back({{"reason", reason}, {"n", exact_json(one.n)}, {"at", std::move(places)}});
        }
        return list;
    }

private:
    static constexpr std::size_t places_max = 20;
    struct of_reason {
        std::uint64_t n = 0;
        std::set<std::pair<std::size_t, std::size_t>> places;  // list and place in it
    };
    std::vector<std::string> lists_;
    std::map<std::string_view, of_reason> by_reason_;
};

kept_ballots fill(ballot_box& box, const json& list, const std::string& list_path, const ballot_source& more,
    invalid_ballots& invalid) {
    if (!list.is_array()) refuse(list_path, "must be a list of ballots");
    kept_ballots last_of_voter;
    invalid.begin_list(list_path);
    const auto look_at = [&](const cast_ballots& cast) {
        if (const auto why = box.objection_to(cast.ballot, cast.group, cast.weight); !why.empty())
            invalid.add(why, cast);
    };
    std::uint64_t total = 0;
    weights_together together;
    const ballot_visitor add = [&](const json& entry, std::size_t place) {
        const std::string path = list_path + "[" + std::to_string(place) + "]";
        cast_ballots cast = read_ballots(entry, box.rule(), path, together);
        if (cast.n > std::numeric_limits<std::uint64_t>::max() - total)
            refuse(path + ".n", "makes more ballots than 64 bits can number");
        total += cast.n;
        cast.place = place;
        const standing is = box.add(cast.ballot, cast.group, cast.n, cast.weight);

        const std::string voter = read_id(entry, "voter", path);
        if (voter.empty()) return look_at(cast);
        std::string packed;
        json::to_cbor(entry, packed);
        const auto before = last_of_voter.put(voter, {place, is == standing::invalid ? "invalid" : "", packed, ""});
        if (!before) return;
        const cast_ballots old = read_again(*before, box.rule());
        box.take_back(old.ballot, old.group, old.n, old.weight, true);
    };
    for (std::size_t i = 0; i < list.size(); ++i) add(list[i], i);
    if (more) more(list_path, add);
    // Superseded ballots are not reported as invalid.
    last_of_voter.each([&](std::string_view, const kept_ballot& kept) {
        if (kept.id == "invalid") look_at(read_again(kept, box.rule()));
    });
    return last_of_voter;
}

struct case_round {
    ballot_box box;
    kept_ballots voters;
};

json shift_of(const case_round& before, const case_round& now) {
    const counting_rule& rule = now.box.rule();
    const auto counted = [&](const cast_ballots& cast) {
        return now.box.stands(cast.ballot, cast.group, cast.weight) == standing::counted && cast.n > 0;
    };
    const auto shifts = rule.open_shift();
    now.voters.each([&](std::string_view voter, const kept_ballot& kept) {
        const auto earlier = before.voters.find(voter);
        if (!earlier) return;
        const cast_ballots then = read_again(*earlier, rule), cast = read_again(kept, rule);
        if (counted(then) && counted(cast)) shifts->add(rule.shift_between(then.ballot.says, cast.ballot.says), 1);
    });
    return json::parse(now.box.shift_since(before.box, *shifts));
}

// A question that was put several times: the common keys are those of the last round.
template <class NewBox> json count_rounds(
    const json& file, const std::vector<std::string>& options, const NewBox& new_box, const ballot_source& more) {
    std::vector<case_round> rounds;
    invalid_ballots invalid;
    const auto add_round = [&](const json& ballots, const std::string& path) {
        case_round& round = rounds.emplace_back(case_round{new_box(), {}});
        round.voters = fill(round.box, ballots, path, more, invalid);
    };
    const auto list = file.find("rounds");
    if (list == file.end()) {
        add_round(case_member(file, "ballots"), "ballots");
    } else {
        if (!list->is_array()) refuse("rounds", "must be a list of rounds such as {\"ballots\": […]}");
        for (std::size_t i = 0; i < list->size(); ++i) {
            const std::string path = "rounds[" + std::to_string(i) + "]";
            if (!(*list)[i].is_object() || !(*list)[i].contains("ballots"))
                refuse(path, "must be an object {\"ballots\": […]}");
            add_round((*list)[i]["ballots"], path + ".ballots");
        }
    }

    auto told = json::array();
    auto shifts = json::array();
    const ballot_box none = new_box();
    json result = to_json(none.count(), none.cast(), none.entitled(), options);
    for (std::size_t i = 0; i < rounds.size(); ++i) {
        const ballot_box& box = rounds[i].box;
        result = to_json(box.count(), box.cast(), box.entitled(), options);
        told.push_back({{"stats", result["stats"]}, {"turnout", result["turnout"]}});
        if (i > 0) shifts.push_back(shift_of(rounds[i - 1], rounds[i]));
    }
    result["invalid"] = invalid.told();
    result["rounds"] = std::move(told);
    result["shifts"] = std::move(shifts);
    return result;
}

// The parameters of a case. A budget rule also learns the form of its ballots from the case's own member `ballot`.
json case_parameters(const json& file, const std::string& method) {
    json rules = file.value("params", json());
    const json form = file.value("ballot", json());
    if (is_case_only_parameter(method, "ballot") && (form == "points" || form == "ranking") &&
        (rules.is_null() || rules.is_object()))
        rules.emplace("ballot", form);
    return rules;
}

json count(const json& file, const ballot_source& more) {
    if (!file.is_object()) refuse("(the file)", "must be an object {…}");
    if (case_member(file, "format") != case_format) refuse("format", "must be \"" + std::string(case_format) + "\"");
    const json& method = case_member(file, "method");
    if (!method.is_string()) refuse("method", "must be the name of a method, a text");
    const auto options = read_options(file);
    const json given = case_parameters(file, method.get<std::string>());
    const json* rules = &given;

    const auto rule = settled(make_rule({method.get_ref<const std::string&>(), rules, options}));
    const auto weighting = settled(read_weighting(rules));
    const auto entitled = settled(read_electorate(rules));
    const auto new_box = [&] { return ballot_box(rule, weighting, entitled); };
    if (rule->open_shift()) return count_rounds(file, options, new_box, more);
    ballot_box box = new_box();
    invalid_ballots invalid;
    fill(box, case_member(file, "ballots"), "ballots", more, invalid);
    json result = to_json(box.count(), box.cast(), box.entitled(), options);
    result["invalid"] = invalid.told();
    return result;
}

}  // namespace

std::variant<nlohmann::json, rule_problem> count_case(const nlohmann::json& file) { return count_case(file, {}); }

std::variant<nlohmann::json, rule_problem> count_case(const nlohmann::json& file, const ballot_source& more) {
    try {
        return count(file, more);
    } catch (rule_problem& problem) {
        return std::move(problem);
    }
}

}  // namespace sawt
