#include "server/room/secret_rounds.hpp"

#include "server/record/state/sealed_rounds.hpp"

#include <algorithm>

namespace sawt::room {

namespace {

constexpr std::size_t opened_at_once = 500;  // other workshops of this thread wait a few milliseconds for so many
constexpr std::int64_t try_again_ms = 1000;

// The command that closed it may have added a waiting round after it.
const vote_round& last_closed_round(const item_state& it) {
    const bool has_next = it.now().status == item_status::waiting && it.rounds.size() > 1;
    return has_next ? it.rounds[it.rounds.size() - 2] : it.now();
}

}  // namespace

const vote_round* round_awaiting_list(const workshop& state, const applied& did) {
    if (did.done != deed::close && did.done != deed::annul) return nullptr;
    const vote_round& closed = last_closed_round(*state.find(did.items.front()));
    return closed.is_opening() ? &closed : nullptr;
}

// In the log a sealed ballot has no id, so a repeat is known by what stands for it.
secret_rounds::asked_ballot secret_rounds::asked_as(event ballot, bool is_sealed) const {
    if (!is_sealed) return {std::make_shared<const keyed_event>(std::move(ballot)), ""};
    const auto& cast = std::get<ballot_cast>(ballot);
    ballot_sealed same;
    same.once = who_is_who_.once(cast.voter, cast.id);
    same.voter = cast.voter;
    const once_digest once = once_of(same);
    return {std::make_shared<const keyed_event>(std::move(ballot), once), std::move(same.once)};
}

void secret_rounds::propose_sealed(member_id who, const core::pseudonym& caster, asked_ballot asked, utc_seconds now) {
    auto& [ballot, once] = asked;
    const auto& cast = std::get<ballot_cast>(ballot->what());
    const item_state& it = *state_.find(cast.item);
    const auto key = keys_.find({cast.item, cast.round});
    if (key == keys_.end()) return members_.refuse(who, ballot->what(), {reason::not_saving, "", {}});
    const core::sealing_nonce nonce = new_nonce();
    // Of a secret ballot the log tells the minute its round was opened in.
    const utc_seconds at = it.plan.ballots == secrecy::secret ? it.now().opened_at : now;
    flight& sealed =
        pending_.propose(std::make_shared<const keyed_event>(
                             core::seal(it.plan, cast, std::move(once), key->second, nonce), ballot->once()),
            who, at);
    sealed.asked = ballot;
    sealed.caster = caster;
}

// 128 random bits never repeat under one round's key, and each draw is a system call.
core::sealing_nonce secret_rounds::new_nonce() {
    core::sealing_nonce nonce{};
    std::ranges::copy(out_.random(), nonce.begin());
    return nonce;
}

// Each paper gets a random id, so that its code does not tell it from a phone's ballot after the close.
bool secret_rounds::seal_papers(act& command) {
    if (command.papers.empty()) return true;
    const item_state& it = *state_.find(command.item);
    if (!it.now().is_sealed) return true;
    const auto key = keys_.find({command.item, it.now().number});
    if (key == keys_.end()) return false;
    for (std::size_t i = 0; i < command.papers.size(); ++i) {
        paper_ballot& paper = command.papers[i];
        const ballot_cast cast{core::to_text(out_.random()), command.item, it.now().number,
            voter_of_paper(command.pile, i), "", "paper", paper.ballot};
        paper.sealed = core::seal(it.plan, cast, "", key->second, new_nonce()).sealed;
        paper.ballot.clear();
    }
    return true;
}

std::optional<refusal> secret_rounds::check_key(const event& decided) const {
    const auto* done = std::get_if<act>(&decided);
    if (done == nullptr || done->what != deed::open) return std::nullopt;
    const vote_round& round = state_.find(done->item)->now();
    if (!round.is_sealed || round.status != item_status::closed || keys_.contains({done->item, round.number}))
        return std::nullopt;
    return refuse_reopening_without_key();
}

// A sealed round opens once its key is on the disk, so that what is acknowledged can be read after any crash. Until
// then the act waits, and those behind it.
bool secret_rounds::awaits_key(const event& decided, member_id who, const core::act_request& asked) {
    const auto* done = std::get_if<act>(&decided);
    if (done == nullptr || !done->sealed) return false;
    const core::round_id round{done->item, state_.find(done->item)->now().number};
    if (keys_.contains(round)) return false;
    --members_.at(who).waiting;
    pending_.deferred().push_front({who, asked});
    if (new_key_) return true;
    pending_.hold_acts();
    new_key_.emplace(round, core::sealing_key{});
    const random_bytes first = out_.random(), second = out_.random();
    std::copy(second.begin(), second.end(), std::copy(first.begin(), first.end(), new_key_->second.begin()));
    out_.keep_key(round, new_key_->second);
    return true;
}

bool secret_rounds::key_kept(const core::round_id& of, bool done, std::int64_t now_ms) {
    if (!new_key_ || new_key_->first != of) {  // it was destroyed
        dropped_.erase(of);
        if (done) keys_.erase(of);
        drop_again_ms_ = done ? 0 : now_ms + try_again_ms;
        return false;
    }
    pending_.release_acts();
    if (done) {
        keys_.insert(*new_key_);  // unless another node was first, whose key has come by now
    } else if (!pending_.deferred().empty()) {
        const deferred_act first = std::move(pending_.deferred().front());
        pending_.deferred().pop_front();
        if (member* who = members_.find(first.who)) {
            ++who->waiting;
            members_.refuse(first.who, first.asked.what, {reason::not_saving, "", {}});
        }
    }
    new_key_.reset();
    return true;
}

void secret_rounds::note_landed(const flight& landed) {
    const auto* one = landed.is_own ? std::get_if<ballot_opened>(&landed.what->what()) : nullptr;
    const auto round = one == nullptr ? openings_.end() : openings_.find({one->item, one->round});
    if (round != openings_.end() && round->second.close == one->close) --round->second.flying;
}

// What a closed round has sealed is to be opened, also where it was closed before a restart.
void secret_rounds::note_opening(const applied& did) {
    if (did.opened)
        std::erase_if(openings_, [this](const auto& one) {
            return !one.second.closed_by && !state_.find(one.first.first)->round(one.first.second)->is_opening();
        });
    if (const vote_round* closed = round_awaiting_list(state_, did))
        openings_.try_emplace({did.items.front(), closed->number}, opening{closed->list_close()});
}

// Whether the answer waits: who closes a sealed round is told so when it has its result.
bool secret_rounds::opens_by(const flight& what, const log::place& at, const applied& did, std::int64_t now_ms) {
    if (const auto* one = std::get_if<ballot_opened>(&what.what->what())) has_landed(*one, now_ms);
    if (did.done != deed::close && did.done != deed::annul) return false;
    const item_state& it = *state_.find(did.items.front());
    const auto opened = openings_.find({it.plan.id, last_closed_round(it).number});
    const bool waits = opened != openings_.end() && !opened->second.closed_by;
    if (waits) opened->second.closed_by.emplace(what, at);
    open_more(now_ms);
    drop_keys(now_ms);
    return waits;
}

void secret_rounds::open_more(std::int64_t now_ms) {
    for (auto& [id, one] : openings_) {
        if (one.flying > 0 || one.is_decrypting || now_ms < one.again_ms || !keys_.contains(id)) continue;
        const item_state& it = *state_.find(id.first);
        const vote_round& round = *it.round(id.second);
        if (one.all.empty() && round.to_open > opened_at_once) {
            one.is_decrypting = true;
            decrypt_elsewhere(core::copy_sealed(it, round, keys_));
            continue;
        }
        if (one.all.empty()) one.all = core::unseal(*core::copy_sealed(it, round, keys_));
        propose_next(round, one);
    }
}

// A long list would hold up the other workshops of this thread. Commands wait for it, as they do for its entries.
void secret_rounds::decrypt_elsewhere(const std::shared_ptr<const core::sealed_copy>& sealed) {
    const auto all = std::make_shared<std::vector<ballot_opened>>();
    pending_.hold_acts();
    out_.run_elsewhere([sealed, all] { *all = core::unseal(*sealed); },
        [this, id = sealed->round, close = sealed->close, all] {
            pending_.release_acts();
            const auto found = openings_.find(id);
            if (found == openings_.end() || found->second.close != close) return;  // another node has listed it
            found->second.is_decrypting = false;
            found->second.all = std::move(*all);
            propose_next(*state_.find(id.first)->round(id.second), found->second);
        });
}

void secret_rounds::propose_next(const vote_round& round, opening& one) {
    for (std::size_t next = round.ballots.size(); next < one.all.size() && one.flying < opened_at_once; ++next) {
        ++one.flying;
        pending_.propose(log::keyed(one.all[next]), {}, round.closed_at);
    }
}

void secret_rounds::open_later(std::int64_t now_ms) {
    for (auto& [id, one] : openings_) one.again_ms = now_ms + try_again_ms;
}

void secret_rounds::has_landed(const ballot_opened& ballot, std::int64_t now_ms) {
    const auto found = openings_.find({ballot.item, ballot.round});
    if (found == openings_.end()) return drop_keys(now_ms);
    opening& one = found->second;
    if (state_.find(ballot.item)->round(ballot.round)->is_opening()) {
        if (one.flying == 0) open_more(now_ms);
        return;
    }
    const auto closed_by = std::move(one.closed_by);
    openings_.erase(found);
    if (closed_by) members_.answer_all(closed_by->first, closed_by->second);
    drop_keys(now_ms);
}

bool secret_rounds::is_spare(const core::round_id& key) const {
    const item_state* it = state_.find(key.first);
    const vote_round* round = it == nullptr ? nullptr : it->round(key.second);
    return !dropped_.contains(key) && (round == nullptr || !round->needs_key());
}

// From then on nobody can find out whose ballot was whose.
void secret_rounds::drop_keys(std::int64_t now_ms) {
    if (now_ms < drop_again_ms_) return;
    for (const auto& [id, key] : keys_)
        if (is_spare(id)) {
            dropped_.insert(id);
            out_.keep_key(id, std::nullopt);
        }
}

bool secret_rounds::idle() const {
    return openings_.empty() && std::ranges::none_of(keys_, [this](const auto& one) { return is_spare(one.first); });
}

}  // namespace sawt::room
