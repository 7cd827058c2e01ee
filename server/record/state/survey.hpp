// What a self-paced survey may contain and do. Pure functions.
#pragma once

#include <sawt/workshop.hpp>

#include <span>

namespace sawt {

inline constexpr std::size_t survey_questions_max = 30;
inline constexpr std::size_t survey_bytes_max = std::size_t{64} * 1024;  // per language: phones get it all at once
inline constexpr std::uint32_t survey_seconds_max = 60 * 86400;

// Why these items cannot be a survey; nothing if they can, or if the agenda is not self-paced.
std::optional<agenda_problem> survey_problem(const agenda& plan, std::span<const item* const> items);

// The same for the agenda's own items.
std::optional<agenda_problem> survey_problem(const agenda& plan);

// Why a survey refuses a command on its items; nothing if it does not, or if the workshop is no survey.
std::optional<refusal> check_survey_command(const workshop& state, const act& command);

}  // namespace sawt
