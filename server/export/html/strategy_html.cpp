#include "server/export/html.hpp"
#include "server/export/html/report_parts.hpp"
#include "server/export/html/strategy_html.hpp"

namespace sawt::exporting {

namespace {

// A sentence runs as its page does, a text of people by itself.
std::string said_html(const std::string& text) {
    return text.find("\u2068") == std::string::npos ? bdi(without_directions(text)) : prose(text);
}

std::string status_label(std::string_view status, const std::string& html) {
    return "<span data-status=\"" + std::string(status) + "\">" + html + "</span>";
}

std::string cell_html(const strategy_cell& cell) {
    std::string html = struck_if(cell.struck, said_html(cell.text));
    if (!cell.status.empty())
        html = status_label(cell.status, html);
    else if (cell.missing)
        html = "<span class=\"missing\">" + html + "</span>";
    if (!cell.note.empty()) html += "<small data-untranslated>" + escaped(cell.note) + "</small>";
    return html + (cell.beneath.empty() ? "" : "<small>" + said_html(cell.beneath) + "</small>");
}

// Overdue projects are also counted under their status, so they have no segment of the bar.
std::string totals_html(const std::vector<status_total>& totals) {
    std::string labels, segments;
    std::uint64_t end = 0;
    for (const status_total& one : totals) {
        labels += status_label(one.status, escaped(one.text)) + " ";
        if (one.status == "overdue" || one.count == 0) continue;
        segments += "<rect class=\"" + std::string(one.status) + "\" x=\"" + std::to_string(end) + "\" width=\"" +
            std::to_string(one.count) + R"(" height="1"/>)";
        end += one.count;
    }
    if (end == 0) return {};
    return R"(<svg class="progress" aria-hidden="true" preserveAspectRatio="none" viewBox="0 0 )" +
        std::to_string(end) + " 1\">" + segments + "</svg><div class=\"totals\">" + labels + "</div>";
}

std::string table_html(const strategy_table& table) {
    if (table.rows.empty()) return {};
    std::string html = "<table class=\"strategy\"><thead><tr>";
    for (std::size_t i = 0; i < table.heads.size(); ++i)
        html +=
            "<th scope=\"col\" class=\"w" + std::to_string(table.widths[i]) + "\">" + escaped(table.heads[i]) + "</th>";
    html += "</tr></thead><tbody>";
    for (const auto& row : table.rows) {
        html += "<tr>";
        for (std::size_t i = 0; i < row.size(); ++i)
            html += i == 1 ? "<th scope=\"row\">" + cell_html(row[i]) + "</th>"
                : row[i].text.empty()
                ? "<td></td>"
                : "<td data-head=\"" + escaped(table.heads[i]) + "\">" + cell_html(row[i]) + "</td>";
        html += "</tr>";
    }
    return html + "</tbody></table>";
}

// With `logo_url`, logos and fonts come from the server.
report plan_page_html(const voice& in, const strategy& of, std::string_view font_faces, const std::string& logo_url) {
    std::string body = "<header>" + host_html(of.host, of.logo, logos_html(of.logos, logo_url));
    body += "<p class=\"kind\">" + escaped(of.kind) + "</p><h1>" + bdi(of.title) + "</h1><p class=\"held\">" +
        bdi(of.held) + "</p>";
    if (!of.sample.empty()) body += "<p class=\"sample\">" + escaped(of.sample) + "</p>";
    body += "<p class=\"people\">" + bdi(of.people) + "</p>";
    if (const strategy_link& link = of.other_version; !link.text.empty())
        body += R"(<p class="other-version"><a href=")" + escaped(link.url) + "\">" + escaped(link.text) + "</a></p>";
    body += "</header>" + strategy_html(of) + signatures_html(of.signatures);
    body += "<p class=\"soft proof\">" + bdi(of.proof) + "</p>";
    return whole_page(in, of.title, std::string(font_faces) + std::string(report_style) + accent_style(of.accent),
        logo_url.empty() ? "data:" : "'self'", body);
}

}  // namespace

std::string strategy_html(const strategy& of) {
    std::string html;
    for (const strategy_part& part : of.parts) {
        html += std::string("<section class=\"strategy-part") + (part.as_cards ? " cards" : "") + "\"><h2>" +
            prose(part.title) + "</h2>";
        for (const std::string& text : part.paragraphs) html += "<p>" + prose(text) + "</p>";
        html += totals_html(part.totals) + table_html(part.table);
        if (!part.points.empty()) {
            html += "<ul>";
            for (const std::string& point : part.points) html += "<li>" + prose(point) + "</li>";
            html += "</ul>";
        }
        html += "</section>";
    }
    return html;
}

report strategy_page(const voice& in, const strategy& of, std::string_view font_faces) {
    return plan_page_html(in, of, font_faces, "/api/workshops/" + of.code + "/images/");
}

report strategy_file(const voice& in, const strategy& of, std::string_view font_faces) {
    return plan_page_html(in, of, font_faces, "");
}

}  // namespace sawt::exporting
