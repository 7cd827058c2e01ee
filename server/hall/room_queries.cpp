#include "server/hall/room_queries.hpp"

#include "server/core/project_list.hpp"
#include "server/core/watch_frames.hpp"

#include <sawt/ballot_limits.hpp>
#include <sawt/checkpoint.hpp>

#include <nlohmann/json.hpp>

namespace sawt::hall {

namespace {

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

const told_results& room_queries::public_results() {
    const auto now = std::chrono::steady_clock::now();
    if (std::exchange(onlookers_act_, room_.last_act()) != room_.last_act() || now >= onlookers_until_) {
        onlookers_.text = room_.results(false);
        onlookers_.tag = '"' + to_hex(sha256(onlookers_.text)).substr(0, 24) + '"';
        onlookers_until_ = now + std::chrono::milliseconds(500);
    }
    return onlookers_;
}

project_lists project_lists_of(const workshop& state) {
    std::string staff = core::project_list({state, disclosure::audience::organiser});
    if (staff.empty()) return {};
    return {std::move(staff), core::project_list({state, disclosure::audience::watcher})};
}

std::shared_ptr<const project_lists> room_queries::projects() {
    if (std::exchange(projects_act_, room_.last_act()) != room_.last_act() || projects_ == nullptr)
        projects_ = std::make_shared<const project_lists>(project_lists_of(state()));
    return projects_;
}

std::string room_queries::revealed_results() const {
    return core::revealed_view(visible_to(disclosure::audience::watcher), room_.result_finder());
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
    const core::visible_voter holder(visible_to(disclosure::audience::everyone));
    const auto ballot = holder.decrypted_ballot(of.first, of.second, code);
    if (!ballot) return std::nullopt;
    nlohmann::json proof = inclusion(state().tree(), ballot->number, signer_);
    proof["line"] = to_line(*ballot);
    // All proofs of a vote have one length. The ballot is JSON within a JSON string, which can double its own.
    constexpr std::size_t proof_bytes = 4096;  // all but the ballot: a path of up to 64 hashes, and the checkpoint
    std::string text = proof.dump();
    text.resize(std::max(text.size(), proof_bytes + 2 * most_ballot_bytes(state().find(of.first)->plan)), ' ');
    return text;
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
