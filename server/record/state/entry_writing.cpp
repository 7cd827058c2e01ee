// Writes entries as canonical log lines. entry.cpp reads them.
#include <sawt/entry.hpp>

#include <sawt/canonical.hpp>

#include <nlohmann/json.hpp>

#include <array>
#include <charconv>

namespace sawt {

namespace {

using nlohmann::json;

json to_json(const attendance& here) {
    json object{{"all", here.all}};
    if (here.cut_off > 0) object["cut_off"] = here.cut_off;
    for (const auto& [group, voters] : here.by_group) object["groups"][group.empty() ? "none" : group] = voters;
    return object;
}

void append_number(std::string& line, std::uint64_t value) {
    std::array<char, 20> digits;
    line.append(digits.data(), std::to_chars(digits.data(), digits.data() + digits.size(), value).ptr);
}

void append_time(std::string& line, utc_seconds at) {
    // Entries of one minute come together.
    thread_local std::pair<utc_seconds, std::string> minute{0, to_iso(0)};
    if (minute.first != at) minute = {at, to_iso(at)};
    line.append(R"({"at":")").append(minute.second).append(1, '"');
}

// A ballot is written by hand: it is nearly every line of a log, and its members hold nothing that would need an escape
// (ids, and a ballot that is canonical already). tests/unit/entry_test.cpp holds it against canonical().
void append_ballot_line(std::string& line, entry_number number, utc_seconds at, const ballot_cast& b) {
    append_time(line, at);
    line.append(R"(,"ballot":)").append(b.ballot);
    line.append(R"(,"channel":")").append(b.channel).append(R"(","entry":)");
    append_number(line, number);
    if (!b.group.empty()) line.append(R"(,"group":")").append(b.group).append(1, '"');
    line.append(R"(,"id":")").append(b.id).append(R"(","item":")").append(b.item).append(R"(","round":)");
    append_number(line, b.round);
    line.append(R"(,"type":"ballot","voter":")").append(b.voter).append(R"("})");
}

// Likewise: base 64 needs no escape either.
void append_sealed_line(std::string& line, entry_number number, utc_seconds at, const ballot_sealed& b) {
    append_time(line, at);
    line.append(R"(,"channel":")").append(b.channel).append(R"(","entry":)");
    append_number(line, number);
    if (!b.group.empty()) line.append(R"(,"group":")").append(b.group).append(1, '"');
    line.append(R"(,"item":")").append(b.item).append(R"(","once":")").append(b.once).append(R"(","round":)");
    append_number(line, b.round);
    line.append(R"(,"sealed":")").append(b.sealed).append(R"(","type":"sealed","voter":")");
    line.append(b.voter).append(R"("})");
}

void append_opened_line(std::string& line, entry_number number, utc_seconds at, const ballot_opened& b) {
    append_time(line, at);
    line.append(R"(,"ballot":)").append(b.ballot);
    if (b.before != 0) append_number(line.append(R"(,"before":)"), b.before);
    if (b.close != 0) append_number(line.append(R"(,"close":)"), b.close);
    line.append(R"(,"code":")").append(b.code).append(R"(","entry":)");
    append_number(line, number);
    if (!b.group.empty()) line.append(R"(,"group":")").append(b.group).append(1, '"');
    line.append(R"(,"item":")").append(b.item).append(R"(","n":)");
    append_number(line, b.place);
    append_number(line.append(R"(,"round":)"), b.round);
    if (!b.salt.empty()) line.append(R"(,"salt":")").append(b.salt).append(1, '"');
    line.append(R"(,"type":"opened"})");
}

void write_pile(const act& a, json& line) {
    if (!a.pile.empty()) line["pile"] = a.pile;
    if (!a.papers.empty()) line["channel"] = "paper";
    for (const paper_ballot& paper : a.papers) {
        json one = json::object();
        if (!paper.group.empty()) one["group"] = paper.group;
        if (paper.sealed.empty())
            one["ballot"] = json::parse(paper.ballot);
        else
            one["sealed"] = paper.sealed;
        line["papers"].push_back(std::move(one));
    }
}

json act_json(const act& a) {
    if (a.what == deed::format) return {{"type", "format"}, {"version", a.version}};
    json line{{"by", a.by}, {"type", to_text(a.what)}};
    if (!a.id.empty()) line["id"] = a.id;
    if (!a.item.empty()) line["item"] = a.item;
    if (a.option) line["option"] = *a.option;
    if (a.view) line["view"] = *a.view;
    if (a.round) line["round"] = *a.round;
    if (a.qr) line["qr"] = *a.qr;
    if (a.look.page) line["page"] = *a.look.page;
    if (a.look.face) line["face"] = *a.look.face;
    if (a.look.order) line["order"] = *a.look.order;
    if (a.look.lang) line["lang"] = *a.look.lang;
    if (a.look.theme) line["theme"] = *a.look.theme;
    if (a.look.corner) line["corner"] = *a.look.corner;
    if (a.seconds) line["seconds"] = *a.seconds;
    if (a.then) line["then"] = *a.then;
    if (a.ends) line["ends"] = to_iso(*a.ends);
    if (a.after) line["after"] = *a.after;
    if (!a.body.empty()) line["what"] = json::parse(a.body);
    if (!a.text.empty()) line["text"] = to_json(a.text);
    if (!a.turned_away.empty()) line["reasons"] = a.turned_away;
    if (a.voters) line["voters"] = to_json(*a.voters);
    if (a.since) line["since"] = *a.since;
    if (a.word) line[a.what == deed::ask ? "text" : "word"] = *a.word;
    if (!a.without.empty()) line["without"] = a.without;
    if (!a.texts.empty()) line["options"] = a.texts;
    if (a.count) line["count"] = *a.count;
    if (a.present) line["present"] = *a.present;
    if (a.sealed) line["sealed"] = true;
    if (a.what == deed::project || a.what == deed::plan || a.what == deed::plan_register) line["base"] = a.base;
    if (!a.set.empty()) line["set"] = json::parse(a.set);
    if (!a.was.empty()) line["was"] = json::parse(a.was);
    if (a.category) line["category"] = *a.category;
    if (a.mode) line["mode"] = *a.mode;
    if (a.state) line["state"] = *a.state;
    if (a.question) line["question"] = *a.question;
    if (!a.voter.empty()) line["voter"] = a.voter;
    if (a.what == deed::upvote) line["on"] = a.on;
    if (!a.group.empty()) line["group"] = a.group;
    if (a.card) line["card"] = *a.card;
    if (a.chart) line["chart"] = *a.chart;
    if (a.role) line["role"] = *a.role;
    if (a.limits.lowest) line["min"] = *a.limits.lowest;
    if (a.limits.highest) line["max"] = *a.limits.highest;
    if (a.changes_meaning) line["changes_meaning"] = true;
    if (a.with_cards) line["cards"] = true;
    if (a.what == deed::pile) write_pile(a, line);
    return line;
}

std::string text_in_line(const std::string& of) { return is_id(of) ? '"' + of + '"' : canonical(json(of)).value(); }

struct line_of {
    std::string& into;
    entry_number number;
    utc_seconds at;

