// A request to duplicate a workshop, and what the duplicate starts with.
#pragma once

#include "server/export/roster.hpp"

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

struct copy_content {
    struct card {
        std::uint32_t number = 0;  // in the source
        std::string group;
    };
    std::string agenda;       // the text of its file
    std::vector<card> cards;  // for the same group: the valid ones, which are numbered from 1 in the copy
};

copy_content content_for_copy(const workshop& source, const copy_request& wanted);

// The commands that issue the copy's cards.
std::vector<act> card_commands(const copy_content& content);

// Names and organisations stay. Check-ins and proxies were for one day.
std::vector<exporting::roster_row> roster_for_copy(
    const copy_content& content, const std::vector<exporting::roster_row>& rows);

}  // namespace sawt::hall
