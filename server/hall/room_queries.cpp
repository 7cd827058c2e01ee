#include "server/hall/room_queries.hpp"

#include "server/export/plan_progress.hpp"
#include "server/platform/clock.hpp"

#include <sawt/checkpoint.hpp>

#include <nlohmann/json.hpp>

namespace sawt::hall {

namespace {

constexpr std::string_view fonts =
    "@font-face{font-family:cairo;font-weight:200 1000;src:url(/fonts/cairo-latin.woff2) format(\"woff2\")}"
    "@font-face{font-family:cairo;font-weight:200 1000;src:url(/fonts/cairo-arabic.woff2) format(\"woff2\")}";

nlohmann::json texts_of(const std::vector<hash>& hashes) {
    auto texts = nlohmann::json::array();
    for (const hash& one : hashes) texts.push_back(to_base64(one));
    return texts;
}

nlohmann::json inclusion(const merkle_tree& of, entry_number entry, const note_signer& by) {
    return {{"entry", entry}, {"size", of.size()}, {"leaf", to_base64(of.leaf(entry - 1))},
        {"hashes", texts_of(of.inclusion(entry - 1, of.size()))}, {"checkpoint", signed_checkpoint(of, of.size(), by)},
        {"key", to_text(by.key())}};
}

}  // namespace

std::optional<exporting::report> room_queries::plan_page(language in, const exporting::plan_version& version) {
    const workshop& of = state();
    if (!of.stage().has_told_plan) return std::nullopt;
    const std::string language = exporting::report_language(of.plan(), facts_of(in).code);
    kept_plan& last = plans_[language + version.other_url];
    const exporting::voice says(language, of.plan().rules.digits == "arab", &platform::local_offset);
    // The system's calendar, as in downloads.
    const auto now =
        std::chrono::floor<std::chrono::seconds>(std::chrono::system_clock::now().time_since_epoch()).count();
    if (std::string day = exporting::local_day(says, now); last.entry != of.last() || last.day != day) {
        const exporting::strategy told =
            exporting::public_strategy(says, exporting::strategy_record_of(of, now), version);
        last = {of.last(), exporting::strategy_page(says, told, fonts), std::move(day)};
    }
    return last.page;
}

const told_results& room_queries::public_results() {
    const auto now = std::chrono::steady_clock::now();
    if (std::exchange(onlookers_act_, room_.last_act()) != room_.last_act() || now >= onlookers_until_) {
        onlookers_.text = room_.results(false);
        onlookers_.tag = '"' + to_hex(sha256(onlookers_.text)).substr(0, 24) + '"';
        onlookers_until_ = now + std::chrono::milliseconds(500);
    }
    return onlookers_;
}

std::string room_queries::checkpoint() const {
    return signed_checkpoint(state().tree(), state().tree().size(), signer_);
}

std::optional<std::string> room_queries::prove(entry_number entry) const {
    const merkle_tree& of = state().tree();
    if (entry == 0 || entry > of.size()) return std::nullopt;
    nlohmann::json proof = inclusion(of, entry, signer_);
    if (const auto replaced = room_.replaced(entry))
        proof["replaced"] = {{"entry", replaced->entry}, {"at", replaced->at * 1000}};
    return proof.dump();
}

std::optional<std::string> room_queries::prove_opened(const core::round_id& of, const std::string& code) const {
    const auto& [item, number] = of;
    const item_state* it = state().find(item);
    const vote_round* round = it == nullptr ? nullptr : it->round(number);
    const auto kept = round == nullptr || !round->is_sealed ? std::nullopt : round->ballots.find(code);
    if (!kept) return std::nullopt;
    const std::string id(kept->id);
    const ballot_opened one{
        item, number, std::stoull(id), code, std::string(kept->ballot), id.substr(id.find(' ') + 1)};
    nlohmann::json proof = inclusion(state().tree(), kept->entry, signer_);
    proof["line"] = to_line({kept->entry, round->closed_at, one});
    return proof.dump();
}

std::optional<std::string> room_queries::prove_growth(entry_number from, std::optional<entry_number> upto) const {
    const merkle_tree& of = state().tree();
    const entry_number to = upto.value_or(of.size());
    if (from == 0 || from > to || to > of.size()) return std::nullopt;
    return nlohmann::json{{"from", from}, {"size", to}, {"hashes", texts_of(of.consistency(from, to))},
        {"checkpoint", signed_checkpoint(of, to, signer_)}, {"key", to_text(signer_.key())}}
        .dump();
}

}  // namespace sawt::hall