    void finish(json line) const {
        line["at"] = to_iso(at);
        line["entry"] = number;
        into += canonical(line).value();
    }
    void operator()(const ballot_cast& b) const { append_ballot_line(into, number, at, b); }
    void operator()(const ballot_sealed& b) const { append_sealed_line(into, number, at, b); }
    void operator()(const ballot_opened& b) const { append_opened_line(into, number, at, b); }
    void operator()(const act& a) const { finish(act_json(a)); }
    void operator()(const participant_joined& j) const {
        append_time(into, at);  // by hand, as a ballot: a hall joins all at once
        if (j.card != 0) append_number(into.append(R"(,"card":)"), j.card);
        into.append(j.on_tablet ? R"(,"channel":"tablet","entry":)" : R"(,"entry":)");
        append_number(into, number);
        if (j.card != 0) append_number(into.append(R"(,"generation":)"), j.generation);
        if (!j.group.empty()) into.append(R"(,"group":)").append(text_in_line(j.group));
        if (!j.name.empty()) into.append(R"(,"name":)").append(text_in_line(j.name));
        into.append(R"(,"participant":)").append(text_in_line(j.participant)).append(R"(,"type":"join"})");
    }
    void operator()(const workshop_made& w) const {
        json line{{"type", "workshop"}, {"code", w.code}, {"agenda", json::parse(w.agenda)}};
        if (w.format != 1) line["format"] = w.format;
        finish(std::move(line));
    }
};

}  // namespace

std::string to_line(const entry& e) {
    std::string line;
    append_line(line, e.number, e.at, e.what);
    return line;
}

void append_line(std::string& into, entry_number number, utc_seconds at, const event& what) {
    std::visit(line_of{into, number, at}, what);
}

}  // namespace sawt
