// The downloads of one workshop, made from its log and blobs alone: the same with a running server and without one.
// Each is made in a scratch file, entry by entry, so that a log of any length takes no more memory than its fold.
#pragma once

#include "server/disclosure/download_audience.hpp"
#include "server/platform/file.hpp"
#include "server/log/event_log.hpp"
#include "server/downloads/plan_choice.hpp"

#include <sawt/agenda_json.hpp>
#include <sawt/signed_note.hpp>

#include <boost/system/result.hpp>

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace sawt::hall {

// `hand_over` is one archive with all the others, of one and the same moment, the signed checkpoint and the page that
// checks.
// `comparison` has the results that the page which compares workshops needs.
// `progress` is the progress report, and `preview` the strategy as a page. `votes` is the vote log in Excel.
enum class download_format : std::uint8_t {
    jsonl,
    csv,
    xlsx,
    report,
    hand_over,
    agenda,
    comparison,
    slides,
    minutes,
    strategy,
    progress,
    preview,
    votes,
    votes_csv,
    strategy_slides
};

inline bool is_csv(download_format format) {
    return format == download_format::csv || format == download_format::votes_csv;
}

struct download_kind {
    download_format format;
    std::string_view name;  // as `sawt export --format` takes it
    std::string_view path;  // the last part of its address: "log.jsonl"
    std::string_view ending;
    std::string_view type;
    disclosure::download_audience audience = disclosure::audience_of_download(path);
};

std::span<const download_kind> download_kinds();

// Null for a path that is none.
const download_kind* download_at(std::string_view path);
const download_kind* download_named(std::string_view name);

// What make_download gives if the chosen version or report does not exist.
boost::system::error_code unknown_plan_number();

struct download_terms {
    std::string language;  // of the report and of the sheets, as far as the workshop has it; the hand-over has each of
                           // its languages. A table (csv) has cells parted as spreadsheets in it do, by commas where
                           // it is empty
    const note_signer* signer = nullptr;  // of the end that proves a log.jsonl (log_seal.hpp); without one the file is
                                          // its entries alone, and the archive has no checkpoint
    std::function<void(entry_number upto)>
        held_back{};  // told when a secret vote is open, so that the download ends before its opening
    agenda_copy as = agenda_copy::as_template;    // of the agenda
    std::optional<char> delimiter{};              // of the CSV file, in place of the language's
    std::function<void(int percent)> progress{};  // called with rising values, and with 100 once the file is complete
    plan_choice plan{};                           // for which plan_choice_problem finds none
    bool has_annex = true;                        // of the report: the material for auditors
    std::function<void(std::uint64_t count)> hidden_texts{};  // called if the file has a signed log with any

    // Called with what the file's name needs before its extension, such as "-version-2-ar".
    std::function<void(const std::string& suffix)> name_suffix{};

    bool prefers_one_page = false;  // of the report: one page for each vote
};

// Blocks.
boost::system::result<platform::file> make_download(
    const log::event_log& from, const std::string& code, download_format format, const download_terms& on);

}  // namespace sawt::hall
