#include "server/downloads/joint_report_file.hpp"

#include "server/downloads/log_replay.hpp"
#include "server/downloads/office_file.hpp"
#include "server/export/content/joint_report.hpp"
#include "server/export/docx/document.hpp"
#include "server/platform/clock.hpp"

namespace sawt::hall {

joint_report_file::joint_report_file(const std::string& language, disclosure::audience reader, utc_seconds now)
    : in_(language, {}, false, &platform::local_offset),
      reader_(reader),
      now_(now),
      day_(exporting::day_at(now, platform::local_offset(now))),
      report_(exporting::empty_joint_report(in_, day_)) {}

void joint_report_file::add(const log::event_log& from, const std::string& code, const local_text& title) {
    exporting::chronicle folded;
    if (replay_all(from, code, folded) || folded.state().last() == 0) return add_unreadable(title);
    const agenda& prepared = folded.state().plan();
    std::vector<std::string> languages = prepared.languages;
    languages.emplace(languages.begin(), in_.language());
    const exporting::voice in(in_.language(), languages, false, &platform::local_offset, &prepared.translations);
    exporting::add_joint_plan(
        in, {folded.state(), reader_}, {.day = day_, .utc_offset = platform::local_offset(now_)}, report_);
}

void joint_report_file::add_unreadable(const local_text& title) { exporting::add_unreadable_plan(in_, title, report_); }

std::string joint_report_file::name() const {
    return "sawt-joint-report-" + day_ + "-" + std::string(in_.language()) + ".docx";
}

boost::system::result<platform::file> joint_report_file::finish() const {
    return office_file(exporting::word_document(in_, report_), now_);
}

}  // namespace sawt::hall
