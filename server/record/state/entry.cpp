#include <sawt/entry.hpp>

#include <sawt/canonical.hpp>
#include <sawt/log_format.hpp>
#include <sawt/detail/plain_json.hpp>

#include <nlohmann/json.hpp>

#include <algorithm>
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
    if (from.contains("cut_off")) here.cut_off = whole_of(from, "cut_off", number_max);
    if (!from.contains("groups")) return here;
    const json& groups = from["groups"];
    if (!groups.is_object()) throw unreadable{"'groups' is not an object"};
    for (const auto& [id, unused] : groups.items())
        here.by_group[id == "none" ? "" : id] = whole_of(groups, id.c_str(), number_max);
    return here;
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

// Each is read only in the commands that have it, so that it means nothing in any other.
void read_questions_and_cards(const json& from, act& a) {
    const auto has = [&](const char* name) { return takes_member(a.what, name) && from.contains(name); };
    if (has("category")) a.category = text_of(from, "category");
    if (has("mode")) a.mode = text_of(from, "mode");
    if (has("state")) a.state = text_of(from, "state");
    if (has("question") || a.what == deed::upvote) a.question = whole_of(from, "question", std::uint64_t{1} << 53);
    if (has("group")) a.group = id_of(from, "group");
    if (has("card")) a.card = static_cast<std::uint32_t>(whole_of(from, "card", number_max));
    if (a.is_from_voter()) a.voter = id_of(from, "voter");
    if (a.what == deed::upvote) a.on = from.contains("on") && flag_of(from, "on");
    if (a.what == deed::ask) a.word = text_of(from, "text");
}

void read_logged_pile(const json& from, act& a) {
    if (from.contains("pile")) a.pile = id_of(from, "pile");
    if (!from.contains("papers")) return;
    if (!from["papers"].is_array()) throw unreadable{"'papers' is not a list"};
    for (const json& one : from["papers"]) {
        paper_ballot& paper = a.papers.emplace_back();
        if (one.contains("group")) paper.group = id_of(one, "group");
        paper.sealed = text_or_empty(one, "sealed");
        if (paper.sealed.empty()) paper.ballot = canonical_of(one, "ballot");
    }
}

participant_joined read_join(const json& from) {
    participant_joined came{id_of(from, "participant"), from.contains("group") ? id_of(from, "group") : std::string{},
        text_or_empty(from, "name"), text_or_empty(from, "channel") == "tablet"};
    if (!from.contains("card")) return came;
    came.card = static_cast<std::uint32_t>(whole_of(from, "card", number_max));
    came.generation = static_cast<std::uint32_t>(whole_of(from, "generation", number_max));
    return came;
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
    if (what == deed::chart && from.contains("chart")) a.chart = text_of(from, "chart");
    if (what == deed::role && from.contains("role")) a.role = text_of(from, "role");
    if (what == deed::limit && from.contains("min")) a.limits.lowest = text_of(from, "min");
    if (what == deed::limit && from.contains("max")) a.limits.highest = text_of(from, "max");
    a.changes_meaning = what == deed::amend && from.contains("changes_meaning") && flag_of(from, "changes_meaning");
    a.with_cards = what == deed::hands && from.contains("cards") && flag_of(from, "cards");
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
    if ((takes_member(what, "present") || what == deed::hands) && from.contains("present"))
        a.present = static_cast<std::uint32_t>(whole_of(from, "present", number_max));
    a.sealed = from.contains("sealed") && flag_of(from, "sealed");
    if (what == deed::project || what == deed::plan || what == deed::plan_register) {
        a.base = whole_of(from, "base", std::uint64_t{1} << 53);
        if (from.contains("set")) a.set = canonical_of(from, "set");
        if (from.contains("was")) a.was = canonical_of(from, "was");
    }
    if (from.contains("what")) a.body = canonical_of(from, "what");
    read_questions_and_cards(from, a);
    if (what == deed::pile) read_logged_pile(from, a);
    if (from.contains("text") && what != deed::ask) {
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
        if (from.contains("group")) b.group = id_of(from, "group");
        if (!from_base64(b.sealed)) throw unreadable{"'sealed' is not base 64"};
        return b;
    }
    if (type == "opened") {
        ballot_opened b{id_of(from, "item"), static_cast<round_number>(whole_of(from, "round", number_max)),
            whole_of(from, "n", number_max), id_of(from, "code"), canonical_of(from, "ballot")};
        if (from.contains("salt")) b.salt = id_of(from, "salt");
        if (from.contains("group")) b.group = id_of(from, "group");
        if (from.contains("close")) b.close = whole_of(from, "close", std::uint64_t{1} << 53);
        if (from.contains("before")) b.before = whole_of(from, "before", number_max);
        return b;
    }
    if (type == "join") return read_join(from);
    if (type == "workshop") {
        const std::uint32_t format = from.contains("format") ? known_version(from, "format") : 1;
        return workshop_made{id_of(from, "code"), canonical_of(from, "agenda"), format};
    }
    if (type == "format") return format_declaration(known_version(from, "version"));
    if (const auto what = deed_named(type)) return read_act(from, *what);
    throw unreadable{"unknown type '" + type.substr(0, 64) + "'", true};
}

