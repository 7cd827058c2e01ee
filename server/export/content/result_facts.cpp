#include "server/export/content/result_facts.hpp"

#include "server/export/content/participation_text.hpp"
#include "server/export/content/sheet_text.hpp"
#include "server/export/html.hpp"
#include "server/export/words.hpp"

#include <algorithm>

namespace sawt::exporting::content {

namespace {

class fact_list {
public:
    fact_list(const voice& in, const decision& of, facts_for place) : in_(in), of_(of), place_(place) {}

    std::vector<result_fact> make() && {
        const bool is_report = place_ == facts_for::report, is_log = place_ == facts_for::vote_log;
        const bool is_under_chart = place_ == facts_for::document || place_ == facts_for::slide;
        if (is_under_chart || is_log) add_phrase("method", method_name(in_, of_.plan));
        if (!is_log && place_ != facts_for::table_cell) add_turnout();
        if (!is_log) add_phrase("channels", channels_text(in_, of_.by_channel));
        add_answers();
        add_sorting();
        // A working group's sheet is saved many times while it is written.
        if ((is_report || is_log) && !is_by_tables(of_.plan)) add_count("superseded", words::replaced, "superseded");
        if (is_report) add_record();
        if (is_under_chart && of_.plan.ballots != secrecy::pseudonymous) add_phrase("secrecy", secrecy_text(in_, of_));
        if (!of_.check.empty() && (is_report || (is_under_chart && shows_check_code(of_.plan))))
            add("check", words::check_code, is_report ? of_.check : isolated(of_.check));
        return std::move(list_);
    }

private:
    void add(std::string_view id, word name, std::string_view value) {
        list_.push_back({id, std::string(in_(name)), std::string(value)});
    }
    void add_phrase(std::string_view id, std::string_view text) {
        if (!text.empty()) list_.push_back({id, "", std::string(text)});
    }
    void add_count(std::string_view id, word name, std::string_view kind, bool shows_zero = false) {
        if (const std::uint64_t count = of_.ballots_that_are(kind); count > 0 || shows_zero)
            add(id, name, in_.number(count));
    }

    void add_turnout() {
        const std::string basis = turnout_basis_text(in_, of_);
        const round_attendance& attendance = of_.attendance;
        if (place_ == facts_for::report) {
            add("ballots", ballots_word(of_), turnout_text(in_, of_));
            add_phrase("basis", basis);
        } else if (place_ == facts_for::round && of_.is_void()) {
            add("ballots", ballots_word(of_), in_.number(of_.ballots));
        } else {
            // "14 of 20" needs no explanation on a slide where it counts those present.
            const bool names_basis = !basis.empty() &&
                (place_ == facts_for::document || (place_ == facts_for::slide && !attendance.of.is_present()));
            add("ballots", ballots_word(of_), ballots_text(in_, of_) + (names_basis ? " (" + basis + ")" : ""));
        }
        const bool has_room = place_ == facts_for::report || place_ == facts_for::document;
        if (has_room && attendance.members && attendance.of.source != attendance_source::eligible)
            add("members", words::meeting_members, in_.number(*attendance.members));
    }

    void add_answers() {
        const bool are_readable = of_.has_result() || of_.ballots_that_are("empty") > 0;  // else they may be encrypted
        if (place_ == facts_for::vote_log && (of_.is_void() || of_.is_unread))
            add("counted", ballots_word(of_), in_.number(of_.ballots));
        else if (place_ == facts_for::vote_log)
            add_count("counted", words::counted, "counted", true);
        else if (of_.is_in_survey || (asks_for_number(of_.plan) && of_.ballots_that_are("counted") != of_.ballots))
            add_count("answered", words::report_survey_answered, "counted", are_readable);
        if (of_.is_in_survey)
            add_count("skipped", words::report_survey_skipped, "empty", are_readable && place_ == facts_for::report);
        else if (place_ != facts_for::table_cell)  // that column is narrow
            add_count("abstained", abstentions_word(of_), "empty");
        if (place_ != facts_for::table_cell) add_count("spoiled", words::vote_log_spoiled, "spoiled");
        add_count("invalid", words::invalid, "invalid");
        const std::uint64_t total = of_.attendance.of.total;
        if (of_.is_in_survey && place_ == facts_for::report)
            add("not-reached", words::report_not_reached, in_.number(total - std::min(total, of_.ballots)));
    }

    void add_sorting() {
        std::uint64_t copied = 0;
        for (const nlohmann::json& count : at(of_.result, {"flip_chart"})) copied += count.get<std::uint64_t>();
        if (copied > 0) add("flip-chart", words::flip_chart_ideas, in_.number(copied));
        if (!of_.topic_titles.empty() && place_ != facts_for::table_cell)
            add_phrase("topic-titles", in_(words::topic_titles_note));
    }

    void add_record() {
        // After a reopening, the same people may have sent their ballots again. The audit annex keeps the number.
        const bool may_be_resent =
            std::ranges::any_of(of_.notices, [](const notice& one) { return one.kind.starts_with("reopen"); });
        if (!of_.refused.empty() && !may_be_resent) add("refused", words::refused, refused_text(in_, of_));
        if (of_.opened) list_.push_back({"opened", std::string(in_(words::opened)), "", of_.opened->at});
        if (of_.closed) list_.push_back({"closed", std::string(in_(words::closed)), "", of_.closed->at});
        add("secrecy", words::secrecy, secrecy_text(in_, of_));
    }

    const voice& in_;
    const decision& of_;
    facts_for place_;
    std::vector<result_fact> list_;
};

}  // namespace

std::vector<result_fact> result_facts(const voice& in, const decision& of, facts_for place) {
    return fact_list(in, of, place).make();
}

std::string facts_line(const voice& in, const decision& of, facts_for place) {
    std::string line;
    for (const result_fact& one : result_facts(in, of, place))
        line.append(line.empty() ? "" : " · ")
            .append(one.name.empty() ? one.value : in(words::pair, one.name, one.value));
    return line;
}

}  // namespace sawt::exporting::content
