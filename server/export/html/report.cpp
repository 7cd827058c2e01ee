#include "server/export/html/report.hpp"

#include "server/export/content/printed_votes.hpp"
#include "server/export/html.hpp"
#include "server/export/html/one_page.hpp"
#include "server/export/html/report_parts.hpp"
#include "server/export/html/strategy_html.hpp"
#include "server/export/words.hpp"

#include <algorithm>

namespace sawt::exporting {

std::string left_to_right(std::string_view text) {
    return "<bdi dir=\"ltr\" class=\"ltr\">" + escaped(text) + "</bdi>";
}

std::string struck_if(bool is_void, const std::string& html) { return is_void ? "<s>" + html + "</s>" : html; }

std::string report_language(const agenda& plan, std::string_view wanted) {
    const std::string tag = reader_of(wanted, plan.languages).tag;
    return plan.languages.empty() || std::ranges::count(document_languages(plan.languages), tag) > 0
        ? tag
        : plan.languages.front();
}

report whole_page(const voice& in, std::string_view title, std::string_view own_style, std::string_view fonts_from,
    std::string_view body) {
    std::string style(own_style);
    // Each sentence takes the direction of its first word, and stays on the page's side.
    if (in.has_wording_in_other_direction())
        style += std::string("main{text-align:") + (in.is_right_to_left() ? "right" : "left") +
            "}:is(p,li,td,th,dt,dd,h1,h2,h3,h4,caption,figcaption){unicode-bidi:plaintext;text-align:inherit}.facts{direction:" +
            (in.is_wording_right_to_left() ? "rtl}" : "ltr}");
    report made;
    made.policy = "default-src 'none'; style-src 'sha256-" + to_base64(sha256(style)) + "'; font-src " +
        std::string(fonts_from) + "; img-src data:" + (fonts_from == "data:" ? "" : " " + std::string(fonts_from)) +
        "; base-uri 'none'; form-action 'none'";
    made.html = "<!DOCTYPE html>\n<html lang=\"" + escaped(in.language()) + "\" dir=\"" +
        (in.is_right_to_left() ? "rtl" : "ltr") +
        "\">\n<head>\n<meta charset=\"utf-8\">\n<meta http-equiv=\"Content-Security-Policy\" content=\"" +
        escaped(made.policy) +
        "\">\n<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n<title>" + escaped(title) +
        "</title>\n<style>" + style + "</style>\n</head>\n<body>\n<main>\n" + std::string(body) +
        "\n</main>\n</body>\n</html>\n";
    return made;
}

report report_of(const minutes& told, const report_options& options) {
    const std::string language = report_language(told.plan, options.language);
    const voice in(
        language, told.plan.languages, told.plan.rules.digits == "arab", options.zone, &told.plan.translations);
    const bool in_arab_digits = in.style().arabic_indic;
    std::string style(options.font_faces);
    style += report_style;
    style += accent_style(told.plan.look.accent);
    const std::string title = content::results_title(in, told) + " · " + std::string(in(words::report));
    if (options.prefers_one_page)
        if (const printed_result pages = printed_result_of(in, told); !pages.body.empty())
            return whole_page(in, title, style + pages.style, "data:", pages.body);
    // Its own rule, since it is the one that depends on the workshop; the code is six digits and the digits one of two
    // words.
    style += "@page{@bottom-center{content:\"" + in.digits(told.code) + " \\b7  \" counter(page," +
        (in_arab_digits ? "arabic-indic" : "decimal") + ") \" / \" counter(pages," +
        (in_arab_digits ? "arabic-indic" : "decimal") + ")}}";
    const std::vector<history_line> history = history_of(in, told);
    std::string body = front_page(in, told) + "\n";
    if (const strategy_plan& plan = told.strategy.plan; !plan.objectives.empty() || !plan.not_adopted.empty())
        body += strategy_html(strategy_of(in, told.strategy, true));
    body += situation_analysis(in, told);
    // A replaced vote shares its replacement's number, so it follows all the votes that count.
    for (const bool is_replaced : {false, true})
        for (const decision& one : told.decisions)
            if (one.speaks && one.status != item_status::waiting && one.is_replaced == is_replaced)
                body += vote_sheet(in, told, history, one) + "\n";
    body += audience_questions(in, told);
    if (options.has_annex) body += appendix(in, told);
    return whole_page(in, title, style, "data:", body);
}

}  // namespace sawt::exporting
