#include "server/cli/input_file.hpp"

#include <cerrno>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <new>
#include <vector>

namespace sawt::cli {

namespace {

std::variant<std::string, text_problem> read_limited(const std::string& path, std::size_t bytes_max) {
    const std::string limit = "at most " + std::to_string(bytes_max) + " are allowed";
    std::string bytes;
    std::ifstream file;
    if (path != "-") {
        std::error_code unknown;
        if (std::filesystem::is_directory(path, unknown)) return text_problem{"cannot be read: it is a folder"};
        file.open(path, std::ios::binary);
        if (!file) return text_problem{"cannot be read: " + std::generic_category().message(errno)};
        const std::uintmax_t size = std::filesystem::file_size(path, unknown);  // a pipe has none
        if (!unknown && size > bytes_max) return text_problem{"has " + std::to_string(size) + " bytes; " + limit};
        if (!unknown) bytes.reserve(size);
    }
    std::istream& from = path == "-" ? std::cin : file;
    std::vector<char> piece(small_file_bytes_max);
    while (from.read(piece.data(), static_cast<std::streamsize>(piece.size())) || from.gcount() > 0) {
        const auto count = static_cast<std::size_t>(from.gcount());
        if (bytes.size() + count > bytes_max) return text_problem{"has too many bytes; " + limit};
        bytes.append(piece.data(), count);
    }
    if (from.bad()) return text_problem{"cannot be read to its end"};
    return decode_text(std::move(bytes));
}

}  // namespace

std::variant<std::string, text_problem> read_text_file(const std::string& path, std::size_t bytes_max) {
    std::variant<std::string, text_problem> read;
    try {
        read = read_limited(path, bytes_max);
    } catch (const std::bad_alloc&) {
        read = text_problem{"does not fit into the available memory"};
    }
    if (auto* problem = std::get_if<text_problem>(&read))
        problem->text.insert(0, (path == "-" ? "standard input" : path) + " ");
    return read;
}

}  // namespace sawt::cli
