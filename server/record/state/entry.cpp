#include <sawt/entry.hpp>

#include <sawt/canonical.hpp>
#include <sawt/log_format.hpp>
#include <sawt/detail/plain_json.hpp>

#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <charconv>
#include <limits>

namespace sawt {

namespace {

using nlohmann::json;

// Entries are the largest texts Sawt parses: entry 1 holds a whole agenda of up to 1 MiB.
constexpr json_limits entry_limits{.bytes_max = 2 * 1024 * 1024, .depth_max = 24};

struct unreadable {
    std::string problem;
    bool is_newer = false;
};

const json& member(const json& from, const char* name) {
    const auto found = from.find(name);
    if (found == from.end()) throw unreadable{std::string("no member '") + name + "'"};
    return *found;
}

std::string text_of(const json& from, const char* name) {
    const json& value = member(from, name);
    if (!value.is_string()) throw unreadable{std::string("'") + name + "' is not a text"};
    return value.get<std::string>();
}

std::string text_or_empty(const json& from, const char* name) {
    return from.contains(name) ? text_of(from, name) : std::string{};
}

std::string id_of(const json& from, const char* name) {
    std::string id = text_of(from, name);
    if (!is_id(id)) throw unreadable{std::string("'") + name + "' is not an id"};
    return id;
}

std::uint64_t whole_of(const json& from, const char* name, std::uint64_t most) {
    const json& value = member(from, name);
    if (!value.is_number_integer() || value < 0 || value.get<std::uint64_t>() > most)
        throw unreadable{std::string("'") + name + "' is not a whole number in range"};
    return value.get<std::uint64_t>();
}

utc_seconds time_of(const json& from, const char* name) {
    const utc_seconds at = from_iso(text_of(from, name));
    if (at < 0) throw unreadable{std::string("'") + name + "' is not a time"};
    return at;
}

std::string canonical_of(const json& from, const char* name) {
    auto text = canonical(member(from, name));
    if (!text) throw unreadable{std::string("'") + name + "' holds a number that is not whole"};
    return *std::move(text);
}

template <class Value, class Read> std::optional<Value> if_there(const json& from, const char* name, Read read) {
    if (!from.contains(name)) return std::nullopt;
    return static_cast<Value>(read());
}

bool flag_of(const json& from, const char* name) {
    if (!from[name].is_boolean()) throw unreadable{std::string("'") + name + "' is neither true nor false"};
    return from[name].get<bool>();
}

constexpr auto number_max = std::numeric_limits<std::uint32_t>::max();

// Groups are told by their ids, "none" for voters of no group, as in results.
attendance read_attendance(const json& from) {
    if (!from.is_object()) throw unreadable{"'voters' is not an object"};
    attendance here;
    here.all = whole_of(from, "all", number_max);
    if (!from.contains("groups")) return here;
    const json& groups = from["groups"];
    if (!groups.is_object()) throw unreadable{"'groups' is not an object"};
    for (const auto& [id, unused] : groups.items())
        here.by_group[id == "none" ? "" : id] = whole_of(groups, id.c_str(), number_max);
    return here;
}

json to_json(const attendance& here) {
    json object{{"all", here.all}};
    for (const auto& [group, voters] : here.by_group) object["groups"][group.empty() ? "none" : group] = voters;
    return object;
}

std::vector<std::string> texts_of(const json& from, const char* name) {
    const json& list = from[name];
    if (!list.is_array()) throw unreadable{std::string("'") + name + "' is not a list"};
    std::vector<std::string> texts;
    for (const json& one : list) {
        if (!one.is_string()) throw unreadable{std::string("'") + name + "' holds something else than texts"};
        texts.push_back(one.get<std::string>());
    }
    return texts;
}

std::vector<std::string> read_voters(const json& from) {
    auto voters = texts_of(from, "without");
    if (!std::all_of(voters.begin(), voters.end(), [](const std::string& one) { return is_id(one); }))
        throw unreadable{"'without' holds something else than voters"};
    return voters;
}

stage_look read_look(const json& from) {
    const auto text = [&from](const char* name) {
        return if_there<std::string>(from, name, [&] { return text_of(from, name); });
    };
    stage_look look;
    look.page = if_there<std::uint32_t>(from, "page", [&] { return whole_of(from, "page", number_max); });
    look.face = text("face");
    look.order = text("order");
    look.lang = text("lang");
    look.theme = text("theme");
    look.corner = if_there<bool>(from, "corner", [&] { return flag_of(from, "corner"); });
    return look;
}

act read_act(const json& from, deed what) {
    act a;
    a.what = what;
    a.by = id_of(from, "by");
    a.id = text_or_empty(from, "id");
    a.item = text_or_empty(from, "item");
    a.option = if_there<std::string>(from, "option", [&] { return text_of(from, "option"); });
    a.view = if_there<std::string>(from, "view", [&] { return text_of(from, "view"); });
    a.round = if_there<round_number>(from, "round", [&] { return whole_of(from, "round", number_max); });
    a.qr = if_there<bool>(from, "qr", [&] { return flag_of(from, "qr"); });
    if (what == deed::show) a.look = read_look(from);
    a.seconds = if_there<std::uint32_t>(from, "seconds", [&] { return whole_of(from, "seconds", number_max); });
    a.then = if_there<std::string>(from, "then", [&] { return text_of(from, "then"); });
    a.ends = if_there<utc_seconds>(from, "ends", [&] { return time_of(from, "ends"); });
    a.after = if_there<std::string>(from, "after", [&] { return text_of(from, "after"); });
    if (what == deed::refused) {
        const json& reasons = member(from, "reasons");
        if (!reasons.is_object()) throw unreadable{"'reasons' is not an object"};
        for (const auto& [reason, unused] : reasons.items())
            a.turned_away[reason.substr(0, 64)] = whole_of(reasons, reason.c_str(), number_max);
    }
    if (from.contains("voters")) a.voters = read_attendance(from["voters"]);
    a.since = if_there<entry_number>(from, "since", [&] { return whole_of(from, "since", std::uint64_t{1} << 53); });
    a.word = if_there<std::string>(from, "word", [&] { return text_of(from, "word"); });
    if (from.contains("without")) a.without = read_voters(from);
    if (from.contains("options")) a.texts = texts_of(from, "options");
    a.count = if_there<std::uint32_t>(from, "count", [&] { return whole_of(from, "count", number_max); });
    a.sealed = from.contains("sealed") && flag_of(from, "sealed");
    if (what == deed::project) {
        a.base = whole_of(from, "base", std::uint64_t{1} << 53);
        if (from.contains("set")) a.set = canonical_of(from, "set");
        if (from.contains("was")) a.was = canonical_of(from, "was");
    }
    if (from.contains("what")) a.body = canonical_of(from, "what");
    if (from.contains("text")) {
        const json& text = from["text"];
        if (text.is_string()) a.text.by_language.emplace_back("", text.get<std::string>());
        if (text.is_object())
            for (const auto& [language, words] : text.items())
                if (words.is_string()) a.text.by_language.emplace_back(language, words.get<std::string>());
    }
    return a;
}

std::uint32_t known_version(const json& from, const char* name) {
    const std::uint64_t version = whole_of(from, name, std::uint64_t{1} << 53);
    if (version > log_format_max) throw unreadable{"log version " + std::to_string(version), true};
    return static_cast<std::uint32_t>(version);
}

event read_event(const json& from) {
    const std::string type = text_of(from, "type");
    if (type == "ballot") {
        ballot_cast b;
        b.id = id_of(from, "id");
        b.item = id_of(from, "item");
        b.round = static_cast<round_number>(whole_of(from, "round", number_max));
        b.voter = id_of(from, "voter");
        if (from.contains("group")) b.group = id_of(from, "group");
        b.channel = id_of(from, "channel");
        b.ballot = canonical_of(from, "ballot");
        return b;
    }
    if (type == "sealed") {
        ballot_sealed b{id_of(from, "once"), id_of(from, "item"),
            static_cast<round_number>(whole_of(from, "round", number_max)), id_of(from, "voter"),
            id_of(from, "channel"), text_of(from, "sealed")};
        if (!from_base64(b.sealed)) throw unreadable{"'sealed' is not base 64"};
        return b;
    }
    if (type == "opened")
        return ballot_opened{id_of(from, "item"), static_cast<round_number>(whole_of(from, "round", number_max)),
            whole_of(from, "n", number_max), id_of(from, "code"), canonical_of(from, "ballot"),
            from.contains("salt") ? id_of(from, "salt") : std::string{}};
    if (type == "join")
        return participant_joined{id_of(from, "participant"),
            from.contains("group") ? id_of(from, "group") : std::string{}, text_or_empty(from, "name"),
            text_or_empty(from, "channel") == "tablet"};
    if (type == "workshop") {
        const std::uint32_t format = from.contains("format") ? known_version(from, "format") : 1;
        return workshop_made{id_of(from, "code"), canonical_of(from, "agenda"), format};
    }
    if (type == "format") return format_declaration(known_version(from, "version"));
    if (const auto what = deed_named(type)) return read_act(from, *what);
    throw unreadable{"unknown type '" + type.substr(0, 64) + "'", true};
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
    line.append(R"(,"item":")").append(b.item).append(R"(","once":")").append(b.once).append(R"(","round":)");
    append_number(line, b.round);
    line.append(R"(,"sealed":")").append(b.sealed).append(R"(","type":"sealed","voter":")");
    line.append(b.voter).append(R"("})");
}

// The same way back. Nothing where a line is anything but what append_ballot_line writes of a plain ballot.
std::optional<entry> read_ballot_line(std::string_view line) {
    if (line.size() > entry_limits.bytes_max) return std::nullopt;
    plain_json from(line);
    entry e;
    ballot_cast b;
    const auto id = [&from](std::string& into) {
        const auto text = from.text();
        if (!text || !is_id(*text)) return false;
        into = *text;
        return true;
    };
    const auto whole = [&from](auto& into, std::uint64_t most) {
        const auto number = from.whole();
        if (!number || *number > most) return false;
        into = static_cast<std::decay_t<decltype(into)>>(*number);
        return true;
    };
    if (!from.take(R"({"at":)")) return std::nullopt;
    const auto at = from.text();
    if (!at || !from.take(R"(,"ballot":)")) return std::nullopt;
    // Of one minute come many: the text of the last one is not read again.
    thread_local std::pair<std::string, utc_seconds> minute{"", -1};
    if (minute.first != *at) minute = {std::string(*at), from_iso(*at)};
    e.at = minute.second;
    const bool good = e.at >= 0 && from.canonical(b.ballot) && from.take(R"(,"channel":)") && id(b.channel) &&
        from.take(R"(,"entry":)") && whole(e.number, std::uint64_t{1} << 53) &&
        (!from.take(R"(,"group":)") || id(b.group)) && from.take(R"(,"id":)") && id(b.id) && from.take(R"(,"item":)") &&
        id(b.item) && from.take(R"(,"round":)") && whole(b.round, number_max) &&
        from.take(R"(,"type":"ballot","voter":)") && id(b.voter) && from.take("}") && from.at_end();
    if (!good) return std::nullopt;
    e.what = std::move(b);
    return e;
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
    if (a.word) line["word"] = *a.word;
    if (!a.without.empty()) line["without"] = a.without;
    if (!a.texts.empty()) line["options"] = a.texts;
    if (a.count) line["count"] = *a.count;
    if (a.sealed) line["sealed"] = true;
    if (a.what == deed::project) line["base"] = a.base;
    if (!a.set.empty()) line["set"] = json::parse(a.set);
    if (!a.was.empty()) line["was"] = json::parse(a.was);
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
    void operator()(const ballot_opened& b) const {
        json line{{"type", "opened"}, {"item", b.item}, {"round", b.round}, {"n", b.place}, {"code", b.code},
            {"ballot", json::parse(b.ballot)}};
        if (!b.salt.empty()) line["salt"] = b.salt;
        finish(std::move(line));
    }
    void operator()(const act& a) const { finish(act_json(a)); }
    void operator()(const participant_joined& j) const {
        append_time(into, at);  // by hand, as a ballot: a hall joins all at once
        into.append(j.on_tablet ? R"(,"channel":"tablet","entry":)" : R"(,"entry":)");
        append_number(into, number);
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

std::uint64_t attendance::of(std::string_view group) const {
    const auto found = by_group.find(group);
    return found == by_group.end() ? 0 : found->second;
}

std::string to_line(const entry& e) {
    std::string line;
    append_line(line, e.number, e.at, e.what);
    return line;
}

void append_line(std::string& into, entry_number number, utc_seconds at, const event& what) {
    std::visit(line_of{into, number, at}, what);
}

std::variant<entry, entry_problem> read_entry(std::string_view line) {
    if (auto ballot = read_ballot_line(line)) return *std::move(ballot);
    const auto from = parse_json(line, entry_limits);
    if (!from) return entry_problem{parse_problem(line, entry_limits)};
    if (!from->is_object()) return entry_problem{"not an object"};
    try {
        entry e;
        e.number = whole_of(*from, "entry", std::uint64_t{1} << 53);
        e.at = time_of(*from, "at");
        e.what = read_event(*from);
        return e;
    } catch (const unreadable& why) {
        return entry_problem{why.problem, why.is_newer};
    } catch (const json::exception&) {
        return entry_problem{"not an entry"};
    }
}

std::string once_key(const event& what) {
    if (const auto* cast = std::get_if<ballot_cast>(&what)) return "b/" + cast->voter + "/" + cast->id;
    if (const auto* done = std::get_if<act>(&what)) {
        if (done->what == deed::format) return "f/" + std::to_string(done->version);
        return done->id.empty() ? std::string{} : "a/" + done->id;
    }
    if (const auto* cast = std::get_if<ballot_sealed>(&what)) return "s/" + cast->voter + "/" + cast->once;
    return {};
}

std::string code_of(std::string_view id) { return short_code(sha256(id)); }

once_digest once_of(const event& what) {
    hash whole;
    if (const auto* cast = std::get_if<ballot_cast>(&what)) {
        whole = sha256({"b/", cast->voter, "/", cast->id});  // its once_key
    } else {
        const std::string once = once_key(what);
        if (once.empty()) return {};
        whole = sha256(once);
    }
    once_digest digest;
    for (std::size_t i = 0; i < 8; ++i) {
        digest.high = digest.high << 8 | whole[i];
        digest.low = digest.low << 8 | whole[i + 8];
    }
    return digest;
}

}  // namespace sawt
