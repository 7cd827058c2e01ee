// The Word report across workshops. It replays one log at a time and keeps only the summaries, so it loads no room.
// Blocks; one thread at a time.
#pragma once

#include "server/export/content/strategy.hpp"
#include "server/log/event_log.hpp"
#include "server/platform/file.hpp"

namespace sawt::hall {

class joint_report_file {
public:
    joint_report_file(const std::string& language, disclosure::audience reader, utc_seconds now);

    // A plan whose log cannot be read is listed as such, by this title.
    void add(const log::event_log& from, const std::string& code, const local_text& title);
    void add_unreadable(const local_text& title);

    std::string name() const;
    boost::system::result<platform::file> finish() const;

private:
    exporting::voice in_;
    disclosure::audience reader_;
    utc_seconds now_;
    std::string day_;
    exporting::strategy report_;
};

}  // namespace sawt::hall
