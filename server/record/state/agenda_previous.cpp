// Reads and writes the agenda's member `previous`.
#include "agenda_file.hpp"

namespace sawt {

previous_ranking agenda_file::read_previous(const node& from) {
    from.is_object_of({"item", "date", "ranks"});
    previous_ranking previous;
    if (from.value.empty()) return previous;
    previous.item = from.at("item").id();
    const node date = from.at("date");
    if (!date.value.is_string() || !is_iso_date(date.value.get_ref<const std::string&>()))
        refuse(date.path, R"(must be a date such as "2026-11-24")");
    previous.date = date.value.get<std::string>();
    const node ranks = from.at("ranks");
    for (std::size_t i = 0; i < ranks.is_list(options_max).value.size(); ++i) {
        const node line = ranks.element(i);
        line.is_object_of({"text", "rank"});
        previous.lines.push_back(
            {text(line.at("text")), static_cast<std::uint32_t>(line.at("rank").whole(1, options_max))});
    }
    return previous;
}

nlohmann::json to_json(const previous_ranking& previous) {
    nlohmann::json file{{"item", previous.item}, {"date", previous.date}, {"ranks", nlohmann::json::array()}};
    for (const previous_ranking::line& one : previous.lines)
        file["ranks"].push_back({{"text", to_json(one.text)}, {"rank", one.rank}});
    return file;
}

}  // namespace sawt
