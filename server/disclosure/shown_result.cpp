#include "server/disclosure/shown_result.hpp"

#include "server/disclosure/leading_terms.hpp"
#include "server/disclosure/result_topics.hpp"
#include "server/disclosure/sensitive_sums.hpp"
#include "server/record/results/plan_projects.hpp"

#include <sawt/categories.hpp>
#include <sawt/content.hpp>
#include <sawt/explain.hpp>
#include <sawt/sheet.hpp>
#include <sawt/reasons.hpp>
#include <sawt/role.hpp>

#include <nlohmann/json.hpp>

#include <algorithm>
#include <set>
#include <unordered_set>
#include <utility>
#include <vector>

namespace sawt::disclosure {

namespace {

using nlohmann::json;

// What grows with the square of the options is too much for a message many times a second.
json without_matrices(json result) {
    for (const char* matrix : {"pairwise", "paths", "locked"}) result.erase(matrix);
    return result;
}

// Of what people wrote: so many terms, and so many bytes of all that is told of them.
struct terms_limit {
    std::size_t terms = 300;  // the wall has room for fewer
    std::size_t bytes = 0;
    bool with_hashes = true;  // of the terms that topics omit
};
constexpr terms_limit on_wall{.bytes = 512 * 1024};
constexpr terms_limit all_ideas{.terms = 3000, .bytes = 4096 * 1024};  // the console must be able to hide or carry any
constexpr terms_limit on_phones{.bytes = 28 * 1024};                   // 32 KB with all else that a tally says

// While a vote is open a tally goes out many times a second, so no voter's words may make it exceed those 32 KB:
// the result has the larger part, the sheet says the same again, and the groups share what is left.
constexpr terms_limit while_open{.bytes = 12 * 1024, .with_hashes = false};
constexpr std::size_t groups_bytes_while_open = 10 * 1024;

// The best terms alone, as far as the limit goes, and how many are left out.
json with_best_terms(json result, const terms_limit& most) {
    const json& scores = result["scores"];
    const json none = json::object();
    const json& spellings = result.contains("spellings") ? result["spellings"] : none;
    const json& categories = result.contains("categories") ? result["categories"] : none;
    std::set<std::string> best;
    const bool has_topics = result.contains("topics");
    std::size_t bytes = has_topics ? keep_leading_topics(result["topics"], most.bytes / 2) : 0;
    const std::size_t hashes_bytes = has_topics && most.with_hashes ? omitted_hashes_bytes(result["topics"]) : 0;
    bytes += hashes_bytes;
    const std::size_t mentions = 5 + 2 * result.count("topics") + result.count("flip_chart");
    std::vector<const std::string*> ranked;
    for (const json& tier : result["ranking"])
        for (const json& term : tier) ranked.push_back(&term.get_ref<const std::string&>());  // also of a single term
    for (const std::size_t position : alternate_categories(ranked, categories)) {
        const std::string& name = *ranked[position];
        const std::size_t name_bytes = json(name).dump().size();
        const auto spelling = spellings.find(name);
        // It is named in the ranking, the scores and the spellings, and where many are level in the tie and the
        // verdict.
        bytes += mentions * name_bytes + (spelling == spellings.end() ? 0 : spelling->dump().size()) + 8;
        if (const auto placed = categories.find(name); placed != categories.end())
            bytes += name_bytes + placed->dump().size() + 2;
        if (best.size() == most.terms || bytes > most.bytes) break;
        best.insert(name);
    }
    if (best.size() == scores.size()) return result;
    result["untold"] = result.value("untold", std::size_t{0}) + scores.size() - best.size();
    const auto keep = [&](json& object) {
        json kept = json::object();
        for (const std::string& term : best)
            if (object.contains(term)) kept[term] = std::move(object[term]);
        object = std::move(kept);
    };
    keep(result["scores"]);
    if (result.contains("spellings")) keep(result["spellings"]);
    if (result.contains("categories")) keep(result["categories"]);
    if (result.contains("flip_chart")) keep(result["flip_chart"]);
    if (has_topics) keep_topic_terms(result["topics"], best, hashes_bytes > 0);
    const auto keep_in = [&](json& list) {
        std::erase_if(list.get_ref<json::array_t&>(),
            [&](const json& term) { return !best.contains(term.get_ref<const std::string&>()); });
    };
    keep_in(result["winners"]);
    if (result.contains("merged")) {
        for (json& group : result["merged"]) keep_in(group);
        std::erase_if(result["merged"].get_ref<json::array_t&>(), [](const json& group) { return group.size() < 2; });
    }
    if (result["tie"].is_object()) keep_in(result["tie"]["options"]);
    for (const char* list : {"options", "open"})
        if (result.contains("decision") && result["decision"].contains(list)) keep_in(result["decision"][list]);
    json ranking = json::array();
    for (json& tier : result["ranking"]) {
        if (!tier.is_array()) tier = json::array({tier});
        keep_in(tier);
        if (!tier.empty()) ranking.push_back(std::move(tier.size() == 1 ? tier.front() : tier));
    }
    result["ranking"] = std::move(ranking);
    return result;
}

bool has_categories(const item& vote) { return asks_for_reasons(vote) || !categories_of(vote).empty(); }

terms_limit terms_limit_of(const item& vote, const vote_round& round) {
    if (round.status == item_status::open) return while_open;
    return vote.as_cards || has_categories(vote) || round.stacks.is_sorted() ? all_ideas : on_wall;
}

// The terms that a live tally of a sorted round can name: those that lead with or without the sorted ones, the first
// of each topic, and those that a flip chart may lift.
std::set<std::string> nameable_terms(const item& vote, const vote_round& round, const outcome& total) {
    std::set<std::string> named;
    std::unordered_set<std::string_view> sorted;
    for (const auto& terms : round.stacks.all()) {
        sorted.insert(terms.begin(), terms.end());
        const auto first = std::find_if(terms.begin(), terms.end(), [&](const std::string& term) {
            return !vote.covered.contains(term) && std::binary_search(total.terms.begin(), total.terms.end(), term);
        });
        if (first != terms.end()) named.insert(*first);
    }
    for (const auto& [term, idea] : round.flip_chart) named.insert(term);
    std::size_t bytes = 0, unsorted_bytes = 0;
    for (const auto& tier : total.ranking)
        for (const std::uint32_t index : tier) {
            if (unsorted_bytes > while_open.bytes) return named;
            const std::string& term = total.terms[index];
            if (vote.covered.contains(term)) continue;
            const bool is_unsorted = !sorted.contains(term);
            if (is_unsorted || bytes <= while_open.bytes) named.insert(term);
            const std::size_t least = 5 * term.size();  // with_best_terms counts more
            bytes += least;
            if (is_unsorted) unsorted_bytes += least;
        }
    return named;
}

// Each step from a count to its topics copies the spellings, which would hold up ballots if it had them all.
round_result with_details_of(round_result counted, const std::set<std::string>& terms) {
    json more = counted.total.more.copy();
    if (more.contains("spellings"))
        std::erase_if(
            more["spellings"].get_ref<json::object_t&>(), [&](const auto& one) { return !terms.contains(one.first); });
    counted.total.more.set(std::move(more));
    return counted;
}

// Of a long list phones get what they draw. How it came about goes first, then the spread of each option's ratings.
json without_working(json result, std::size_t lines_bytes) {
    result = without_matrices(std::move(result));
    result.erase("rounds");
    result["decision"].erase("ties");
    if (result.dump().size() + lines_bytes > on_phones.bytes)
        for (const char* spread : {"stats", "agreement", "measures"}) result.erase(spread);
    return result;
}

// The beginnings of what tables wrote, and most of what each project is.
void shorten_projects(json& projects, std::size_t bytes) {
    for (json& project : projects)
        for (const auto& [question, answer] : project.items()) {
            auto& text = answer.get_ref<std::string&>();
            std::size_t end = question == "what" ? 4 * bytes : bytes;
            if (text.size() <= end) continue;
            while ((text[end] & 0xC0) == 0x80) --end;  // inside a letter
            text.resize(end);
            text += "…";
        }
}

// The least that is told of a result. Scores are told of all options or of none, since one that is missing would be
// drawn as 0; of the lines the last ones give way.
void make_brief(shown_result& shown, json result, json lines) {
    constexpr std::size_t month_bytes = 8;           // the longest answer that is no text
    constexpr std::size_t project_bytes = 4 * 1024;  // kept free, so that the project on the projector can be whole
    const std::size_t room = told_bytes_max - (result.contains("sheets") ? project_bytes : 0);
    shown.brief = result.dump();
    const auto fits = [&] { return shown.brief.size() + shown.lines.size() <= room; };
    if (!fits() && result.erase("translations") > 0) shown.brief = result.dump();
    for (std::size_t bytes = 256; result.contains("sheets") && !fits() && bytes >= month_bytes; bytes /= 2) {
        shorten_projects(result["sheets"], bytes);
        shown.brief = result.dump();
    }
    while (!fits() && lines.contains("lines") && !lines["lines"].empty()) {
        auto& all = lines["lines"].get_ref<json::array_t&>();
        all.resize(all.size() * 3 / 4);
        shown.lines = lines.dump();
    }
    shown.is_too_long = shown.brief.size() + shown.lines.size() > told_bytes_max;
}

// How groups agree with each other names them, so groups that are shown with others for their smallness have no part in
// it.
void tell_only(json& result, const std::set<std::string>& named) {
    const auto measures = result.find("measures");
    if (measures == result.end() || !measures->contains("kendall_tau_b")) return;
    json told = json::object();
    for (const auto& [pair, tau] : (*measures)["kendall_tau_b"].items()) {
        const auto bar = pair.find('|');
        if (named.contains(pair.substr(0, bar)) && named.contains(pair.substr(bar + 1))) told[pair] = tau;
    }
    (*measures)["kendall_tau_b"] = std::move(told);
}

bool stands_for_small(const workshop& of, const group_outcome& group) {
    return group.groups.size() > 1 || group.has_ungrouped_ballots() ||
        (group.cast.ballots > 0 && group.cast.ballots < of.plan().rules.group_limit);
}

// Ballots of voters who chose no group stand as "none".
json group_view(const workshop& of, const item_state& it, const attendance& could, const group_outcome& group,
    const terms_limit& words) {
    std::uint64_t voters = 0;
    for (const std::string& id : group.groups) voters += could.of(id);
    // A small group with nobody to stand with is not named either.
    const bool merged = stands_for_small(of, group);
    const std::string name = merged ? "others" : group.groups.front().empty() ? "none" : group.groups.front();
    // Quorum and eligible voters are the whole room's.
    json result =
        without_matrices(leading_terms_json(group.result, group.cast, {}, it.plan.option_ids, words.terms + 1));
    if (!group.result.terms.empty()) result = with_best_terms(std::move(result), words);
    tell_only(result, {});
    result.erase("approvals");
    json view{{"id", name}, {"ballots", group.cast.ballots}, {"voters", voters}, {"result", std::move(result)}};
    if (merged) view["merged"] = group.groups;
    if (group.result.terms.empty())
        for (const group_figure& figure : group_figures(it.plan, view["result"]))
            view["figures"].push_back(to_json(figure));
    return view;
}

json groups_view(
    const workshop& of, const item_state& it, const vote_round& round, const std::vector<group_outcome>& groups) {
    attendance could = of.could_vote(it, round);
    const terms_limit of_each =
        round.status == item_status::open ? terms_limit{.bytes = groups_bytes_while_open / groups.size()} : on_phones;
    // This view is cached until the next ballot, so the totals of an open round would go out of date. Beside a total,
    // ballots that a reopening moved out of their group would look like people who did not vote.
    const bool has_totals = round.status == item_status::closed && round.list.ungrouped == 0;
    people_by_group people = has_totals ? attendance_by_group(of, it, round) : people_by_group{};
    could.by_group.emplace(ungrouped_ballots, round.list.ungrouped);
    json all = json::array();
    for (const group_outcome& group : groups) {
        all.push_back(group_view(of, it, could, group, of_each));
        if (people.empty()) continue;
        std::uint64_t total = 0;
        for (const std::string& id : group.groups) total += people[id];
        all.back()["of"] = total;
    }
    return all;
}

// With weights, people and points together would tell the groups' ballots apart.
bool has_supporters(const item& vote, const vote_round& round) {
    const ballot_form form = traits_of(vote.method)->ballot;
    return (form == ballot_form::dots || form == ballot_form::points) && !vote.weighting.has_effect() &&
        round.status == item_status::closed && !round.is_opening() && !round.ballots.empty();
}

// `groups` is what groups_view gives.
std::vector<compared_group> compared_groups(const item& vote, const vote_round& round, const json& groups) {
    std::vector<compared_group> all;
    for (const json& group : groups) {
        if (group["result"]["turnout"]["counted"] == 0) continue;
        const auto id = group["id"].get<std::string>();
        const auto voted = round.voted.find(id);
        const bool has_all = voted != round.voted.end() && group["ballots"] == voted->second;
        all.push_back({id, !group.contains("merged") && id != "none", group_figures(vote, group["result"]),
            round.list.ungrouped == 0 || has_all});
    }
    return all;
}

bool has_findings(const workshop& of, const item_state& it, const vote_round& round) {
    return round.status == item_status::closed && !round.is_opening() && !it.plan.options.empty() &&
        !is_by_tables(it.plan) && !it.plan.runoff_of && role_of(of, it) == item_role::priorities;
}

bool fits_tally(const shown_result& shown) { return shown.bytes() + shown.lines.size() <= told_bytes_max; }

void restore_project(shown_result& shown, const shown_result& whole, const std::string& id) {
    const json projects = json::parse(whole.result).value("sheets", json::object());
    if (!projects.contains(id)) return;
    json result = json::parse(shown.result);
    result["sheets"][id] = projects[id];
    std::string before = std::exchange(shown.result, result.dump());
    if (!fits_tally(shown)) shown.result = std::move(before);
}

// If they are too long, each group keeps only its figures.
void add_groups(shown_result& shown, const shown_result& whole) {
    const std::string lines = shown.lines;
    if (const json sheet = json::parse(whole.sheet); sheet.contains("figures")) {
        json with_figures = lines.empty() ? json::object() : json::parse(lines);
        with_figures["figures"] = sheet["figures"];
        shown.lines = with_figures.dump();
    }
    shown.groups = whole.groups;
    if (fits_tally(shown)) return;
    json groups = json::parse(whole.groups);
    for (json& group : groups) group.erase("result");
    shown.groups = groups.dump();
    if (groups.front().contains("figures") && fits_tally(shown)) return;
    shown.groups.clear();
    shown.lines = lines;
}

}  // namespace

shown_result for_phones(const shown_result& whole, const projected_details& details) {
    shown_result shown;
    shown.ballots = whole.ballots;
    shown.is_too_long = whole.is_too_long;
    shown.result = whole.brief.empty() ? whole.result : whole.brief;
    shown.lines = whole.lines;
    if (!details.project.empty() && !whole.brief.empty()) restore_project(shown, whole, std::string(details.project));
    if (details.groups && !whole.groups.empty()) add_groups(shown, whole);
    if (details.explanation) shown.explained = whole.explained;
    if (details.findings) shown.findings = whole.findings;
    if (!fits_tally(shown)) shown.explained = shown.findings = "";
    return shown;
}

shown_result show(
    const workshop& of, const item_state& it, const vote_round& round, const round_result& whole, extent to) {
    // With categories, the leading terms depend on the category of every term.
    const bool is_being_sorted = to == extent::message && round.status == item_status::open &&
        round.stacks.is_sorted() && !has_categories(it.plan);
    const auto nameable = is_being_sorted ? nameable_terms(it.plan, round, whole.total) : std::set<std::string>();
    round_result counted = shown_content(it.plan, round, is_being_sorted ? with_details_of(whole, nameable) : whole);
    const auto merged =
        round.stacks.all().empty() ? std::nullopt : std::optional(with_ideas_merged(it.plan, round, counted));
    shown_result shown;
    shown.ballots = round.withheld_under > 0 ? round.ballots_told() : counted.cast.ballots;
    const terms_limit limit = terms_limit_of(it.plan, round);
    // One term more than a message holds, so that with_best_terms always makes the last cut.
    const std::size_t leading = (is_being_sorted ? std::min(nameable.size(), limit.terms) : limit.terms) + 1;
    const electorate& entitled = counted.entitled ? *counted.entitled : round.box->entitled();
    json result = leading_terms_json(counted.total, counted.cast, entitled, it.plan.option_ids,
        to == extent::message ? leading : counted.total.terms.size());
    if (round.stacks.is_sorted())
        result["topics"] = topics_json(it.plan, round, counted.total, merged ? merged->total : counted.total);
    const bool is_written = !counted.total.terms.empty();
    const json cards = is_written ? count_cards(it.plan, round, counted.total) : json();
    const auto shortened = [&](json all, const terms_limit& most) {
        json best = with_best_terms(std::move(all), most);
        if (best.contains("untold")) best["cards"] = cards;
        return best;
    };
    if (it.plan.option_ids.size() > head_to_head_options_max) result = without_matrices(std::move(result));
    if (is_written && to == extent::message) result = shortened(std::move(result), limit);
    std::set<std::string> named;
    for (const group_outcome& group : counted.groups)
        if (!stands_for_small(of, group)) named.insert(group.groups.front());
    tell_only(result, named);
    const verdict decided = verdict_on(it.plan, round, counted);
    result["decision"] = to_json(decided);
    json ranked;
    if (merged)
        ranked = leading_terms_json(merged->total, merged->cast, round.box->entitled(), {},
            is_being_sorted ? leading : merged->total.terms.size());
    if (merged && is_written && to == extent::message) ranked = with_best_terms(std::move(ranked), limit);
    const sheet drawn = sheet_of(it.plan, merged ? ranked : result, decided, round.status);
    json told = to_json(drawn, it.plan, true);
    // The whole room in the figures of its groups, to stand beside them.
    if (!counted.groups.empty() && counted.total.terms.empty())
        for (const group_figure& figure : group_figures(it.plan, result)) told["figures"].push_back(to_json(figure));
    shown.sheet = told.dump();
    json lines = to_json(drawn, it.plan, false);
    if (!lines.empty()) shown.lines = lines.dump();
    if (to == extent::message) result.erase("approvals");  // the lines have them
    const bool has_cut_topics = result.contains("topics") && result.contains("untold");
    shown.result = result.dump();
    if (shown.result.size() + shown.lines.size() > on_phones.bytes)
        make_brief(shown,
            is_written ? shortened(std::move(result), on_phones)
                       : without_working(std::move(result), shown.lines.size()),
            std::move(lines));
    if (const json why = to_json(explain(of.plan(), it.plan, merged ? *merged : counted)); !why.empty())
        shown.explained = why.dump();
    const auto supporters =
        has_supporters(it.plan, round) ? supporters_by_option(it.plan, round) : std::vector<std::uint64_t>();
    if (!counted.groups.empty()) {
        const json groups = groups_view(of, it, round, counted.groups);
        shown.groups = groups.dump();
        if (has_findings(of, it, round))
            shown.found = findings_of(it.plan, counted, decided, compared_groups(it.plan, round, groups), supporters);
        if (shown.found) shown.findings = to_json(*shown.found, it.plan).dump();
    }
    if (round.status == item_status::closed && (shown.bytes() > told_bytes_max || has_cut_topics))
        shown.tag = to_hex(sha256(shown.result + shown.sheet + shown.groups + shown.explained)).substr(0, 24);
    if (to == extent::message && !supporters.empty()) {
        std::string people = json(supporters).dump();
        if (shown.bytes() + people.size() <= told_bytes_max) shown.supporters = std::move(people);
    }
    if (has_sensitive_sums(it.plan, counted))
        shown.for_public =
            std::make_shared<const shown_result>(show(of, it, round, without_sensitive_sums(it.plan, counted), to));
    return shown;
}

result_finder counting_at_once(const workshop& of) {
    return [&of](const item_state& it, const vote_round& round, picture which) {
        if (round.is_unread()) return std::shared_ptr<const shown_result>();
        return std::make_shared<const shown_result>(
            show(of, it, round, which == picture::frozen ? count(*of.frozen()) : of.count(it, round)));
    };
}

}  // namespace sawt::disclosure
