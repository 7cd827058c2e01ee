// A request to duplicate a workshop, and the agenda that the duplicate starts with. Pure.
#pragma once

#include <sawt/agenda_json.hpp>

#include <optional>
#include <string>
#include <variant>

namespace sawt::hall {

struct copy_request {
    std::string source;  // the workshop's code
    agenda_copy as = agenda_copy::as_template;
    std::string id;  // idempotency key; may be empty
    bool rehearsal = false;
    std::optional<local_text> title;
};

// Whether the body of POST /api/workshops asks for a copy, and is not an agenda file.
bool is_copy_request(const nlohmann::json& body);

std::variant<copy_request, agenda_problem> read_copy_request(const nlohmann::json& body);

// The text of the duplicate's agenda file.
std::string agenda_for_copy(const workshop& source, const copy_request& wanted);

}  // namespace sawt::hall
