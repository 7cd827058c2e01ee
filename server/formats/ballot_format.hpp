// The ballot formats of other voting programs. Each has one source file with its reader and its writer. Pure.
#pragma once

#include "server/formats/election.hpp"

#include <span>
#include <string_view>

namespace sawt::formats {

struct written_file {
    std::string text;
    std::string extension;  // with its dot
};

// A reader passes each line of ballots to `each`, and returns the rest of the file. It takes UTF-8 with "\n" line ends.
// A writer takes ballots of weight 1. Both throw a file_problem.
using format_reader = election(std::string_view text, const ballot_sink& each);
using format_writer = written_file(const election& of, std::span<const ballot_line> ballots);

format_reader read_abif, read_blt, read_pabulib, read_preflib;
format_writer write_abif, write_blt, write_pabulib, write_preflib;

struct ballot_format {
    std::string_view name;        // as --format takes it
    std::string_view extensions;  // each between spaces
    std::string_view forms;       // the ballot forms that it can hold, each between spaces
    format_reader* read;
    format_writer* write;
};

std::span<const ballot_format> ballot_formats();

// These return null if there is no such format.
const ballot_format* format_named(std::string_view name);
const ballot_format* format_by_extension(std::string_view path);
const ballot_format* format_by_content(std::string_view text);

}  // namespace sawt::formats
