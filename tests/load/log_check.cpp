#include "tests/load/log_check.hpp"

#include "tests/load/desk.hpp"
#include "tests/load/talk.hpp"

#include <sodium.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <unordered_map>
#include <unordered_set>

#include <nlohmann/json.hpp>

namespace sawt::load {

namespace {

// A member of an entry, whose lines are in canonical form: the names are in order, and those looked for here stand
// behind the ballot.
std::string_view member(std::string_view line, std::string_view name) {
    const std::size_t found = line.rfind(name);
    if (found == std::string_view::npos) return {};
    const std::string_view rest = line.substr(found + name.size());
    return rest.substr(0, rest.find_first_of("\",}"));
}

// The code under which a sealed ballot is listed: 40 bits of its id's hash, in Crockford's base 32.
std::string code_of(std::string_view id) {
    constexpr std::string_view digits = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
    std::array<unsigned char, crypto_hash_sha256_BYTES> hash{};
    crypto_hash_sha256(hash.data(), reinterpret_cast<const unsigned char*>(id.data()), id.size());
    std::uint64_t bits = 0;
    for (std::size_t i = 0; i < 5; ++i) bits = bits << 8 | hash[i];
    std::string code(9, '-');
    for (std::size_t i = 0; i < 8; ++i) code[i + i / 4] = digits[bits >> (35 - 5 * i) & 31];
    return code;
}

struct sent_ballot {
    std::size_t thread = 0;
    std::uint32_t number = 0;
};

// Reads sealed rounds, and the unsealed ones of the releases that benchmarks compare with.
class reader {
public:
    reader(const options& asked, std::span<const std::unique_ptr<crowd>> crowds)
        : item_(asked.vote.item), messages_(asked.vote.ballots), crowds_(crowds) {
        for (std::size_t thread = 0; thread < crowds.size(); ++thread) {
            const std::vector<ballot>& sent = crowds[thread]->ballots.all();
            seen_.emplace_back(sent.size());
            for (std::uint32_t number = 0; number < sent.size(); ++number)
                if (sent[number].entry != 0) by_entry_.try_emplace(sent[number].entry, thread, number);
        }
    }

    void take(std::string_view piece) {
        for (std::size_t end = 0; (end = piece.find('\n')) != std::string_view::npos; piece.remove_prefix(end + 1)) {
            begun_.append(piece.substr(0, end));
            look_at(begun_);
            begun_.clear();
        }
        begun_.append(piece);
    }

    log_findings finish() {
        std::unordered_set<std::uint64_t> phones;
        for (std::size_t thread = 0; thread < crowds_.size(); ++thread) {
            const std::vector<ballot>& sent = crowds_[thread]->ballots.all();
            for (std::size_t i = 0; i < sent.size(); ++i) {
                if (seen_[thread][i] == 0)
                    found_.lost += sent[i].entry != 0;
                else
                    phones.insert(thread << 32 | sent[i].phone);
            }
        }
        for (const auto& [voter, last] : last_sealed_) found_.lost += !is_listed(last);
        found_.phones = phones.size();
        found_.voters = voters_.size();
        found_.log_voters = all_voters_.size();
        return found_;
    }

private:
    void look_at(std::string_view line) {
        const std::string_view type = member(line, R"("type":")");
        if (member(line, R"("item":")") != item_) return;
        if (type == "opened") return take_listed(nlohmann::json::parse(line));
        if (type != "ballot" && type != "sealed") return;
        const std::string voter(member(line, R"("voter":")"));
        all_voters_.insert(voter);
        const std::string_view at = member(line, R"("entry":)");
        std::int64_t entry = 0;
        std::from_chars(at.data(), at.data() + at.size(), entry);
        if (type == "sealed") return take_sealed(entry, voter, member(line, R"("once":")"));
        for (std::size_t thread = 0; thread < crowds_.size(); ++thread)
            if (const auto number = crowds_[thread]->ballots.number_of(member(line, R"("id":")")))
                note({thread, *number}, entry, voter);
    }

    // A sealed entry has no id, so only a receipt tells which ballot it is.
    void take_sealed(std::int64_t entry, const std::string& voter, std::string_view once) {
        found_.twice += !once_.emplace(once).second;
        last_sealed_.erase(voter);
        const auto sent = by_entry_.find(entry);
        if (sent == by_entry_.end()) return;
        note(sent->second, entry, voter);
        last_sealed_.emplace(voter, sent->second);
    }

    void take_listed(const nlohmann::json& opened) {
        if (opened.at("n") == 1) listed_.clear();  // of an earlier close
        listed_.emplace(opened.at("code").get<std::string>(), opened.at("ballot"));
    }

    void note(sent_ballot which, std::int64_t entry, const std::string& voter) {
        voters_.insert(voter);
        const ballot& sent = crowds_[which.thread]->ballots.all()[which.number];
        if (++seen_[which.thread][which.number] > 1)
            ++found_.twice;
        else
            ++found_.ballots;
        if (sent.entry != 0 && sent.entry != entry) ++found_.misplaced;
    }

    bool is_listed(sent_ballot which) const {
        const auto message = nlohmann::json::parse(R"({"id":")" + messages_[which.number % messages_.size()]);
        const auto [first, end] = listed_.equal_range(code_of(crowds_[which.thread]->ballots.id_of(which.number)));
        return std::any_of(first, end, [&](const auto& one) { return one.second == message.at("ballot"); });
    }

    std::string item_, begun_;
    std::span<const std::string> messages_;  // what follows the id of a cast
    std::span<const std::unique_ptr<crowd>> crowds_;
    std::vector<std::vector<std::uint8_t>> seen_;
    std::unordered_set<std::string> voters_, all_voters_, once_;
    std::unordered_map<std::int64_t, sent_ballot> by_entry_;       // as the receipts say
    std::unordered_map<std::string, sent_ballot> last_sealed_;     // by voter, if it has a receipt
    std::unordered_multimap<std::string, nlohmann::json> listed_;  // by code
    log_findings found_;
};

std::uint64_t counted_ballots(const options& asked) {
    const auto results = nlohmann::json::parse(
        talk(asked.server).request("GET", "/api/workshops/" + asked.vote.code + "/results", asked.key));
    for (const auto& item : results.at("items"))
        if (item.at("id") == asked.vote.item) return item.at("rounds").back().at("ballots").get<std::uint64_t>();
    return 0;
}

}  // namespace

log_findings hold_against_log(const options& asked, std::span<const std::unique_ptr<crowd>> crowds) {
    close_vote(asked);
    reader log(asked, crowds);
    talk(asked.server)
        .request("GET", "/api/workshops/" + asked.vote.code + "/log.jsonl", asked.key, {},
            [&](std::string_view piece) { log.take(piece); });
    log_findings found = log.finish();
    found.counted = counted_ballots(asked);
    return found;
}

}  // namespace sawt::load
