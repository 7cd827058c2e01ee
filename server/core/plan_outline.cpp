#include "server/core/plan_outline.hpp"

#include "server/record/counting/exact_json.hpp"
#include "server/record/plan/project_list.hpp"
#include "server/record/results/plan_json.hpp"

#include <sawt/plan.hpp>

#include <nlohmann/json.hpp>

#include <algorithm>

namespace sawt::core {

namespace {
namespace outline {

using nlohmann::json;

json funding_json(const funding_status& of) {
    return {{"committed", exact_json(of.committed)}, {"requested", exact_json(of.requested)},
        {"surplus", exact_json(of.surplus)}, {"needed", cost_json(of.needed)}};
}

void add_progress(json& to, const std::string& target, const plan_details& details) {
    for (const plan_indicator& one : details.indicators)
        if (const auto share = one.progress()) to[target + ":indicator/" + one.id] = exact_json(*share);
}

json project_outline(const plan_project& one) {
    using planning::answer_text, planning::property;
    const json whole = project_json(one);
    json project{{"target", content_target(one)}, {"number", one.number},
        {"text", to_json(answer_text(one, property::what))}, {"funding", funding_json(funding_of(one))}};
    if (whole.contains("sign")) project["sign"] = to_json(answer_text(one, property::sign));
    if (whole.contains("lead")) project["lead"] = to_json(answer_text(one, property::lead));
    for (const char* name : {"by", "cost"})
        if (whole.contains(name)) project[name] = whole[name];
    return project;
}

}  // namespace outline
}  // namespace

std::vector<std::string> concerns_about(const std::vector<option_reasons>& all, const std::string& option) {
    constexpr std::size_t concerns_max = 5;
    std::vector<std::string> concerns;
    if (const auto about = std::ranges::find(all, option, &option_reasons::option); about != all.end())
        for (std::size_t i = 0; i < std::min(about->against.size(), concerns_max); ++i)
            concerns.push_back(about->against[i].text);
    return concerns;
}

std::string plan_outline(const disclosure::visible_workshop& of) {
    using nlohmann::json;
    const strategy_plan plan = of.plan_with_content();
    json view{{"entry", of.last_entry()}, {"money", plan.money}, {"fields", json::object()},
        {"objectives", json::array()}, {"progress", json::object()},
        {"funding", outline::funding_json(funding_of(plan))},
        {"limits",
            {{"line", plan_line_max}, {"sentence", plan_sentence_max}, {"text", plan_text_max},
                {"paragraph", plan_paragraph_max}, {"rows", plan_rows_max}}}};
    view["languages"] = of.heading().languages;
    view["translations"] = json::object();
    for (const auto& [key, field] : of.plan_content()) {
        view["fields"][key] = {{"value", field.value}, {"entry", field.entry}};
        if (!key.ends_with("/name") && !key.ends_with("/unit")) continue;
        for (const auto& [language, text] : of.with_translations({{{"", field.value}}}).by_language)
            if (!language.empty()) view["translations"][field.value][language] = text;
    }
    if (plan.totals.cost) view["cost"] = cost_json(*plan.totals.cost);
    if (plan.vision) view["vision"] = to_json(plan.vision->text);
    outline::add_progress(view["progress"], "strategy", plan.added.goal);
    std::map<std::string, std::vector<option_reasons>> reasons;
    for (const std::string& vote : plan.priority_votes) reasons[vote] = of.reasons_about(vote);
    for (std::size_t at = 0; at < plan.objectives.size(); ++at) {
        const plan_objective& one = plan.objectives[at];
        if (!one.annulled.empty()) continue;
        json objective{{"target", content_target(one)}, {"number", std::to_string(at + 1)},
            {"text", to_json(of.with_translations(one.text))}, {"item", one.item}, {"people", one.people},
            {"ballots", one.ballots}, {"concerns", concerns_about(reasons[one.item], one.option)},
            {"projects", json::array()}};
        outline::add_progress(view["progress"], content_target(one), one.details);
        for (const plan_project& project : one.projects) {
            if (!project.is_planned) continue;
            objective["projects"].push_back(outline::project_outline(project));
            outline::add_progress(view["progress"], content_target(project), project.details);
        }
        view["objectives"].push_back(std::move(objective));
    }
    return view.dump();
}

}  // namespace sawt::core
