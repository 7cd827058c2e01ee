#include "server/export/xlsx/vote_log_workbook.hpp"

#include "server/export/text_length.hpp"
#include "server/export/words.hpp"
#include "server/export/xlsx/table_workbook.hpp"

#include <algorithm>
#include <map>
#include <utility>

namespace sawt::hall {

namespace {

using namespace exporting;

class vote_log_sheet {
public:
    vote_log_sheet(const voice& in, const vote_log_round& round, std::string number, table_workbook& book)
        : in_(in), round_(round), vote_(*round.vote), number_(std::move(number)), book_(book) {}

    // Stops after the notes.
    void write(std::size_t rows_max) {
        begin(1);
        if (round_.is_main) book_.open_on_this_sheet();
        std::size_t rows = 0;
        round_.each_row([&](const vote_log_row& row) {
            if (rows > 0 && rows % rows_max == 0) begin(1 + rows / rows_max);
            ++rows;
            if (row.is == vote_log_row::kind::ballot)
                book_.add_figure(static_cast<double>(row.number), cell_style::figure);
            else
                book_.add_text(name_of(row.is), cell_style::figure);
            end_row(row, cell_style::figure);
        });
        if (!round_.totals.empty()) {
            book_.add_text(std::string(in_(words::document_total)), cell_style::total);
            end_row({.counted = round_.totals}, cell_style::total);
        }
        book_.add_paragraph("", cell_style::note);
        if (!vote_.check.empty())
            book_.add_paragraph(in_(words::pair, in_(words::check_code), check_code()), cell_style::note);
        for (const std::string& note : round_.notes) book_.add_paragraph(note, cell_style::note);
    }

private:
    bool has_labels() const { return round_.has_labels; }
    bool is_named() const { return vote_.plan.ballots == secrecy::named; }

    // Without the mark, a code that begins with digits would be reordered after Arabic text.
    std::string check_code() const { return (in_.is_wording_right_to_left() ? "\u200e" : "") + vote_.check; }

    std::string name_of(vote_log_row::kind row) const {
        using enum vote_log_row::kind;
        if (row == hands) return in_(words::channel_hands, rational(vote_.by_channel.hands - vote_.abstaining_hands));
        if (row == spoiled) return std::string(in_(words::vote_log_spoiled));
        if (row == adjustment)
            return std::string(in_(is_named() ? words::vote_log_weighting : words::vote_log_subtotal));
        return std::string(in_(row == abstention ? words::vote_log_abstention : words::vote_log_invalid));
    }

    void begin(std::size_t page) {
        std::vector<std::string> headings;
        std::vector<std::size_t> widths;
        const auto add = [&](std::string_view heading, std::size_t width) {
            headings.emplace_back(heading);
            widths.push_back(width);
        };
        add(in_(words::vote_log_ballot), 17);
        if (has_labels()) add(in_(is_named() ? words::voter_name : words::vote_log_receipt), 26);
        if (round_.has_weights) add(in_(words::vote_log_weight), 12);
        for (const vote_log_column& one : round_.columns) {
            const std::string heading =
                one.criterion.empty() ? one.option : in_(words::pair, one.option, one.criterion);
            add(heading, std::clamp<std::size_t>(exporting::width_of(heading) / 2, 16, 36));
        }
        if (round_.has_text) add(in_(words::choices), 60);

        const std::string number = page > 1 ? number_ + "-" + std::to_string(page) : number_;
        const bool fills_window = length_of(round_.title) > 200;  // as the text of a motion can
        book_.begin_sheet(number + " " + in_.text(vote_.plan.title), std::move(widths), fills_window ? 0 : 3);
        book_.add_paragraph(round_.title, cell_style::title);
        book_.add_paragraph(round_.lead, cell_style::note);
        for (const std::string& heading : headings) book_.add_text(heading, cell_style::heading);
        book_.end_row();
    }

    // The cells after the first.
    void end_row(const vote_log_row& row, cell_style style) {
        const std::string mark = in_.is_right_to_left() && !is_named() ? "\u200e" : "";
        if (has_labels()) book_.add_text(row.label.empty() ? "" : mark + row.label, style);
        if (round_.has_weights) book_.add_figure(row.weight, style);
        const vote_log_figures& figures = round_.totals.empty() ? row.values : row.counted;
        for (std::size_t i = 0; i < round_.columns.size(); ++i)
            book_.add_figure(figures.empty() ? std::nullopt : figures[i], style);
        if (round_.has_text) book_.add_text(row.text, row.text.empty() ? style : cell_style::text);
        book_.end_row();
    }

    const voice& in_;
    const vote_log_round& round_;
    const decision& vote_;
    std::string number_;
    table_workbook& book_;
};

}  // namespace

boost::system::result<platform::file> vote_log_excel_file(
    const voice& in, const chronicle& replayed, const minutes& told, std::size_t rows_max) {
    const vote_log votes(in, replayed, told);
    table_workbook book(in, votes.title(), told.until);
    const std::string warning = votes.warning();
    bool is_empty = true;
    votes.each_round([&](const vote_log_round& round) {
        is_empty = false;
        const decision& vote = *round.vote;
        std::string number = std::to_string(vote.listed_number);
        if (vote.rounds > 1) number += "." + std::to_string(vote.round);
        number += vote.replaced_mark;
        vote_log_sheet(in, round, std::move(number), book).write(rows_max);
        if (!warning.empty()) book.add_paragraph(warning, cell_style::note);
        book.add_paragraph(votes.title(), cell_style::note);
        if (!round.times.empty()) book.add_paragraph(round.times, cell_style::note);
    });
    if (is_empty) {
        book.begin_sheet(std::string(in(words::vote_log)), {100}, 0);
        book.add_paragraph(votes.title(), cell_style::title);
        book.add_paragraph(
            warning.empty() ? in(words::pair, in(words::counted), in.digits("0")) : warning, cell_style::note);
    }
    return book.finish();
}

}  // namespace sawt::hall
