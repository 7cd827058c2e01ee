#include "server/core/project_list.hpp"

#include "server/record/counting/exact_json.hpp"
#include "server/record/results/plan_json.hpp"
#include "server/record/state/project_progress.hpp"

#include <sawt/plan.hpp>

#include <nlohmann/json.hpp>

namespace sawt::core {

namespace {

using nlohmann::json;

json project_row(const disclosure::visible_workshop& of, const plan_project& one, const std::string& money) {
    std::vector<project_update> timeline = one.timeline;
    for (project_update& step : timeline)
        if (!step.news.empty()) step.news = of.with_translations(std::move(step.news));
    json row{{"item", one.item}, {"round", one.round}, {"id", one.id}, {"status", to_text(one.status())},
        {"timeline", timeline_json(timeline)}};
    for (const auto& [name, answer] : {std::pair{"what", &one.what}, {"lead", &one.lead}, {"step", &one.step}}) {
        if (answer->empty()) continue;
        local_text text{{{"", *answer}}};
        if (const auto found = one.translations.find(name); found != one.translations.end())
            text.by_language.insert(text.by_language.end(), found->second.begin(), found->second.end());
        row[name] = *answer;
        for (const auto& [lang, words] : of.with_translations(std::move(text)).by_language)
            if (!lang.empty()) row["translations"][name][lang] = words;
    }
    if (!one.number.empty()) row["number"] = one.number;
    if (!one.by.empty()) row["by"] = one.by;
    if (one.adopted_by) row["adopted_by"] = *one.adopted_by;
    if (one.cost) row["cost"] = cost_json(*one.cost);
    add_register_members(row, one);
    if (one.is_overspent()) row["overspent"] = true;
    if (const auto& funding = one.funding; funding && one.is_chosen) {
        row["funding"] = {{"amount", exact_json(funding->amount)}, {"money", funding->money}};
        if (funding->money != money) row["funding"]["in_other_currency"] = true;
    }
    if (one.spent) row["spent"] = *one.spent;
    if (one.edit_base) row["base"] = *one.edit_base;
    return row;
}

void add_project_rows(
    const disclosure::visible_workshop& of, const plan_objective& objective, const std::string& money, json& rows) {
    const local_text text = of.with_translations(objective.text);
    for (const plan_project& one : objective.projects) {
        const auto round = of.find(one.item, one.round);
        if (one.is_void || (round && round->status() != item_status::closed && !one.approved)) continue;
        json row = project_row(of, one, money);
        row["objective"] = std::string(text.in(""));
        for (const auto& [lang, words] : text.by_language)
            if (!lang.empty()) row["translations"]["objective"][lang] = words;
        row["selected"] = one.is_planned;
        if (round && !round->is_revealed()) row["unrevealed"] = true;
        rows.push_back(std::move(row));
    }
}

}  // namespace

std::string project_list(const disclosure::visible_workshop& of) {
    const strategy_plan plan = of.plan();
    json rows = json::array();
    for_each_priority(plan, [&](const plan_objective& priority) { add_project_rows(of, priority, plan.money, rows); });
    if (rows.empty()) return {};
    json list{{"languages", of.heading().languages}, {"money", plan.money}, {"projects", std::move(rows)}};
    add_register_members(list, plan);
    if (plan.totals.spent) list["spent"] = exact_json(*plan.totals.spent);
    return list.dump();
}

}  // namespace sawt::core
