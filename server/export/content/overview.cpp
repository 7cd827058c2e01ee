#include "server/export/content/overview.hpp"

#include "server/export/content/notice_text.hpp"
#include "server/export/content/objective_text.hpp"
#include "server/export/content/sheet_text.hpp"
#include "server/export/content/strategy_parts.hpp"
#include "server/export/content/vote_scope.hpp"
#include "server/export/words.hpp"

namespace sawt::exporting::content {

namespace {

// Whether a sentence of the verdict says what was adopted, or how, and not what is left open.
bool is_settled(const decision& of, const sheet_words& says) {
    const bool is_how = says.key == "tie_runoff" || says.key == "tie_broken" || says.key == "tie_adopted" ||
        says.key == "tie_method" || says.key == "without_late";
    return !of.decided.options.empty() && (is_how || &says == &of.sheet.says.front());
}

std::string verdict_part(const voice& in, const decision& of, bool settled) {
    std::string text;
    for (const sheet_words& says : of.sheet.says)
        if (is_settled(of, says) == settled) text += (text.empty() ? "" : in.sheet("then")) + said(in, of, says);
    return text;
}

bool is_resolution(const decision& of) {
    return of.role == item_role::motion &&
        (of.decided.is == verdict::kind::adopted || of.decided.is == verdict::kind::rejected ||
            (of.decided.is == verdict::kind::empty && of.ballots > 0));
}

}  // namespace

std::vector<overview_group> overview_of(const voice& in, const minutes& told) {
    overview_group resolutions{words::document_resolutions}, adopted{words::decided}, open{words::part_open},
        opinions{words::part_opinions};
    for (const decision& one : told.decisions) {
        if (!one.speaks || !is_in_summary(told, one)) continue;
        const auto add = [&](overview_group& group, std::string outcome) {
            if (!outcome.empty()) group.rows.push_back({&one, std::move(outcome), beside_result_in_full(in, one)});
        };
        if (one.status != item_status::closed) {
            add(open, std::string(status_name(in, one.status)));
        } else if (is_resolution(one)) {
            add(resolutions, verdict_text(in, one));
        } else if (one.decided.is == verdict::kind::opinion) {
            opinions.rows.push_back({&one, foremost(in, one), beside_result_in_full(in, one)});
        } else {
            add(adopted,
                joined_nonempty({verdict_part(in, one, true), agreed_list_text(in, told.strategy.plan, one.plan.id)},
                    in.sheet("then")));
            add(open, verdict_part(in, one, false));
        }
    }
    std::vector groups{std::move(resolutions), std::move(adopted), std::move(open), std::move(opinions)};
    std::erase_if(groups, [](const overview_group& group) { return group.rows.empty(); });
    return groups;
}

}  // namespace sawt::exporting::content
