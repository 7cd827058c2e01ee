#include "server/hall/prepared.hpp"

#include "server/record/state/command_table.hpp"

#include <sawt/agenda.hpp>
#include <sawt/canonical.hpp>
#include <sawt/merkle.hpp>

#include <nlohmann/json.hpp>

#include <algorithm>

namespace sawt::hall {

namespace {

using nlohmann::json;

bool prepares(deed what) { return properties_of(what).has(command_flag::prepares); }

const json* item_of(const json& items, const json& id) {
    const auto found = std::find_if(items.begin(), items.end(), [&](const json& one) { return one["id"] == id; });
    return found == items.end() ? nullptr : &*found;
}

void compare_items(const json& before, const json& now, std::vector<std::string>& all) {
    const auto told = [&](const json& one, const char* how) {
        all.push_back("item " + one["id"].get<std::string>() + " (" + how + ")");
    };
    for (const json& one : now) {
        const json* old = item_of(before, one["id"]);
        if (old == nullptr)
            told(one, "new");
        else if (*old != one)
            told(one, "changed");
    }
    for (const json& one : before)
        if (item_of(now, one["id"]) == nullptr) told(one, "gone");
}

}  // namespace

std::variant<nlohmann::json, agenda_problem> read_agenda_file(const std::string& agenda_text) {
    auto parsed = parse_json_file(agenda_text, agenda_limits);
    auto* file = std::get_if<json>(&parsed);
    if (file == nullptr) return agenda_problem{"(the file)", std::get<text_problem>(parsed).text};
    const auto read = read_agenda(*file);
    if (const auto* why = std::get_if<agenda_problem>(&read)) return *why;
    if (!canonical(*file))
        return agenda_problem{"(the file)", "contains a decimal number; write fractions as text, such as \"3/2\""};
    return std::move(*file);
}

json whole_agenda(json file) {
    file.emplace("groups", json::array());
    file.emplace("settings", json::object());
    file.emplace("letterhead", json::object());
    file.emplace("sample", false);
    if (file.value("branding", json::object()).empty()) file.erase("branding");
    for (const char* member : {"outdated", "originals", "meeting"})
        if (file.value(member, json::object()).empty()) file.erase(member);
    if (file["settings"].value("admission", "") == "open") file["settings"].erase("admission");
    if (!file["settings"].value("self_paced", false)) file["settings"].erase("self_paced");
    return file;
}

std::string agenda_replacement(json file, const agenda& current) {
    file = whole_agenda(std::move(file));
    if (!current.look.empty()) file.emplace("branding", json::object());
    if (!current.outdated.empty()) file.emplace("outdated", json::object());
    if (!current.originals.empty()) file.emplace("originals", json::object());
    if (current.meeting) file.emplace("meeting", json::object());
    if (current.rules.cards) file["settings"].emplace("admission", "open");
    if (current.rules.self_paced) file["settings"].emplace("self_paced", false);
    return canonical(file).value();
}

void prepared::see(const event& what) {
    if (const auto* made = std::get_if<workshop_made>(&what)) {
        agenda_ = made->agenda;
    } else if (const auto* done = std::get_if<act>(&what)) {
        if (done->what == deed::agenda && done->by == "server")
            agenda_ = done->body;
        else
            touched_ = touched_ || prepares(done->what);
    } else {
        touched_ = true;
    }
}

std::string agenda_digest(const json& file) { return to_hex(sha256(canonical(whole_agenda(file)).value())); }

std::string prepared::digest() const { return has_agenda() ? agenda_digest(json::parse(agenda_)) : digest_; }

std::vector<std::string> prepared::differences(const json& file) const {
    const json before = whole_agenda(json::parse(agenda_)), now = whole_agenda(file);
    std::vector<std::string> all;
    for (const char* member : {"title", "languages", "groups", "settings", "letterhead", "sample"})
        if (before[member] != now[member]) all.emplace_back(member);
    for (const char* member : {"branding", "outdated", "originals", "translations", "previous"})
        if (before.value(member, json()) != now.value(member, json())) all.emplace_back(member);
    compare_items(before["items"], now["items"], all);
    if (all.empty() && before != now) all.emplace_back("order of items");
    return all;
}

}  // namespace sawt::hall
