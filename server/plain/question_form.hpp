// The form of the no-JavaScript client for asking an audience question, with the voter's own questions. Pure.
#pragma once

#include "server/plain/shell.hpp"

namespace sawt::plain_form {

struct question_form {
    std::string key;     // shows that the form is this voter's own
    std::string serial;  // the same form sent twice is one question
    std::string text;    // stays in the field
    std::string notice;  // HTML, or empty
};

// `welcome` answers a hello that subscribed to questions.
std::string question_html(const wording& say, const address& here, const json& welcome, const question_form& form);

}  // namespace sawt::plain_form
