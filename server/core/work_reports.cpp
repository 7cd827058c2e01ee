#include "server/core/work_reports.hpp"

#include <nlohmann/json.hpp>

namespace sawt::core {

nlohmann::json work_json(const std::vector<disclosure::work_report>& reports) {
    nlohmann::json list = nlohmann::json::array();
    for (const disclosure::work_report& one : reports) {
        list.push_back({{"role", one.role}, {"page", one.page}, {"task", one.task}});
        if (!one.item.empty()) list.back()["item"] = one.item;
        if (one.round != 0) list.back()["round"] = one.round;
        if (!one.detail.empty()) list.back()["detail"] = one.detail;
    }
    return list;
}

std::vector<disclosure::work_report> read_work(const nlohmann::json& list) {
    std::vector<disclosure::work_report> reports;
    for (const nlohmann::json& one : list)
        reports.push_back({one.value("role", ""), one.value("page", ""), one.value("task", ""), one.value("item", ""),
            one.value("round", round_number{0}), one.value("detail", "")});
    return reports;
}

}  // namespace sawt::core
