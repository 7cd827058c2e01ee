// Why a workshop file cannot be written or imported.
#pragma once

#include <boost/system/error_code.hpp>

#include <string>

namespace sawt::transfer {

struct file_problem {
    std::string reason;    // an error of the HTTP API, and the key of its text in the message catalogues
    std::string detail{};  // in English; may be empty
};

inline file_problem storage_problem(const boost::system::error_code& why) { return {"file-storage", why.message()}; }
inline file_problem damaged_file(std::string detail) { return {"file-damaged", std::move(detail)}; }

}  // namespace sawt::transfer
