// Splits a log file into lines for an audit, piece by piece, so that a log larger than the memory can be verified. It
// accepts UTF-8 and UTF-16. One owner; the audit must outlive it.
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

private:
    void add_utf16(std::string_view bytes);
    void add_utf8(std::string_view text);

    audit& into_;
    std::optional<text_encoding> encoding_;
    std::string undecoded_;  // the start of the file until its encoding is known, then an incomplete UTF-16 character
    std::string line_;
    std::uint64_t bytes_ = 0;
};

}  // namespace sawt
