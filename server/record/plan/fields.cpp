#include "server/record/plan/fields.hpp"

#include "server/record/plan/released_commands.hpp"

namespace sawt::planning {

namespace {

template <class Map, class Key> const typename Map::mapped_type& found_or_empty(const Map& map, Key key) {
    static const typename Map::mapped_type empty{};
    const auto found = map.find(key);
    return found == map.end() ? empty : found->second;
}

}  // namespace

const register_subject& subject_in(const plan_register& all, std::string_view id) {
    return found_or_empty(all.subjects, id);
}

const register_row& row_at(const plan_register& all, const field_address& address) {
    const register_subject& subject = subject_in(all, address.subject);
    if (!address.indicator.empty()) return found_or_empty(subject.indicators, std::string_view(address.indicator));
    return address.funding.empty() ? subject.own : found_or_empty(subject.funding, std::string_view(address.funding));
}

const property_history& history_of(const register_row& row, property field) { return found_or_empty(row, field); }

const std::vector<plan_change>& changes_of(const register_row& row, property field, std::string_view key) {
    return found_or_empty(history_of(row, field), key);
}

void record_change(plan_register& all, const field_address& address, plan_value value, const shared_source& source) {
    const auto [place, is_new] = all.subjects.try_emplace(address.subject);
    if (is_new && is_added_project(address.subject)) all.added_projects.push_back(address.subject);
    register_row* row = &place->second.own;
    if (!address.indicator.empty()) row = &place->second.indicators[address.indicator];
    if (!address.funding.empty()) row = &place->second.funding[address.funding];
    (*row)[address.field][address.key].push_back({source, std::move(value)});
    ++all.changes;
    if (all.edits.empty() || all.edits.back().first != source->entry) all.edits.emplace_back(source->entry, source->at);
    update_released_fields(all, address, source->entry);
}

void for_each_field(const plan_register& all, field_address row, const field_visitor& visit) {
    for (const auto& [field, history] : row_at(all, row))
        for (const auto& [key, changes] : history) {
            row.field = field;
            row.key = key;
            visit(row, changes.back());
        }
}

void for_each_field(const plan_register& all, const field_visitor& visit) {
    for (const auto& [id, subject] : all.subjects) {
        for_each_field(all, {id}, visit);
        for (const auto& row : subject.indicators) for_each_field(all, {.subject = id, .indicator = row.first}, visit);
        for (const auto& row : subject.funding) for_each_field(all, {.subject = id, .funding = row.first}, visit);
    }
}

}  // namespace sawt::planning