// The fast path for the three kinds of ballots, which are nearly all lines of a log.
class ballot_line_reader {
public:
    explicit ballot_line_reader(std::string_view line) : from_(line) {}

    // Nothing where a line is anything but what append_line writes of a plain ballot.
    std::optional<entry> read() {
        const auto at = from_.take(R"({"at":)") ? from_.text() : std::nullopt;
        if (!at) return std::nullopt;
        // Of one minute come many: the text of the last one is not read again.
        thread_local std::pair<std::string, utc_seconds> minute{"", -1};
        if (minute.first != *at) minute = {std::string(*at), from_iso(*at)};
        entry_.at = minute.second;
        if (entry_.at < 0 || !read_ballot() || !from_.take("}") || !from_.at_end()) return std::nullopt;
        return std::move(entry_);
    }

private:
    bool read_ballot() {
        if (from_.take(R"(,"channel":)")) return read_sealed(entry_.what.emplace<ballot_sealed>());
        std::string ballot;
        if (!from_.take(R"(,"ballot":)") || !from_.canonical(ballot)) return false;
        if (from_.take(R"(,"channel":)")) return read_cast(entry_.what.emplace<ballot_cast>(), std::move(ballot));
        return read_opened(entry_.what.emplace<ballot_opened>(), std::move(ballot));
    }

    bool read_cast(ballot_cast& b, std::string ballot) {
        b.ballot = std::move(ballot);
        return id(b.channel) && number_and_group(b.group) && from_.take(R"(,"id":)") && id(b.id) &&
            from_.take(R"(,"item":)") && id(b.item) && from_.take(R"(,"round":)") && whole(b.round, number_max) &&
            from_.take(R"(,"type":"ballot","voter":)") && id(b.voter);
    }

    bool read_sealed(ballot_sealed& b) {
        const bool has_head = id(b.channel) && number_and_group(b.group) && from_.take(R"(,"item":)") && id(b.item) &&
            from_.take(R"(,"once":)") && id(b.once) && from_.take(R"(,"round":)") && whole(b.round, number_max) &&
            from_.take(R"(,"sealed":)");
        const auto text = has_head ? from_.text() : std::nullopt;
        if (!text || !from_base64(*text)) return false;
        b.sealed = *text;
        return from_.take(R"(,"type":"sealed","voter":)") && id(b.voter);
    }

    bool read_opened(ballot_opened& b, std::string ballot) {
        b.ballot = std::move(ballot);
        return (!from_.take(R"(,"before":)") || whole(b.before, number_max)) &&
            (!from_.take(R"(,"close":)") || whole(b.close, entry_number_max)) && from_.take(R"(,"code":)") &&
            id(b.code) && number_and_group(b.group) && from_.take(R"(,"item":)") && id(b.item) &&
            from_.take(R"(,"n":)") && whole(b.place, number_max) && from_.take(R"(,"round":)") &&
            whole(b.round, number_max) && (!from_.take(R"(,"salt":)") || id(b.salt)) &&
            from_.take(R"(,"type":"opened")");
    }

    bool number_and_group(std::string& group) {
        return from_.take(R"(,"entry":)") && whole(entry_.number, entry_number_max) &&
            (!from_.take(R"(,"group":)") || id(group));
    }

    bool id(std::string& into) {
        const auto text = from_.text();
        if (!text || !is_id(*text)) return false;
        into = *text;
        return true;
    }

    template <class Number> bool whole(Number& into, std::uint64_t most) {
        const auto number = from_.whole();
        if (!number || *number > most) return false;
        into = static_cast<Number>(*number);
        return true;
    }

    static constexpr std::uint64_t entry_number_max = std::uint64_t{1} << 53;

    plain_json from_;
    entry entry_;
};

}  // namespace

std::uint64_t attendance::of(std::string_view group) const {
    const auto found = by_group.find(group);
    return found == by_group.end() ? 0 : found->second;
}

std::variant<entry, entry_problem> read_entry(std::string_view line) {
    if (line.size() <= entry_limits.bytes_max)
        if (auto ballot = ballot_line_reader(line).read()) return *std::move(ballot);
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
        if (done->is_from_voter()) return "q/" + done->voter + "/" + done->id;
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
