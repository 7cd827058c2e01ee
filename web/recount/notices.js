// The notices that a replayed log gives for a round, as the server sends them to organisers. Pure.

import { HIDDEN_MARK } from './hidden_text.js';
import { attendanceOf, turnoutBasis } from './attendance.js';
import { officialRound } from './commands.js';
import { decisionOf } from './decision.js';
import { isWeighted } from './groups.js';
import { mistypedIn } from './limits.js';
import { ballotsOf, countRound, handsOf, keptBallots, papersOf, rulesIn, spoiledIn } from './round.js';
import { isUnseenByVoters, replacementsIn } from './wordings.js';

/** @typedef {import('./replay.js').Context} Context */
/** @typedef {import('./replay.js').Item} Item */
/** @typedef {import('./replay.js').Recount} Recount */
/** @typedef {import('./replay.js').Round} Round */
/** @typedef {{kind: string, message: Record<string, unknown>, details?: boolean, option?: string}} Notice */

const DETAILS = ['reopened', 'present-noted', 'earlier-wording', 'earlier-translation', 'spelling'];

/** @param {string} kind @param {Record<string, unknown>} [values] of its message @param {string} [option] @returns {Notice} */
const notice = (kind, values, option) => ({
  kind,
  message: { say: `notice_${kind.replace(/-/g, '_')}`, ...values },
  ...(DETAILS.includes(kind) && { details: true }),
  ...(option && { option }),
});

/** Not if it led to a tie that was settled in favour of the earlier winners. @param {Item} item @param {Round} round */
function hasReopeningDecided(item, round) {
  if (!round.has_other_winners || !(round.runoffs?.length || round.tie_break?.length)) return !!round.has_other_winners;
  const adopted = [...(decisionOf(item, { ...round, void: undefined }, countRound(item, round)).options ?? [])]
    .sort()
    .join(' ');
  return !!round.earlier_winners?.some((winners) => winners !== adopted);
}

/** @param {Context} context @param {Item} item @param {Round} round a closed one @returns {Generator<Notice>} */
function* turnoutNotices(context, item, round) {
  const ballots = ballotsOf(round),
    hands = handsOf(round),
    basis = turnoutBasis(context, item, round),
    voters = attendanceOf(context, item, round).all,
    mistyped = mistypedIn(item, round),
    cards_present = Math.max(round.cards_present ?? 0, round.hands_limit ?? 0);
  if (mistyped > 0) yield notice('typing-errors', { n: mistyped });
  if (isWeighted(item)) yield notice('weighted', { n: ballots });
  if (hands > 0) yield notice('raised-hands', { n: hands });
  if (basis === 'eligible' && ballots > voters) yield notice('too-many-ballots', { a: ballots, b: voters });
  if (context.has_cards && hands > 0 && ballots > cards_present)
    yield notice('more-than-cards', { a: ballots, b: cards_present });
  if (round.had_cards_changed && rulesIn(item, round).quorum !== undefined && basis === 'cards')
    yield notice('cards-changed');
}

/** @param {Context} context @param {Item} item @param {Round} round @returns {Generator<Notice>} */
function* wordingNotices(context, item, round) {
  const kinds = new Set();
  for (const edit of item.edits.filter((one) => one.round >= round.round))
    for (const { kind, before, after } of replacementsIn(edit, context.languages[0])) {
      if (kind === 'earlier-translation' && isUnseenByVoters(before, edit, item.edits)) continue;
      const n = edit.round === round.round ? edit.ballots : keptBallots(round);
      kinds.add(kind);
      const a = { text: edit.is_before_hidden ? HIDDEN_MARK : before },
        b = { text: edit.is_after_hidden ? HIDDEN_MARK : after };
      yield notice(kind, { n, a, b }, edit.option);
    }
  if (kinds.has('earlier-wording')) yield notice('reworded');
  else if (kinds.has('earlier-translation')) yield notice('retranslated');
}

/** @param {Item} item @param {import('./corrections.js').Correction} correction @returns {Generator<Notice>} */
function* correctionNotices(
  item,
  { first_present, present, changes_verdict, first_had_quorum, first_adopted, reason },
) {
  const why = { text: reason };
  if (!changes_verdict) return yield notice('present-noted', { b: present, why });
  yield notice('present-corrected', { a: first_present, b: present, why });
  const adopted = item.options.filter(({ id }) => first_adopted.includes(id));
  if (!first_had_quorum) yield notice('first-verdict', { say: 'notice_was_without_quorum' });
  else if (item.approving)
    yield notice('first-verdict', {
      say: `notice_was_${first_adopted.includes(item.approving) ? 'approved' : 'rejected'}`,
    });
  else if (adopted.length === 0) yield notice('first-verdict', { say: 'notice_was_nothing' });
  else
    for (const { id, text } of adopted) yield notice('first-verdict', { say: 'notice_was_adopted', a: { text } }, id);
}

/** The annulled results that were set aside for this round's. @param {Recount} book @param {Item} item @param {Round} round @returns {Generator<Notice>} */
function* discardedResultNotices({ items }, item, round) {
  if (round.void !== undefined || (round.round < item.rounds.length && round !== officialRound(item))) return;
  /** @param {Item} vote */
  const discardedIn = ({ rounds }) => rounds.filter((one) => one.void !== undefined && keptBallots(one) > 0);
  for (let old = items.get(item.replaces ?? ''); old; old = items.get(old.replaces ?? ''))
    for (const one of discardedIn(old)) yield notice('replaced-vote', { why: { text: one.void }, n: ballotsOf(one) });
  for (const one of discardedIn(item))
    yield notice('annulled-other-round', { a: one.round, why: { text: one.void }, n: ballotsOf(one) });
}

/** @param {Recount} book @param {Item} item @param {Round} round @returns {Generator<Notice>} */
function* allNotices(book, item, round) {
  const { context } = book;
  if (round.void !== undefined) yield notice('annulled-round', { why: { text: round.void } });
  for (const { id, text } of item.options)
    if (round.void_options.has(id))
      yield notice('annulled-option', { a: { text }, b: { text: round.void_options.get(id) } }, id);
  yield* discardedResultNotices(book, item, round);
  if (round.status === 'waiting') return;
  const is_closed = round.status === 'closed',
    official = is_closed && item.rounds.length > 1 && officialRound(item);
  if (!is_closed && isWeighted(item)) yield notice('weighted', { say: 'notice_weighted_open' });
  if (official && official !== round) yield notice('unofficial', { n: official.round });
  if (is_closed && round.cut_off) yield notice('cut-off', { n: round.cut_off });
  if (!is_closed && round.paper === 'only') yield notice('paper-only');
  if (is_closed && papersOf(round) > 0) yield notice('paper', { n: papersOf(round) });
  if (is_closed && spoiledIn(item, round) > 0) yield notice('spoiled', { n: spoiledIn(item, round) });
  if (keptBallots(round) === 0) return;
  if (is_closed) yield* turnoutNotices(context, item, round);
  if (round.correction && round.void === undefined) yield* correctionNotices(item, round.correction);
  yield* wordingNotices(context, item, round);
  if (round.earlier_winners)
    yield notice(is_closed && hasReopeningDecided(item, round) ? 'reopening-decided' : 'reopened');
}

/** Details come last. @param {Recount} book @param {Item} item @param {Round} round @returns {Notice[]} */
export const noticesOf = (book, item, round) =>
  [...allNotices(book, item, round)].sort((a, b) => Number(!!a.details) - Number(!!b.details));
