#include "server/downloads/transfer_notes.hpp"

#include <sawt/canonical.hpp>

#include <nlohmann/json.hpp>

namespace sawt::hall {

std::string transfers_json(std::span<const closing_checkpoint> transfers) {
    auto list = nlohmann::json::array();
    for (const closing_checkpoint& one : transfers) list.push_back({{"key", one.key}, {"note", one.note}});
    return nlohmann::json{{"transfers", std::move(list)}}.dump();
}

std::optional<std::vector<closing_checkpoint>> parse_transfers(std::string_view text) {
    const auto read = parse_json(text);
    if (!read) return std::nullopt;
    std::vector<closing_checkpoint> transfers;
    try {
        for (const nlohmann::json& one : read->at("transfers"))
            transfers.push_back({one.at("key").get<std::string>(), one.at("note").get<std::string>()});
    } catch (const nlohmann::json::exception&) {
        return std::nullopt;
    }
    if (transfers.size() > transfer_notes_max) return std::nullopt;
    return transfers;
}

boost::system::result<std::vector<closing_checkpoint>> read_transfers(
    const log::blob_store& from, const std::string& code) {
    const auto stored = from.get_blob(code, transfers_blob);
    if (!stored) return stored.error();
    const std::optional<std::string>& bytes = stored->bytes;
    if (!bytes) return std::vector<closing_checkpoint>{};
    if (auto transfers = parse_transfers(*bytes)) return *std::move(transfers);
    return make_error_code(boost::system::errc::illegal_byte_sequence);
}

}  // namespace sawt::hall
