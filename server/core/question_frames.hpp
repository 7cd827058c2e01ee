// Audience questions as JSON text, for each role. Pure functions; safe on any thread.
#pragma once

#include "server/disclosure/visible_voter.hpp"

#include <string>

namespace sawt::core {

inline constexpr std::size_t questions_frame_bytes_max = 16'000;

// The `questions` message: the top and the newest public questions, and always the one on the projector.
std::string questions_frame(const disclosure::visible_workshop& of);

// A voter's own questions in any state, as a list.
std::string asked_view(const disclosure::visible_voter& of, const std::string& author);

// The answer of GET …/questions: the questions that follow the id `after`, in any state.
std::string questions_page(const disclosure::visible_workshop& of, entry_number after);

}  // namespace sawt::core
