// One line on standard error that shows how far an export is. Silent unless standard error is a terminal.
#pragma once

#include "server/platform/process.hpp"

#include <cstdio>
#include <string>

namespace sawt::cli {

class export_progress {
public:
    void show(int percent) {
        if (!is_terminal_) return;
        const std::string line = "Exporting: " + std::to_string(percent) + "%";
        width_ = line.size();
        print("\r" + line);
    }

    // Call before anything else is printed.
    void erase() {
        if (width_ > 0) print("\r" + std::string(width_, ' ') + "\r");
        width_ = 0;
    }

private:
    // Not through std::cerr, whose guard (terminal.hpp) replaces carriage returns.
    static void print(const std::string& text) { (void)std::fputs(text.c_str(), stderr); }

    bool is_terminal_ = platform::is_terminal(platform::stream::errors);
    std::size_t width_ = 0;
};

}  // namespace sawt::cli
