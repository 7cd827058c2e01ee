// The member `topics` of a result. A message may omit most ideas, so each topic has its own text and count. Pure.
#pragma once

#include <sawt/content.hpp>

#include <nlohmann/json_fwd.hpp>

#include <set>
#include <string>

namespace sawt::disclosure {

// The largest topic comes first. `shown` comes from shown_content. `named` is a result that has the first term of each
// topic: the same, or the much shorter one of with_ideas_merged.
nlohmann::json topics_json(const item& vote, const vote_round& round, const outcome& shown, const outcome& named);

// Drops the smallest topics until the others fit. Returns the bytes that they take without their terms.
std::size_t keep_leading_topics(nlohmann::json& topics, std::size_t bytes_max);

// The most bytes that the hashes of omitted terms can take; 0 if there are too many for a message.
std::size_t omitted_hashes_bytes(const nlohmann::json& topics);

// Removes all other terms. Their hashes let a phone find the topic of its own idea.
void keep_topic_terms(nlohmann::json& topics, const std::set<std::string>& kept, bool with_hashes);

}  // namespace sawt::disclosure
