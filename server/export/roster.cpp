#include "server/export/roster.hpp"

#include <sawt/cards.hpp>

#include <nlohmann/json.hpp>

#include <algorithm>
#include <set>

namespace sawt::exporting {

namespace {

bool is_roster_member(const std::string& name, const nlohmann::json& value) {
    if (name == "card") return value.is_number_unsigned();
    if (name == "present") return value.is_boolean();
    return (name == "name" || name == "org" || name == "proxy") && value.is_string();
}

bool is_roster_row(const nlohmann::json& row) {
    if (!row.is_object() || !row.contains("card")) return false;
    const auto members = row.items();
    return std::all_of(members.begin(), members.end(),
        [](const auto& member) { return is_roster_member(member.key(), member.value()); });
}

}  // namespace

std::variant<std::vector<roster_row>, roster_problem> read_roster_rows(
    const nlohmann::json& rows, std::uint64_t issued) {
    using kind = roster_problem::kind;
    if (!rows.is_array()) return roster_problem{kind::malformed, "rows must be a list"};
    if (rows.size() > cards_max) return roster_problem{kind::too_big, ""};
    std::vector<roster_row> all;
    std::set<std::uint64_t> seen;
    for (const nlohmann::json& row : rows) {
        if (!is_roster_row(row))
            return roster_problem{kind::malformed,
                "rows[" + std::to_string(all.size()) +
                    "] must have a card number, and may have the texts name, org and proxy, and the flag present"};
        const auto card = row.at("card").get<std::uint64_t>();
        if (card == 0 || card > issued) return roster_problem{kind::unknown_card, std::to_string(card)};
        if (!seen.insert(card).second) return roster_problem{kind::repeated_card, std::to_string(card)};
        all.push_back({static_cast<std::uint32_t>(card), row.value("name", ""), row.value("org", ""),
            row.value("proxy", ""), row.value("present", false)});
        if (std::max({all.back().name.size(), all.back().org.size(), all.back().proxy.size()}) > roster_cell_bytes_max)
            return roster_problem{kind::long_cell, std::to_string(card)};
    }
    if (roster_json(all).dump().size() > roster_bytes_max) return roster_problem{kind::too_big, ""};
    return all;
}

nlohmann::json roster_json(const std::vector<roster_row>& rows) {
    nlohmann::json all = nlohmann::json::array();
    for (const roster_row& one : rows) {
        nlohmann::json row{{"card", one.card}, {"name", one.name}};
        if (!one.org.empty()) row["org"] = one.org;
        if (!one.proxy.empty()) row["proxy"] = one.proxy;
        if (one.is_present) row["present"] = true;
        all.push_back(std::move(row));
    }
    return all;
}

}  // namespace sawt::exporting
