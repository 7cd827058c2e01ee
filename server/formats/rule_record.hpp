// What Sawt adds to an exported file so that it counts to the same result when read back: the method, its parameters,
// the option ids, and the numbers of blank and invalid ballots. It is one line of JSON that other programs skip.
#pragma once

#include "server/formats/election.hpp"

#include <span>
#include <string_view>

namespace sawt::formats {

// Leaves out the parameters in `native`, which the format has its own place for.
std::string rule_record_text(const election& of, std::span<const std::string_view> native = {});

// The notes and the record as "#" comment lines.
std::string rule_comments(const election& of, std::span<const std::string_view> native = {});

// Holds a file's record until its candidates are known. Throws a file_problem if the record is damaged.
class rule_record {
public:
    void read(std::string_view json_text, std::size_t line);

    // Reads the record if this line is the comment that holds it.
    void read_comment(std::string_view comment, std::size_t line);

    // Does nothing for a file without a record.
    void apply_to(election& into) const;

private:
    void apply_ids(election& into) const;

    std::optional<nlohmann::json> record_;
    std::size_t line_ = 0;
};

}  // namespace sawt::formats
