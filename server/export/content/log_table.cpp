#include "server/export/content/log_table.hpp"

#include "server/export/content/ballot_cells.hpp"
#include "server/export/content/sheet_text.hpp"
#include "server/export/content/notice_text.hpp"
#include "server/export/words.hpp"
#include "server/record/results/round_wording.hpp"

#include <algorithm>

namespace sawt::exporting {

namespace {

// Which groups may be named: the others stand together.
std::map<std::string, std::string, std::less<>> names_of(
    const std::vector<std::string>& groups, const std::vector<bool>& merged) {
    std::map<std::string, std::string, std::less<>> names;
    for (std::size_t i = 0; i < groups.size(); ++i) names[groups[i]] = merged[i] ? "others" : groups[i];
    return names;
}

// In all rounds of a vote alike, since a voter has one pseudonym in them: a group that is told in one round is known in
// the other.
std::map<std::string, std::string, std::less<>> names_in_vote(const workshop& state, const item_state& it) {
    const std::vector<std::string> groups = state.group_ids();
    std::vector<bool> merged(groups.size(), false);
    for (const vote_round& round : it.rounds) {
        if (!round.has_ballots()) continue;
        const std::set<std::string, std::less<>> named = groups_named_in(state, round);
        for (std::size_t i = 0; i < groups.size(); ++i) merged[i] = merged[i] || !named.contains(groups[i]);
    }
    return names_of(groups, merged);
}

// "round: guests voted | option 3: withdrawn", under the numbers that the options' columns have.
std::string void_words(const item& plan, const vote_round& round, std::string_view language) {
    std::string words;
    if (!round.annulled.empty()) words.append("round: ").append(round.annulled.in(language));
    for (std::size_t i = 0; i < plan.options.size(); ++i)
        if (const auto why = round.annulled_options.find(plan.options[i].id); why != round.annulled_options.end())
            words.append(words.empty() ? "" : " | ")
                .append("option " + std::to_string(i + 1) + ": ")
                .append(why->second.in(language));
    return words;
}

std::string_view first_language_of(const agenda& plan) {
    return plan.languages.empty() ? std::string_view() : plan.languages.front();
}

}  // namespace

std::set<std::string, std::less<>> groups_named_in(const workshop& state, const vote_round& round) {
    const std::vector<std::string> groups = state.group_ids();
    const auto cut = round.box->cut_by_group(groups, state.order_in(round));
    std::set<std::string, std::less<>> named;
    for (std::size_t i = 0; cut && i < groups.size(); ++i)
        if (!cut->merged[i]) named.insert(groups[i]);
    return named;
}

log_table::log_table(const chronicle& of, const minutes& told)
    : of_(of),
      in_(first_language_of(of.state().plan()), of.state().plan().languages, false),
      language_(in_.language()) {
    const workshop& state = of.state();
    const std::vector<std::string> groups = state.group_ids();
    for (const decision& one : told.decisions) {
        if (!one.closed) continue;
        std::string& text = verdicts_[one.closed->entry] = verdict_text(in_, one);
        for (const notice& each : one.notices) text.append(" | ").append(content::notice_text(in_, each));
    }
    for (const step& one : of.steps())
        if (one.what == deed::hands) last_hands_[{one.item, one.round, one.option}] = one.entry;
    std::vector<std::uint64_t> people;
    for (const std::string& id : groups) people.push_back(state.voters_of(id));
    joined_ = names_of(groups, state.order().together(groups, people));
    for (const auto& it : state.items()) {
        if (it->rounds.empty()) continue;
        options_by_axis_.resize(std::max(options_by_axis_.size(), numbers_per_option(it->plan)));
        for (std::size_t axis = 0; axis < numbers_per_option(it->plan); ++axis)
            options_by_axis_[axis] = std::max(options_by_axis_[axis], it->plan.options.size());
        voted_[it->plan.id] = names_in_vote(state, *it);
        if (it->amended.empty()) continue;
        for (const vote_round& round : it->rounds)
            edited_votes_[{it.get(), round.number}] = vote_as_worded_in(state, *it, round);
    }
}

std::vector<std::string> log_table::option_columns() const {
    std::vector<std::string> names;
    for (std::size_t axis = 0; axis < options_by_axis_.size(); ++axis)
        for (std::size_t i = 1; i <= options_by_axis_[axis]; ++i)
            names.push_back(std::to_string(i) + (axis == 0 ? "" : " (" + std::to_string(axis + 1) + ")"));
    return names;
}

const item& log_table::worded_in(const item_state& vote, round_number round) const {
    const auto found = edited_votes_.find({&vote, round});
    return found == edited_votes_.end() ? vote.plan : found->second;
}

const log_table::group_names& log_table::names_in(std::string_view item) const {
    const auto found = voted_.find(item);
    return found == voted_.end() ? joined_ : found->second;
}

std::string log_table::shown_group(std::string_view item, std::string_view group) const {
    if (group.empty()) return {};
    const group_names& names = names_in(item);
    const auto name = names.find(group);
    return name == names.end() ? "others" : name->second;
}

void log_table::read_ballot(const ballot_cast& cast, log_row& into) const {
    into.event = "ballot";
    into.item = cast.item;
    into.round = cast.round;
    into.ballot_id = cast.id;
    into.voter = cast.voter;
    into.group = cast.group;
    into.channel = cast.channel;
    named_voter voter = of_.voter_of(into.entry);
    into.name = voter.card == 0 ? std::move(voter.name) : voter_label(in_, voter.name, voter.card);
    if (!into.state.empty()) return;
    const item_state& it = *of_.state().find(cast.item);
    const auto kept = it.round(cast.round)->ballots.find(cast.voter);
    const reading read = read_as_written(it.plan, without_hidden_answers(*it.round(cast.round), cast.ballot));
    into.state = kept->entry != into.entry                    ? "superseded"
        : it.round(cast.round)->excluded.contains(cast.voter) ? "excluded"
        : it.round(cast.round)->is_mistyped(cast.ballot)      ? "invalid"
        : read.is == standing::blank                          ? "abstained"
                                                              : "counted";
    tell_choices(worded_in(it, cast.round), read, into);
}

void log_table::read_sealed(const ballot_sealed& cast, log_row& into) const {
    into.event = "sealed";
    into.item = cast.item;
    into.round = cast.round;
    into.voter = cast.voter;
    into.channel = cast.channel;
    if (!into.state.empty()) return;
    const vote_round& round = *of_.state().find(cast.item)->round(cast.round);
    if (round.sealed.find(cast.voter)->entry != into.entry)
        into.state = "superseded";
    else if (round.excluded.contains(cast.voter))
        into.state = "excluded";
}

void log_table::read_opened(const ballot_opened& one, log_row& into) const {
    into.event = "ballot";
    into.item = one.item;
    into.round = one.round;
    into.ballot_id = one.code;
    into.group = one.group;
    if (!into.state.empty()) return;
    const vote_round& round = *of_.state().find(one.item)->round(one.round);
    const item& plan = worded_in(*of_.state().find(one.item), one.round);
    const reading read = read_as_written(plan, one.ballot);
    into.state = read.is == standing::blank ? "abstained" : read.is == standing::invalid ? "invalid" : "counted";
    if (round.is_mistyped(one.ballot)) into.state = "invalid";
    if (round.is_spoiled(one.ballot)) into.state = "spoiled";
    if (round.status != item_status::closed || one.close != round.list_close()) into.state = "superseded";  // reopened
    tell_choices(plan, read, into);
}

void log_table::tell_choices(const item& plan, const reading& read, log_row& into) const {
    if (read.says.options.empty() && read.says.words.empty()) return;
    into.choices = ballot_words(plan, read.says, language_);
    if (!read.says.options.empty()) into.numbers = ballot_numbers(plan, read.says);
}

// So many ballots in one row. Whoever corrects a number takes the row before out of the count.
void log_table::read_hands(const act& done, log_row& into) const {
    into.channel = "hands";
    const item_state* it = of_.state().find(into.item);
    if (!into.state.empty() || it == nullptr || !done.count) return;
    const auto last = last_hands_.find({into.item, into.round, done.option.value_or("")});
    into.state = last != last_hands_.end() && last->second == into.entry ? "counted" : "superseded";
    if (!done.option) {
        into.choices = std::string(in_(words::abstentions)) + " = " + std::to_string(*done.count);
        return;
    }
    const auto& options = worded_in(*it, into.round).options;
    const auto meant =
        std::find_if(options.begin(), options.end(), [&](const option& one) { return one.id == *done.option; });
    if (meant == options.end()) return;
    const std::string count = std::to_string(*done.count);
    into.choices = std::string(meant->text.in(language_)) + " = " + count;
    into.numbers.assign(1, std::vector<std::string>(options.size()));
    into.numbers.front()[static_cast<std::size_t>(meant - options.begin())] = count;
}

// The papers of a sealed round get their rows when they are decrypted, like its other ballots.
void log_table::read_papers(const act& command, log_row& into) const {
    into.channel = "paper";
    into.voter = command.pile;
    into.choices = command.state.value_or("");
    const item_state* it = of_.state().find(into.item);
    const vote_round* round = it == nullptr ? nullptr : it->round(into.round);
    const paper_pile* pile = round == nullptr ? nullptr : round->pile(command.pile);
    if (pile == nullptr || pile->entry != into.entry || pile->state != pile_state::added || round->is_sealed) return;
    std::vector<log_row> rows(command.papers.size(), into);
    for (std::size_t i = 0; i < rows.size(); ++i) {
        const paper_ballot& paper = command.papers[i];
        const reading read = read_as_written(it->plan, paper.ballot);
        log_row& row = rows[i];
        row.event = "ballot";
        row.voter = voter_of_paper(command.pile, i);
        row.group = shown_group(into.item, paper.group);
        row.state = read.is == standing::blank ? "abstained" : "counted";
        if (round->is_spoiled(paper.ballot)) row.state = "spoiled";
        row.choices.clear();
        tell_choices(worded_in(*it, into.round), read, row);
    }
    into.papers = std::move(rows);
}

log_row log_table::read(std::string_view line) const {
    log_row row;
    const auto parsed = read_entry(line);
    const entry* what = std::get_if<entry>(&parsed);
    if (what == nullptr) return row;
    const workshop& state = of_.state();
    row.entry = what->number;
    row.at = what->at;
    row.reason = of_.reason_of(what->number);
    const fate fared = of_.fate_of(what->number);
    if (fared != fate::done) row.state = fared == fate::refused ? "refused" : "repeated";
    // What participants sent before a reset is no longer in the state.
    if (const auto* command = std::get_if<act>(&what->what); row.state.empty() && what->number > 1 &&
        what->number < state.resets().last &&
        (command == nullptr || command->is_from_voter() || command->what == deed::hands))
        row.state = "cleared";
    if (const auto* cast = std::get_if<ballot_cast>(&what->what)) {
        read_ballot(*cast, row);
    } else if (const auto* secret = std::get_if<ballot_sealed>(&what->what)) {
        read_sealed(*secret, row);
    } else if (const auto* one = std::get_if<ballot_opened>(&what->what)) {
        read_opened(*one, row);
    } else if (const auto* done = std::get_if<act>(&what->what)) {
        row.event = to_text(done->what);
        const auto [item, round] = of_.subject_of(what->number);
        row.item = item;
        row.round = round;
        row.ballot_id = done->id;
        row.by = done->by;
        if (done->what == deed::hands) read_hands(*done, row);
    } else if (const auto* came = std::get_if<participant_joined>(&what->what)) {
        row.event = "join";
        row.group = came->group;
    } else {
        row.event = "workshop";
        row.title = state.plan().title.in(language_);
    }
    if (row.state.empty()) row.state = "done";
    if (const auto found = verdicts_.find(row.entry); found != verdicts_.end()) row.verdict = found->second;
    if (const item_state* it = state.find(row.item)) {
        row.title = worded_in(*it, row.round).title.in(language_);
        if (const vote_round* round = it->round(row.round)) {
            row.round_status = to_text(round->status);
            row.annulled = void_words(it->plan, *round, language_);
        }
    }
    row.group = shown_group(row.item, row.group);
    if (const auto* done = std::get_if<act>(&what->what); done != nullptr && done->what == deed::pile)
        read_papers(*done, row);
    return row;
}

}  // namespace sawt::exporting
