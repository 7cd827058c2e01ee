#include "server/cli/verified.hpp"

#include "server/cli/terminal.hpp"
#include "server/core/views.hpp"
#include "server/export/content/sheet_text.hpp"
#include "server/export/plain_text/recount_notices.hpp"
#include "server/cli/verified_plan.hpp"

#include <sawt/purpose.hpp>

#include <nlohmann/json.hpp>

namespace sawt::cli {

namespace {

using nlohmann::json;

constexpr std::size_t options_told_max = 40;  // of the words of a cloud there may be thousands; --json tells all

std::string_view verdict_name(audit_report::verdict is) {
    if (is == audit_report::verdict::sound) return "sound";
    return is == audit_report::verdict::altered ? "altered" : "unproven";
}

std::string plural(std::uint64_t n, const char* one, const char* many) {
    return std::to_string(n) + " " + (n == 1 ? one : many);
}

json count_json(const audit_count& of) { return {{"count", of.many}, {"first", of.first}}; }

constexpr const char* resaved =
    "  An editor changed this file's encoding or line endings, or added empty lines. That is not tampering and was ignored.\n";

constexpr const char* ask_for_code =
    "  To verify it, give a check code from a photo of the projector or from the signed report: --code XXXX-XXXX\n";

// "entry 2032, 2026-12-17 14:11 UTC"
std::string moment(const audit_report& found, entry_number entry) {
    std::string text = "entry " + std::to_string(entry);
    if (found.until < 0) return text;
    const std::string at = to_iso(found.until);
    return text + ", " + at.substr(0, 10) + " " + at.substr(11, 5) + " UTC";
}

// What the verdict rests on, so that whoever reads it can tell whether that came from elsewhere.
void print_yardsticks(std::ostream& to, const audit_report& found, const audit_trust& knows) {
    const auto line = [&](const std::string& text) { to << "  " << text << "\n"; };
    for (const found_code& one : found.codes)
        line(one.is_receipt ? one.code + " is on the receipt of entry " + std::to_string(one.entry) +
                    ", which is in the log; it does not cover other entries"
                            : "Matches the check code " + one.code + ", which the log had after entry " +
                    std::to_string(one.entry));
    if (found.yardsticks.size() == 1 && found.yardsticks.front() == "code")
        line(
            "A check code is short enough to forge with a powerful computer. For an important vote, also give the log key");
    for (const auto& earlier : found.earlier_signers)
        line("Entries 1 to " + std::to_string(earlier.entries) + " were also signed by an earlier server, with " +
            (earlier.key == knows.key ? "the log key that you gave" : "the log key " + one_line(to_text(earlier.key))));
    if (knows.key && found.key == knows.key)
        line(knows.key_came_along
                ? "The key was given as a file, which could have come with the log, so it is not trusted. Paste your own copy as text"
                : "Signed by the log key that you gave. Make sure it is the key that the server printed, not one from this download");
    if (!found.kept_matches) return;
    line(knows.checkpoint_came_along
            ? "The checkpoint matches, but a file could have come with the log, so it is not trusted. Paste your own copy as text"
            : "Matches your checkpoint: its " + std::to_string(found.kept_entries) +
                " entries are unchanged; it does not cover later entries");
}

std::string score_text(const json& score) { return score.is_string() ? score.get<std::string>() : score.dump(); }

// In the first language of the agenda, which is what the hall spoke.
std::string_view first_language(const workshop& state) {
    return state.plan().languages.empty() ? std::string_view() : state.plan().languages.front();
}

std::string in_first_language(const local_text& text, const workshop& state) {
    return one_line(text.in(first_language(state)));
}

std::string turnout_line(const turnout& cast) {
    std::string line = plural(cast.ballots, "ballot", "ballots") + ": " + std::to_string(cast.counted()) +
        " counted, " + std::to_string(cast.empty - cast.spoiled) + " empty";
    if (cast.spoiled > 0) line += ", " + std::to_string(cast.spoiled) + " spoiled";
    if (cast.superseded > 0)
        line += "; " + std::to_string(cast.superseded) + " replaced by a later ballot from the same voter";
    return line;
}

void print_round(std::ostream& to, const workshop& state, const item_state& it, const vote_round& round) {
    const round_result counted = without_covered(it.plan, state.count(it, round));
    to << "\n  " << in_first_language(it.plan.title, state) << " (" << one_line(it.plan.method) << ")";
    if (it.rounds.size() > 1) to << ", round " << round.number;
    to << ", " << to_text(round.status);
    if (!round.check.empty()) to << ", check code " << round.check;
    const bool is_unread = round.is_unread() || round.was_annulled_unread;
    to << "\n    "
       << (is_unread ? plural(round.ballots_told(), "ballot", "ballots") + ", not decrypted"
                     : turnout_line(counted.cast))
       << "\n";
    if (!it.plan.note.empty()) to << "    Note: " << in_first_language(it.plan.note, state) << "\n";
    for (const std::string& line : exporting::plain_text::recount_notices(
             notices_of(state, it, round, notice_audience::documents), first_language(state)))
        to << "    " << one_line(line) << "\n";
    if (is_unread) return;
    const json result = to_json(counted.total, counted.cast, round.box->entitled(), it.plan.option_ids);
    const bool closed = round.status == item_status::closed;
    const verdict decided = verdict_on(it.plan, round, counted);
    if (closed) {
        const exporting::voice in(first_language(state), state.plan().languages, false);
        if (const std::string says = exporting::verdict_text(in, it.plan, result, decided); !says.empty())
            to << "    " << one_line(says) << "\n";
    }
    const auto tell = [&](const std::string& id, std::string_view name) {
        const auto score = result["scores"].find(id);
        to << "    " << (closed && is_shown_as_adopted(it.plan, decided, id) ? "* " : "  ")
           << (score == result["scores"].end() || score->is_null() ? std::string("-") : score_text(*score)) << "  "
           << name << "\n";
    };
    if (counted.total.terms.empty()) {
        for (const option& one : it.plan.options) tell(one.id, in_first_language(one.text, state));
        return;
    }
    std::size_t told = 0;
    for (const auto& tier : counted.total.ranking)
        for (const std::uint32_t term : tier)
            if (++told <= options_told_max) tell(counted.total.terms[term], one_line(counted.total.terms[term]));
    if (told > options_told_max) to << "      and " << told - options_told_max << " more\n";
}

}  // namespace

void print_verdict(std::ostream& to, const std::string& file, const audit_report& found, const audit_trust& knows) {
    to << one_line(file) << ": ";
    if (found.is == audit_report::verdict::altered) {
        to << (found.fault->what == flaw::code ? "CHECK CODE DOES NOT MATCH. " : "ALTERED. ")
           << one_line(found.fault->text) << ".\n";
        if (found.is_resaved) to << resaved;
        return;
    }
    if (found.newer) {
        to << "This log needs a newer version of Sawt: entry " << found.newer->entry << " has "
           << one_line(found.newer->text)
           << ".\n  No votes were recounted. Install a newer version and verify it again.\n";
        return;
    }
    if (found.is == audit_report::verdict::sound) {
        to << "VERIFIED up to " << moment(found, found.proven) << ".\n"
           << "  This file cannot show whether voting continued after that.\n";
    } else if (found.entries == 0) {
        to << "NOT VERIFIED. The file has no entries.\n";
    } else if (found.is_cut_off) {
        to << "INCOMPLETE. The file ends in the middle of a line, after entry " << found.entries
           << ". Download or copy it again.\n";
    } else if (found.proven > 0) {
        to << "PARTLY VERIFIED, up to " << moment(found, found.proven) << ".\n"
           << "  Later entries are not covered. Give the log key, or the check code of a later vote if there is one.\n";
    } else if (found.covered > 0) {
        to << "SIGNER NOT VERIFIED. The log is unchanged since it was signed, but the file cannot prove who signed it.\n"
           << ask_for_code;
    } else {
        to << "NOT VERIFIED. The log is not signed, so changes cannot be detected.\n" << ask_for_code;
    }
    if (found.proven > 0 && found.unproven_updates > 0)
        to << "  Not covered: " << plural(found.unproven_updates, "later update", "later updates")
           << " to the plan. Give the log key or a later checkpoint to verify them.\n";
    if (found.is_resaved) to << resaved;
    print_yardsticks(to, found, knows);
    to << "  root      " << to_base64(found.root) << "\n";
    if (found.key)
        to << "  log key   " << one_line(to_text(*found.key)) << (found.key_from_file ? "  (came with the log)" : "")
           << "\n";
}

void print_recount(std::ostream& to, const audit_report& found, const workshop& state) {
    to << "\nRecount: " << in_first_language(state.plan().title, state) << (state.plan().sample ? " [sample]" : "")
       << ", workshop " << one_line(state.code()) << "\n";
    to << "  " << plural(found.joins, "join", "joins") << ", "
       << plural(found.acts, "facilitator action", "facilitator actions") << ", "
       << plural(found.ballots, "ballot accepted", "ballots accepted");
    const std::uint64_t papers = found.papers;
    if (papers > 0) to << " from devices, " << plural(papers, "paper ballot", "paper ballots");
    to << "\n";
    if (const reset_record& resets = state.resets(); resets.last != 0)
        to << "  Clean start at entry " << resets.last << ": earlier participants and "
           << plural(resets.ballots, "ballot", "ballots") << " were cleared as a test and are in no result.\n";
    if (const card_totals& cards = state.cards().totals(); state.has_cards()) {
        to << "  Voting cards: " << cards.issued << " issued, " << cards.claimed << " claimed, " << cards.reissued
           << " reissued, " << cards.revoked << " revoked";
        if (cards.on_paper > 0) to << ", " << cards.on_paper << " on paper";
        if (papers > 0)
            to << ". No round has more voters on devices than claimed cards, and a card covers each paper.\n";
        else
            to << ". No round has more voters than claimed cards.\n";
    }
    for (const auto& it : state.items())
        for (const vote_round& round : it->rounds)
            if (round.status != item_status::waiting || round.has_ballots()) print_round(to, state, *it, round);
    print_plan_issues(to, state, found.proven);
    if (found.refused.empty() && found.repeats.many == 0) return;
    to << "\nEntries that were not counted:\n";
    if (found.repeats.many > 0)
        to << "  " << found.repeats.many << "  sent again, counted once (first: entry " << found.repeats.first << ")\n";
    for (const auto& [why, count] : found.refused)
        to << "  " << count.many << "  " << one_line(why) << " (first: entry " << count.first << ")\n";
}

std::string verdict_json(const audit_report& found, const workshop& state) {
    json codes = json::array();
    for (const found_code& one : found.codes)
        codes.push_back({{"code", one.code}, {"entry", one.entry}, {"receipt", one.is_receipt}});
    json out{{"verdict", verdict_name(found.is)}, {"entries", found.entries}, {"covered", found.covered},
        {"proven", found.proven}, {"until", found.until < 0 ? json(nullptr) : json(to_iso(found.until))},
        {"yardsticks", found.yardsticks}, {"codes", std::move(codes)}, {"saved_by_editor", found.is_resaved},
        {"root", to_base64(found.root)}, {"key_from_file", found.key_from_file},
        {"kept_checkpoint_matches", found.kept_matches}, {"incomplete", found.is_cut_off},
        {"unproven_updates", found.unproven_updates}};
    out["key"] = found.key ? json(to_text(*found.key)) : json(nullptr);
    out["fault"] = nullptr;
    for (const auto& earlier : found.earlier_signers)
        out["earlier_signers"].push_back({{"key", to_text(earlier.key)}, {"entries", earlier.entries}});
    if (found.fault) {
        const audit_fault& fault = *found.fault;
        out["fault"] = {{"what", to_text(fault.what)}, {"text", one_line(fault.text)}};
        out["fault"]["entry"] = fault.entry == 0 ? json(nullptr) : json(fault.entry);
        out["fault"]["line"] = fault.line == 0 ? json(nullptr) : json(fault.line);
    }
    if (found.newer)
        out["needs_newer_version"] = {{"entry", found.newer->entry}, {"text", one_line(found.newer->text)}};
    if (found.is == audit_report::verdict::altered || found.newer || state.code().empty()) return out.dump();
    json refused = json::object();
    for (const auto& [why, count] : found.refused) refused[why] = count_json(count);
    out["counts"] = {{"joins", found.joins}, {"acts", found.acts}, {"ballots", found.ballots},
        {"replaced", found.replaced}, {"repeated", count_json(found.repeats)}, {"refused", std::move(refused)}};
    if (const card_totals& cards = state.cards().totals(); state.has_cards())
        out["cards"] = {{"issued", cards.issued}, {"claimed", cards.claimed}, {"reissued", cards.reissued},
            {"revoked", cards.revoked}};
    if (state.has_cards() && state.cards().totals().on_paper > 0)
        out["cards"]["on_paper"] = state.cards().totals().on_paper;
    if (found.papers > 0) out["counts"]["papers"] = found.papers;
    if (const reset_record& resets = state.resets(); resets.last != 0)
        out["reset"] = {{"entry", resets.last}, {"ballots", resets.ballots}};
    add_plan_issues(out, state, found.proven);
    const std::string results =
        core::results_view({state, disclosure::audience::organiser}, disclosure::counting_at_once(state));
    return core::with_members(out, {{"results", results}});
}

}  // namespace sawt::cli
