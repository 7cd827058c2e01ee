// The attendance sheet as an Excel file: one row for each voting card, ready to print and sign. Blocks.
#pragma once

#include "server/export/roster.hpp"
#include "server/export/voice.hpp"
#include "server/platform/file.hpp"

#include <boost/system/result.hpp>

namespace sawt::hall {

struct attendance_line {
    std::uint32_t card = 0;
    std::string group;  // its name; "" for none
    bool was_claimed = false;
    bool is_revoked = false;
};

// The group is the card's own, or else the one that its holder chose.
std::vector<attendance_line> attendance_lines(const exporting::voice& in, const workshop& of);

boost::system::result<platform::file> make_attendance_sheet(const exporting::voice& in, const std::string& title,
    const std::vector<attendance_line>& cards, const std::vector<exporting::roster_row>& listed);

}  // namespace sawt::hall
