#include "server/transfer/zip_members.hpp"

#include "server/zip/zip_input.hpp"

namespace sawt::transfer {

std::optional<file_problem> for_each_member(const platform::file& zip, const member_visitor& visit) {
    hall::zip_input members(zip);
    const next_piece next = [&] { return members.read(); };
    while (const auto name = members.next_member()) {
        auto why = visit(*name, next);
        if (members.has_failed()) return damaged_file("a part of it cannot be unpacked");
        if (why) return why;
    }
    if (members.has_failed()) return damaged_file("it is not a complete ZIP archive");
    return std::nullopt;
}

std::optional<std::string> read_whole(const next_piece& next, std::uint64_t bytes_max) {
    std::string whole;
    for (std::string_view piece = next(); !piece.empty(); piece = next())
        if (whole.append(piece).size() > bytes_max) return std::nullopt;
    return whole;
}

}  // namespace sawt::transfer
