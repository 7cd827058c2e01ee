// Anonymous and secret votes: the keys of their rounds, ballots that are sealed on their way into the log, and how they
// are listed at the close, also where a crash came between.
#pragma once

#include "server/room/member_registry.hpp"

#include <set>

namespace sawt::room {

class secret_rounds {
public:
    secret_rounds(const workshop& state, const core::identity& who_is_who, core::round_keys& keys,
        pending_writes& pending, member_registry& members, room_port& out)
        : state_(state), who_is_who_(who_is_who), pending_(pending), members_(members), out_(out), keys_(keys) {}

    // Refuses to reopen a round whose key this server does not have, as after a secret vote was moved here.
    std::optional<refusal> check_key(const event& decided) const;

    bool awaits_key(const event& decided, member_id who, const core::act_request& asked);
    bool is_saving_key() const { return new_key_.has_value(); }
    bool key_kept(const core::round_id& of, bool done, std::int64_t now_ms);  // true for a new key
    void drop_keys(std::int64_t now_ms);

    struct asked_ballot {
        std::shared_ptr<const keyed_event> ballot;  // under the key of its entry
        std::string once;                           // of a sealed one
    };
    asked_ballot asked_as(event ballot, bool is_sealed) const;

    void propose_sealed(member_id who, const core::pseudonym& caster, asked_ballot asked, utc_seconds now);

    // Encrypts the papers of a pile in a sealed round, and leaves any other command alone. False if the key is missing.
    bool seal_papers(act& command);

    void note_landed(const flight& landed);
    void note_opening(const applied& did);
    bool opens_by(const flight& what, const log::place& at, const applied& did, std::int64_t now_ms);
    void open_more(std::int64_t now_ms);
    void open_later(std::int64_t now_ms);
    bool idle() const;

private:
    // The ballots of a closed round on their way into the log, opened.
    struct opening {
        entry_number close = 0;            // see ballot_opened
        std::vector<ballot_opened> all{};  // empty until the first of them is proposed
        bool is_decrypting = false;        // on another thread
        std::size_t flying = 0;
        std::int64_t again_ms = 0;                                 // not before, since the log could not save
        std::optional<std::pair<flight, log::place>> closed_by{};  // answered when there is a result
    };

    core::sealing_nonce new_nonce();
    void decrypt_elsewhere(const std::shared_ptr<const core::sealed_copy>& sealed);
    void propose_next(const vote_round& round, opening& one);
    void has_landed(const ballot_opened& one, std::int64_t now_ms);
    bool is_spare(const core::round_id& key) const;

    const workshop& state_;
    const core::identity& who_is_who_;
    pending_writes& pending_;
    member_registry& members_;
    room_port& out_;
    core::round_keys& keys_;                                               // that are on the disk
    std::optional<std::pair<core::round_id, core::sealing_key>> new_key_;  // on its way there; an `open` waits for it
    std::set<core::round_id> dropped_;                                     // on their way from there
    std::int64_t drop_again_ms_ = 0;
    std::map<core::round_id, opening> openings_;
};

// The round whose list follows this entry, if it has just closed one; else null.
const vote_round* round_awaiting_list(const workshop& state, const applied& did);

}  // namespace sawt::room
