// Splits a log file into lines for an audit, piece by piece, so that a log larger than the memory can be verified.
// One owner; the audit must outlive it.
#pragma once

#include <sawt/audit.hpp>
#include <sawt/text_input.hpp>

#include <optional>
#include <string>
#include <string_view>

namespace sawt {

class log_file_reader {
public:
    explicit log_file_reader(audit& into) : into_(into) {}

    // The next bytes of the file. False once so much was read without finding a log that the rest can be skipped.
    bool add(std::string_view bytes);

    // Call it once, before audit::finish.
    void finish();

    // Set if the first line, which has the agenda, is not UTF-8. An editor may then have saved the file in another
    // encoding.
    const std::optional<text_problem>& encoding_problem() const { return encoding_problem_; }

private:
    audit& into_;
    bool is_first_line_ = true;
    std::optional<text_problem> encoding_problem_;
    std::string line_;
    std::uint64_t bytes_ = 0;
};

}  // namespace sawt
