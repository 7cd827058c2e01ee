// Reading an agenda file member by member, so that every complaint names its place. Only for the readers of agenda.cpp:
// what they throw is an agenda_problem.
#pragma once

#include <sawt/agenda.hpp>

#include <nlohmann/json.hpp>

#include <algorithm>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace sawt::agenda_file {

[[noreturn]] inline void refuse(std::string path, std::string problem) {
    throw agenda_problem{std::move(path), std::move(problem)};
}

// A value of the file together with its path, so that every complaint can name its place.
struct node {
    const nlohmann::json& value;
    std::string path;

    node at(const char* name) const {
        const auto found = value.find(name);
        if (found == value.end()) refuse(inside(name), "is missing");
        return {*found, inside(name)};
    }
    std::optional<node> maybe(std::string_view name) const {
        const auto found = value.find(name);
        if (found == value.end()) return std::nullopt;
        return node{*found, inside(name)};
    }
    node element(std::size_t i) const { return {value[i], path + "[" + std::to_string(i) + "]"}; }
    std::string inside(std::string_view name) const {
        return path.empty() ? std::string(name) : path + "." + std::string(name);
    }

    // A member that nobody reads is nearly always a misspelt one, and a misspelt rule must not silently not apply.
    void is_object_of(std::initializer_list<std::string_view> known) const {
        if (!value.is_object()) refuse(path.empty() ? "(the file)" : path, "must be an object {…}");
        for (const auto& [name, unused] : value.items())
            if (std::find(known.begin(), known.end(), name) == known.end()) {
                std::string names;
                for (const auto one : known) names.append(names.empty() ? "" : ", ").append(one);
                throw agenda_problem{inside(name), "is not a known field; known fields: " + names, false, true};
            }
    }
    const node& is_list(std::size_t most) const {
        if (!value.is_array()) refuse(path, "must be a list […]");
        if (value.size() > most)
            refuse(path,
                "has " + std::to_string(value.size()) + " entries; at most " + std::to_string(most) + " are allowed");
        return *this;
    }
    std::string id() const {
        if (!value.is_string() || !is_id(value.get_ref<const std::string&>()))
            refuse(path, "must be an id: 1 to 64 characters a-z A-Z 0-9 - _");
        return value.get<std::string>();
    }
    bool yes_or_no() const {
        if (!value.is_boolean()) refuse(path, "must be true or false");
        return value.get<bool>();
    }
    std::uint64_t whole(std::uint64_t least, std::uint64_t most) const {
        if (!value.is_number_integer() || value < least || value > most)
            refuse(path, "must be a whole number from " + std::to_string(least) + " to " + std::to_string(most));
        return value.get<std::uint64_t>();
    }
    std::string one_of(const std::vector<std::string_view>& words) const {
        if (value.is_string() &&
            std::find(words.begin(), words.end(), value.get_ref<const std::string&>()) != words.end())
            return value.get<std::string>();
        std::string list;
        for (const auto word : words) list.append(list.empty() ? "\"" : ", \"").append(word).append("\"");
        refuse(path, "must be one of " + list);
    }
};

// A text of at most text_bytes_max, not empty.
std::string one_text(const node& from);

local_text text(const node& from);
local_text text_or_empty(const std::optional<node>& from);
outdated_texts read_outdated(const node& from);
original_languages read_originals(const node& from);

// Replaces the translations of each wording that `from` has. An empty object removes them.
void change_translations(const node& from, text_translations& all);

// Six digits, as text.
std::string workshop_code(const node& from);

// A PNG file as a data address. Only its head is read: nothing here unpacks a picture.
host_logo read_logo(const node& from);

picture_ref read_picture(const node& from);
branding read_branding(const node& from);

// An empty object gives an empty ranking.
previous_ranking read_previous(const node& from);

reviewed_plan read_reviewed_plan(const node& from);
meeting_rules read_meeting(const node& from, bool has_cards);

// Sets `runoff_of` and `based_on`.
void read_links(const node& from, item& vote);

// Sets `decides`, `in_favour`, `priorities` and `role` of a vote whose method and options have been read.
void read_purpose(const node& from, item& vote);

// Refuses settings that a number question or a request for reasons cannot have. Call it after read_purpose.
void check_question_type(const node& from, const item& vote);

}  // namespace sawt::agenda_file
