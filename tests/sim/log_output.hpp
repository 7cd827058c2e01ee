// With the argument --logs after SEEDS and FIRST, a simulation prints each log for recount.test.mjs.
#pragma once

#include "tests/sim/node.hpp"

#include "server/core/views.hpp"

#include <nlohmann/json.hpp>

#include <iostream>

namespace sawt::sim {

inline bool wants_logs(int argc, char** argv) { return argc > 3 && std::string_view(argv[3]) == "--logs"; }

// One line of JSON: the log, the entries that the state machine refuses, and the results that an organiser gets.
inline void print_log(unsigned long seed, const world& of) {
    workshop state;
    std::string log;
    std::vector<entry_number> refused;
    for (const log::placed& one : of.entries) {
        const entry what{one.at.number, whole_minute(one.time), one.what->what()};
        const std::string line = to_line(what);
        if (leaf_hash(line) != one.at.leaf) throw std::runtime_error("an entry does not match its leaf");
        if (state.apply(what, one.at.leaf).refused) refused.push_back(what.number);
        log.append(line).append("\n");
    }
    const auto results = nlohmann::json::parse(
        core::results_view({state, disclosure::audience::organiser}, disclosure::counting_at_once(state)));
    std::cout << nlohmann::json{{"seed", seed}, {"log", log}, {"refused", refused}, {"results", results}} << "\n";
}

}  // namespace sawt::sim
