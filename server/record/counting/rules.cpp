#include "budget_ballot.hpp"
#include "exact_json.hpp"
#include "methods.hpp"
#include "priority_axes.hpp"

#include <algorithm>
#include <array>

namespace sawt {

namespace {

struct method {
    method_traits traits;
    std::shared_ptr<const counting_rule> (*make)(const rule_spec&);
    std::string_view params;    // the names of its own parameters, each between blanks
    std::string_view without;   // those of all methods that it has no use for
    std::string_view defaults;  // its own, where they are not those of all; a JSON object
};

// Parameters that methods take unless they say otherwise.
constexpr std::string_view common_params = " seats tie_break eligible quorum quorum_rule group_weights group_mode ";

#define SAWT_METHOD(name, ballot, result, unit, has_shares, is_decision, params, without, defaults)                \
    method{{#name, ballot_form::ballot, result_form::result, unit, has_shares, is_decision}, &make_##name, params, \
        without, defaults},
constexpr std::array methods{
#include "methods.inc"
};
#undef SAWT_METHOD

// What a parameter is where none is given. One that is not here has no value then: it must be given, or it limits
// nothing. counting-rules.txt says the same, and a test that giving them changes no count.
constexpr std::string_view defaults = R"({
    "by": "votes", "completion": "none", "confidence": false, "consensus_iqr": 1, "equal_ranks": "split", "exact": true,
    "exhaustive": true, "group_mode": "multiplier", "group_weights": {}, "increment": 1, "integral": true,
    "min_raters": 0, "missing": "worst", "model": "win_rate", "negative": false, "prior": 0, "quota": "droop",
    "rank_by": "mean", "report_mean": false, "seats": 1, "skip": true, "start": 0, "strength": "winning",
    "strict": false, "tie_break": "none", "unranked": "last", "use_all": false, "utility": "cost"})";

constexpr auto names = [] {
    std::array<std::string_view, methods.size()> list;
    std::transform(methods.begin(), methods.end(), list.begin(), [](const method& m) { return m.traits.name; });
    return list;
}();

static_assert(std::is_sorted(names.begin(), names.end()));

const method* find_method(std::string_view name) {
    const auto found = std::lower_bound(names.begin(), names.end(), name);
    return found == names.end() || *found != name ? nullptr : &methods[static_cast<std::size_t>(found - names.begin())];
}

std::string known_methods() {
    std::string list;
    for (const auto name : names) list.append(list.empty() ? "" : ", ").append(name);
    return list;
}

template <class Visit> void for_each_word(std::string_view list, Visit visit) {
    for (std::size_t at = list.find_first_not_of(' '); at != list.npos; at = list.find_first_not_of(' ', at)) {
        const std::size_t end = std::min(list.find(' ', at), list.size());
        visit(list.substr(at, end - at));
        at = end;
    }
}

}  // namespace

outcome counting_rule::without(outcome counted, const std::function<bool(const std::string&)>&) const {
    return counted;
}

outcome counting_rule::disclosed(outcome counted, const result_scope&) const { return counted; }

marks counting_rule::shift_between(const marks&, const marks&) const { return {}; }

std::string counting_rule::tell_shift(
    const tally&, std::span<const weighted_tally>, std::span<const weighted_tally>) const {
    return "{}";
}

std::variant<std::shared_ptr<const counting_rule>, rule_problem> make_rule(const rule_spec& spec) {
    const method* found = find_method(spec.method);
    if (found == nullptr) return rule_problem{"method", "must be one of: " + known_methods()};
    try {
        return found->make(spec);
    } catch (rule_problem& problem) {
        return std::move(problem);
    }
}

std::span<const std::string_view> counting_methods() { return names; }

const method_traits* traits_of(std::string_view name) {
    thread_local const method* found = nullptr;  // a ballot asks several times on its way, and the next for the same
    if (found == nullptr || found->traits.name != name) found = find_method(name);
    return found == nullptr ? nullptr : &found->traits;
}

std::string_view to_text(ballot_form form) {
    switch (form) {
        case ballot_form::choice: return "choice";
        case ballot_form::approval: return "approval";
        case ballot_form::dots: return "dots";
        case ballot_form::points: return "points";
        case ballot_form::ranking: return "ranking";
        case ballot_form::scores: return "scores";
        case ballot_form::matrix: return "matrix";
        case ballot_form::pairs: return "pairs";
        case ballot_form::budget: return "budget";
        case ballot_form::texts: return "texts";
        case ballot_form::number: return "number";
        case ballot_form::sheets: break;
    }
    return "sheets";
}

std::string_view to_text(result_form form) {
    switch (form) {
        case result_form::sums: return "sums";
        case result_form::ratings: return "ratings";
        case result_form::grades: return "grades";
        case result_form::estimates: return "estimates";
        case result_form::matrix: return "matrix";
        case result_form::duels: return "duels";
        case result_form::rounds: return "rounds";
        case result_form::budget: return "budget";
        case result_form::committee: return "committee";
        case result_form::concordance: return "concordance";
        case result_form::words: return "words";
        case result_form::histogram: return "histogram";
        case result_form::sheets: break;
    }
    return "sheets";
}

bool takes_parameter(std::string_view of_method, std::string_view name) {
    const std::string word = " " + std::string(name) + " ";
    const method* found = find_method(of_method);
    const auto has = [&](std::string_view list) { return list.find(word) != std::string_view::npos; };
    if (found == nullptr) return has(common_params);
    return has(found->params) || (has(common_params) && !has(found->without));
}

nlohmann::json parameters_in_force(std::string_view of_method, const nlohmann::json* given) {
    using nlohmann::json;
    static const json for_all = json::parse(defaults);
    const method* found = find_method(of_method);
    const json own = found == nullptr ? json::object() : json::parse(found->defaults);
    const params from(given);
    json in_force = json::object();
    const auto tell = [&](std::string_view name) {
        if (!takes_parameter(of_method, name)) return;
        const std::string key(name);
        const json* value = from.find(name);
        // Older releases must read exported files.
        if (value == nullptr && (name.starts_with("majority_") || name == "quorum_rule")) return;
        in_force[key] = value ? *value : own.contains(key) ? own[key] : for_all.value(key, json());
    };
    for_each_word(common_params, tell);
    if (found != nullptr) for_each_word(found->params, tell);
    if (given != nullptr && given->is_object())
        for (const auto& [name, value] : given->items())
            if (is_case_only_parameter(of_method, name)) in_force[name] = value;
    if (const auto axes = in_force.find("axes"); axes != in_force.end()) {
        const auto read = read_axes(from);
        for (std::size_t i = 0; i < read.size(); ++i)
            (*axes)[i].update({{"threshold", exact_json(read[i].threshold)}, {"weight", exact_json(read[i].weight)}});
    }
    return in_force;
}

}  // namespace sawt
