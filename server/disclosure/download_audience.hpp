// Who each download may be passed on to. After changing the table, run `node web/build/download_audiences.mjs`.
#pragma once

#include "server/disclosure/audience.hpp"

#include <array>
#include <cstddef>
#include <string_view>

namespace sawt::disclosure {

enum class download_audience : std::uint8_t {
    publishing,  // no unpublished plan content, no sensitive totals, and single ballots only of named votes
    organisers,  // and their funder: also the whole plan and every total
    auditors,    // also single ballots. Only the signed log has hidden texts
};

struct declared_download {
    std::string_view path;  // the last part of its URL
    download_audience is_for;
};

inline constexpr std::array declared_downloads{
    declared_download{"report.html", download_audience::publishing},
    declared_download{"strategy.docx", download_audience::organisers},
    declared_download{"strategy.html", download_audience::organisers},
    declared_download{"minutes.docx", download_audience::organisers},
    declared_download{"progress.docx", download_audience::organisers},
    declared_download{"slides.pptx", download_audience::organisers},
    declared_download{"strategy.pptx", download_audience::organisers},
    declared_download{"agenda.json", download_audience::organisers},
    declared_download{"comparison.json", download_audience::organisers},
    declared_download{"attendance.xlsx", download_audience::organisers},
    declared_download{"votes.xlsx", download_audience::auditors},
    declared_download{"votes.csv", download_audience::auditors},
    declared_download{"log.xlsx", download_audience::auditors},
    declared_download{"log.csv", download_audience::auditors},
    declared_download{"log.jsonl", download_audience::auditors},
    declared_download{"hand-over.zip", download_audience::auditors},
    declared_download{"ballots", download_audience::auditors},
};

// For a path that is not declared this throws std::out_of_range, so a constant expression does not compile.
constexpr download_audience audience_of_download(std::string_view path) {
    std::size_t row = 0;
    while (declared_downloads.at(row).path != path) ++row;
    return declared_downloads.at(row).is_for;
}

// Whose view of the plan and of totals such a file has.
constexpr audience reader_of_download(download_audience is_for) {
    return is_for == download_audience::publishing ? audience::everyone : audience::organiser;
}

}  // namespace sawt::disclosure
