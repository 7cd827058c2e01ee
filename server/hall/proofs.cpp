#include "server/hall/proofs.hpp"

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

std::optional<std::string> inclusion_json(const merkle_tree& of, entry_number entry, const note_signer& by,
    const std::optional<room::room::later_ballot>& replaced) {
    if (entry == 0 || entry > of.size()) return std::nullopt;
    nlohmann::json proof = inclusion(of, entry, by);
    if (replaced) proof["replaced"] = {{"entry", replaced->entry}, {"at", replaced->at * 1000}};
    return proof.dump();
}

std::optional<std::string> opened_json(
    const workshop& of, const std::string& item, round_number number, const std::string& code, const note_signer& by) {
    const item_state* it = of.find(item);
    const vote_round* round = it == nullptr ? nullptr : it->round(number);
    const auto kept = round == nullptr || !round->is_sealed ? std::nullopt : round->ballots.find(code);
    if (!kept) return std::nullopt;
    const std::string id(kept->id);
    const ballot_opened one{
        item, number, std::stoull(id), code, std::string(kept->ballot), id.substr(id.find(' ') + 1)};
    nlohmann::json proof = inclusion(of.tree(), kept->entry, by);
    proof["line"] = to_line({kept->entry, round->closed_at, one});
    return proof.dump();
}

std::optional<std::string> consistency_json(
    const merkle_tree& of, entry_number from, entry_number to, const note_signer& by) {
    if (from == 0 || from > to || to > of.size()) return std::nullopt;
    return nlohmann::json{{"from", from}, {"size", to}, {"hashes", texts_of(of.consistency(from, to))},
        {"checkpoint", signed_checkpoint(of, to, by)}, {"key", to_text(by.key())}}
        .dump();
}

}  // namespace sawt::hall
