// The list of `opened` entries that follows each close of a sealed round: how many it has, and of which groups. Pure.

import { addTo } from './attendance.js';
import { validCards } from './cards.js';
import { winnersByCount } from './decision.js';
import { countedGroup, decideGroups } from './list_groups.js';
import { SEALED_ANONYMOUS_FORMAT } from './log_format.js';
import { ballotsOf, handsOf, rulesIn } from './round.js';
import { forgetCount, isOpening } from './sealed.js';

/** @typedef {import('./replay.js').Context} Context */
/** @typedef {import('./replay.js').Item} Item */
/** @typedef {import('./replay.js').Round} Round */

const FULL_ROOM_MIN = 3;

/** Call it once a closed round has its result. @param {Item} item @param {Round} round */
export function noteWinners(item, round) {
  if (round.earlier_winners)
    round.has_other_winners = new Set([...round.earlier_winners, winnersByCount(item, round)]).size > 1;
}

/** @param {Context} context @param {Item} item @param {Round} round @param {number} cast its sealed ballots */
function hasEveryoneVoted({ version, cards, is_survey }, item, round, cast) {
  if (version < SEALED_ANONYMOUS_FORMAT) return false;
  const { eligible } = rulesIn(item, round),
    body = typeof eligible === 'number' ? eligible : validCards(cards);
  if (body > 0 && cast >= body) return true;
  return !is_survey && cast >= FULL_ROOM_MIN && ballotsOf(round) >= (round.people?.of ?? Infinity);
}

/** @param {Context} context @param {Item} item @param {Round} round @param {boolean} is_annulled */
function prepareSecretList(context, item, round, is_annulled) {
  const cast = ballotsOf(round) - handsOf(round),
    is_older = context.version < SEALED_ANONYMOUS_FORMAT,
    is_too_few = cast < context.limit && !item.params.reasons && !hasEveryoneVoted(context, item, round, cast);
  round.was_annulled_unread = cast > 0 && is_annulled && !is_older;
  if (cast > 0 && is_too_few && !round.was_annulled_unread) round.withheld_under = context.limit;
  round.to_open = is_too_few || round.was_annulled_unread ? 0 : cast;
  round.to_list = new Map([['', round.to_open]]);
  round.is_final = is_older || round.to_open > 0;
}

/** @param {Context} context @param {Item} item @param {Round} round */
function prepareAnonymousList(context, item, round) {
  round.to_open = ballotsOf(round) - handsOf(round);
  round.to_list = decideGroups(context, item, round);
}

/** @param {Context} context @param {Item} item @param {Round} round a sealed one, as it closes @param {boolean} is_annulled by the closing entry */
export function prepareList(context, item, round, is_annulled) {
  if (item.secrecy === 'secret') prepareSecretList(context, item, round, is_annulled);
  else prepareAnonymousList(context, item, round);
  if (isOpening(round)) delete round.check;
}

/** An `opened` entry. @param {Item | undefined} item @param {any} entry @param {() => string} code of the tree as it is now @returns {string | null} why it is refused */
export function addToList(item, { round: number, n, code: name, ballot, group = '', close, before }, code) {
  const round = item?.rounds[number - 1];
  if (!item) return 'unknown-item';
  if (!round) return 'wrong-round';
  if (!isOpening(round) || n !== round.ballots.size + 1 || name < round.newest_code) return 'bad-message';
  if (close !== (item.secrecy === 'secret' ? undefined : round.closed) || !round.to_list?.get(group))
    return 'bad-message';
  round.newest_code = name;
  round.ballots.set(String(n), { ballot, before, group: countedGroup(round, group) });
  addTo(round.to_list, group, -1);
  forgetCount(round);
  if (isOpening(round)) return null;
  round.check = code();
  noteWinners(item, round);
  return null;
}
