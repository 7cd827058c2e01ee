// The record and the count for a page: a log goes in piece by piece, the audit's verdict and the views of an organiser
// come out as JSON. Nothing here counts or judges; that is floor 0, the same sources as in the server. One log at a
// time, and the text of an answer lives until the next.
#include "server/core/views.hpp"

#include <sawt/audit.hpp>
#include <sawt/log_file_reader.hpp>
#include <sawt/plan.hpp>
#include <sawt/participation.hpp>

#include <nlohmann/json.hpp>

#include <cstdlib>
#include <string>

using nlohmann::json;
using namespace sawt;

namespace {

constexpr std::size_t refusals_told_max = 20;  // of one reason on one item; their number is told in full

struct refused_entries {
    std::uint64_t many = 0;
    std::vector<entry_number> first;
};

struct recount {
    std::map<std::string, std::map<std::string, refused_entries>>
        refused;  // by item ("" for none) and reason, the detail of an invalid ballot in its place
    audit check;
    log_file_reader reader{check};

    explicit recount(audit_trust knows) : check(std::move(knows)) {
        check.watch([this](const entry& what, const applied& did) { note(what, did); });
    }

    void note(const entry& what, const applied& did) {
        std::string why;
        if (did.repeats != 0)
            why = "repeated";
        else if (did.refused)
            why = did.refused->detail.empty() ? std::string(to_text(did.refused->why)) : did.refused->detail;
        else
            return;
        std::string item;
        if (const auto* cast = std::get_if<ballot_cast>(&what.what)) item = cast->item;
        if (const auto* cast = std::get_if<ballot_sealed>(&what.what)) item = cast->item;
        if (const auto* one = std::get_if<ballot_opened>(&what.what)) item = one->item;
        if (const auto* done = std::get_if<act>(&what.what)) item = done->item;
        refused_entries& all = refused[check.state().find(item) == nullptr ? std::string() : item][why];
        if (all.many++ < refusals_told_max) all.first.push_back(what.number);
    }
};

std::unique_ptr<recount> now;
std::string answer;

const char* answer_with(const json& value) {
    answer = value.dump(-1, ' ', false, json::error_handler_t::replace);
    return answer.c_str();
}

std::string_view verdict_name(audit_report::verdict is) {
    if (is == audit_report::verdict::sound) return "sound";
    return is == audit_report::verdict::altered ? "altered" : "unproven";
}

json refused_json(const recount& of) {
    json by_item = json::object();
    for (const auto& [item, reasons] : of.refused)
        for (const auto& [why, entries] : reasons)
            by_item[item].push_back({{"why", why}, {"many", entries.many}, {"first", entries.first}});
    return by_item;
}

}  // namespace

#define SAWT_PAGE(name) extern "C" __attribute__((export_name(name)))

// Memory for what the page hands over; `give` takes it back.
SAWT_PAGE("take") void* take(std::size_t size) { return std::malloc(size); }
SAWT_PAGE("give") void give(void* memory) { std::free(memory); }

// Begins anew. Each text may be empty; a key or check codes that cannot be read are told. Where a checkpoint came from
// the page cannot know, and that of the archive lies nearest, so it is compared and proves nothing by itself.
SAWT_PAGE("begin")
const char* begin(const char* key, std::size_t key_size, const char* checkpoint, std::size_t checkpoint_size,
    const char* codes, std::size_t codes_size) {
    now.reset();
    audit_trust knows;
    knows.checkpoint_came_along = true;
    if (codes_size > 0) {
        auto read = read_check_codes({codes, codes_size});
        if (!read) return answer_with({{"problem", "is no check code"}, {"of", "code"}});
        knows.codes = *std::move(read);
    }
    if (key_size > 0) {
        auto read = read_note_key({key, key_size});
        if (const auto* why = std::get_if<note_problem>(&read))
            return answer_with({{"problem", why->problem}, {"of", "key"}});
        knows.key = std::get<note_key>(read);
    }
    if (checkpoint_size > 0) knows.checkpoint.emplace(checkpoint, checkpoint_size);
    now = std::make_unique<recount>(std::move(knows));
    return answer_with(json::object());
}

SAWT_PAGE("add") void add(const char* some, std::size_t size) { now->reader.add({some, size}); }

SAWT_PAGE("finish") const char* finish() {
    now->reader.finish();
    const audit_report found = now->check.finish();
    const workshop& state = now->check.state();
    json codes = json::array();
    for (const found_code& one : found.codes)
        codes.push_back({{"code", one.code}, {"entry", one.entry}, {"receipt", one.is_receipt}});
    json told{{"verdict", verdict_name(found.is)}, {"entries", found.entries}, {"covered", found.covered},
        {"proven", found.proven}, {"until", found.until}, {"codes", std::move(codes)}, {"resaved", found.is_resaved},
        {"root", to_base64(found.root)}, {"code", short_code(found.root)},
        {"key", found.key ? json(to_text(*found.key)) : json()}, {"key_from_file", found.key_from_file},
        {"kept_matches", found.kept_matches}, {"cut_off", found.is_cut_off}, {"not_a_log", found.is_not_a_log}};
    if (found.fault)
        told["fault"] = {{"what", to_text(found.fault->what)}, {"entry", found.fault->entry},
            {"line", found.fault->line}, {"text", found.fault->text}};
    if (!found.checkpoint_problem.empty()) told["bad_checkpoint"] = true;
    if (found.newer) told["newer"] = found.newer->entry;
    for (const auto& earlier : found.earlier_signers)
        told["earlier_signers"].push_back({{"key", to_text(earlier.key)}, {"entries", earlier.entries}});
    if (found.is == audit_report::verdict::altered || found.newer || state.code().empty()) return answer_with(told);
    told["counts"] = {{"joins", found.joins}, {"acts", found.acts}, {"ballots", found.ballots},
        {"replaced", found.replaced}, {"repeated", found.repeats.many}};
    if (found.papers > 0) told["counts"]["papers"] = found.papers;
    told["refused"] = refused_json(*now);
    told["unproven_updates"] = found.unproven_updates;
    if (const reset_record& resets = state.resets(); resets.last != 0)
        told["reset"] = {{"entry", resets.last}, {"ballots", resets.ballots}};
    told["created"] = state.created_at();
    told["voters"] = sawt::attendance_of(state).people;
    told["workshop"] = core::workshop_view({state, disclosure::audience::organiser});
    return answer_with(told);
}

// The tally of one round, as the server would send it to an organiser.
SAWT_PAGE("tally") const char* tally_of(const char* item, std::size_t size, std::uint32_t number) {
    const workshop& state = now->check.state();
    const auto round = core::visible_workshop(state, disclosure::audience::organiser).find({item, size}, number);
    answer =
        round ? core::tally_view(*round, disclosure::counting_at_once(state), disclosure::extent::document) : "null";
    return answer.c_str();
}

// The action plan, without names.
SAWT_PAGE("plan") const char* plan() { return answer_with(to_json(plan_of(now->check.state()), false)); }
