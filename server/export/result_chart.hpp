// A vote's result as the data of a bar chart, for the Word and PowerPoint files. Pure.
#pragma once

#include "server/export/minutes.hpp"
#include "server/export/voice.hpp"

#include <optional>
#include <string>
#include <vector>

namespace sawt::exporting {

struct result_chart {
    struct series {
        std::string name;
        std::vector<std::optional<double>> values;  // by category, rounded as they are printed
    };
    struct category {
        std::string label;
        bool is_adopted = false;
    };

    std::string title;
    std::vector<category> categories;  // best first; empty if there is nothing to chart
    std::vector<series> all_series;    // several are stacked
    bool are_shares = false;           // values are from 0 to 1
    bool is_best_first = false;        // of stacked series
};

// The charts of one result, each with at most `rows_max` bars. Of written responses, only the most frequent ones.
std::vector<result_chart> result_charts(const voice& in, const decision& of, std::size_t rows_max);

// "38 of 40"
std::string ballots_text(const voice& in, const decision& of);

// The method, the ballots and the check code, for the small print under a chart.
std::string result_facts(const voice& in, const decision& of);

// Whether a vote has a final result for documents to show. Group work has none.
bool has_final_result(const decision& of);

}  // namespace sawt::exporting
