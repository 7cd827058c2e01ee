#include "server/export/plain_text/read_me.hpp"

#include "server/export/html.hpp"
#include "server/export/content/sheet_text.hpp"
#include "server/export/content/notice_text.hpp"
#include "server/export/content/vote_scope.hpp"
#include "server/export/words.hpp"

#include <string_view>

namespace sawt::exporting {

namespace {

using namespace words::read_me;

std::string rule(std::string_view text) { return std::string(text) + "\n"; }

}  // namespace

std::string read_me(const minutes& of, const time_zone& zone, bool proven, bool has_images) {
    const agenda& plan = of.plan;
    std::string all;
    for (const std::string& language : plan.languages) {
        const voice in(language, plan.languages, false, zone);
        const auto file = [&](std::string_view name, word is) {
            all += "- " + std::string(name) + "\n  " + rule(in(is));
        };
        if (!all.empty()) all += "\n----------------------------------------\n\n";
        all += rule(in.text(plan.title)) + rule(in(about, of.code, in.time(of.until)));
        if (plan.sample) all += rule(in(sample));
        all += rule(in(entries, std::to_string(of.entries)));
        if (of.ends_early) all += rule(in(words::ends_early, std::to_string(of.entries)));
        all += "\n" + rule(in(for_auditors_only, "report-" + language + ".html", "plan-" + language + ".html"));
        if (of.hidden_texts > 0) all += rule(in(hidden_in_log, std::to_string(of.hidden_texts)));
        all += "\n" + rule(in(words::decided));
        for (const decision& one : of.decisions) {
            if (!one.speaks || one.plan.runoff_of) continue;
            all += "- " + in.text(one.plan.title) + "\n  " +
                rule(one.status == item_status::closed ? without_isolates(outcome_text(in, one))
                                                       : std::string(status_name(in, one.status)));
            for (const std::string& note : content::beside_result_in_full(in, one))
                all += "  " + rule(without_isolates(note));
        }
        all += "\n" + rule(in(contents));
        file("vote-log-" + language + ".xlsx", vote_log_is);
        file("report-" + language + ".html", report_is);
        file("sheets-" + language + ".xlsx", sheets_are);
        if (content::has_strategy(of)) file("strategy-" + language + ".docx", words::plan_is);
        file("minutes-" + language + ".docx", words::minutes_is);
        if (content::has_strategy(of)) file("strategy-" + language + ".pptx", words::strategy_slides_are);
        file("slides-" + language + ".pptx", words::slides_are);
        file("plan-" + language + ".html", plan_page_is);
        file("log.csv", csv_is);
        file("log.jsonl", log_is);
        if (proven) {
            file("checkpoint.txt", checkpoint_is);
            file("log-key.txt", key_is);
        }
        if (has_images) file("images/", images_are);
        file("check.html", check_is);
        file("counting-rules.txt", rules_are);
        // The archive's own files are no yardstick, so it names none: it leaves room for what was seen in the hall.
        all += "\n" + rule(in(how)) + rule(in(check_first));
        all += "\n" + rule(in(code_gap)) + "  ____-____\n";
        if (proven) all += rule(in(key_gap)) + "  ________________________________\n";
        all += "\n" + rule(in(check_how)) + "  sawt verify log.jsonl --code ____-____\n";
    }
    return all;
}

}  // namespace sawt::exporting
