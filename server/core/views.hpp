// The parts of a workshop as JSON, written from what the disclosure policy lets one audience know. Pure.
#pragma once

#include "server/core/message.hpp"
#include "server/disclosure/visible_workshop.hpp"

#include <nlohmann/json_fwd.hpp>

#include <initializer_list>
#include <string>
#include <string_view>
#include <utility>

namespace sawt::core {

using disclosure::extent;
using disclosure::item_scope;
using disclosure::result_finder;
using disclosure::visible_item;
using disclosure::visible_round;
using disclosure::visible_workshop;

disclosure::audience audience_of(role who, bool on_tablet = false);

// The workshop itself, without items and stage.
nlohmann::json head_view(const visible_workshop& of);

nlohmann::json workshop_view(const visible_workshop& of);
nlohmann::json item_view(const visible_item& it);
nlohmann::json stage_view_of(const visible_workshop& of);

// The view of a workshop or of an item with each text in only the first of these languages that it has, or else in any
// one. Unchanged if `in` is empty.
nlohmann::json in_language(nlohmann::json view, std::span<const std::string> in);

// An object's text with more members, each of them JSON text already; those that are empty are left out.
std::string with_members(
    const nlohmann::json& object, std::initializer_list<std::pair<const char*, std::string_view>> more);

// The ids of the items, in agenda order.
nlohmann::json order_view(const visible_workshop& of);

// The closed votes whose results the reader may see, in agenda order.
nlohmann::json history_view(const visible_workshop& of);

// The newest state of one round, as a `tally` message. As a message it has at most 32 KB; as a document it is whole.
std::string tally_view(const visible_round& round, const result_finder& results, extent to = extent::message);

// The answer of GET …/results.
std::string results_view(const visible_workshop& of, const result_finder& results);

}  // namespace sawt::core
