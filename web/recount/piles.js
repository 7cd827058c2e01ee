// Paper ballots in the recount: the commands `pile`, `paper` and `card_mode`. Pure.

import { ballotsOf, isSpoiled, isValid, keptBallots, papersOf, total } from './round.js';
import { forgetCount, votersOf } from './sealed.js';

/** @typedef {import('./replay.js').Context} Context */
/** @typedef {import('./replay.js').Item} Item */
/** @typedef {import('./replay.js').Round} Round */
/** @typedef {{group?: string, ballot?: any, sealed?: string}} Paper */
/** @typedef {{state: string, papers: Paper[]}} Pile */

const STATES = ['typing', 'ready', 'added', 'withdrawn'];
const METHODS = ['plurality', 'approval', 'qa_upvotes', 'seq_pav', 'seq_phragmen', 'dots'];
const PAPERS_MAX = 200;
const PILES_MAX = 200;

/** @param {Item} item */
const takesPiles = ({ kind, method, secrecy }) => kind === 'vote' && METHODS.includes(method) && secrecy !== 'named';

/** @param {Round} round */
export const unfinishedPiles = ({ piles }) =>
  [...piles.values()].filter(({ state }) => state === 'typing' || state === 'ready');

/** A timer cannot close such a round. @param {Context} context @param {Item} item @param {Round} round */
export function waitsForPapers({ has_cards, is_survey, cards }, item, round) {
  if (round.paper === 'only' || unfinishedPiles(round).length > 0) return true;
  const on_paper = cards.all.filter((card) => card.is_on_paper && !card.revoked).length;
  return has_cards && !is_survey && takesPiles(item) && papersOf(round) < on_paper;
}

/** @param {Context} context @param {Round} round @param {Paper[]} papers that would be added */
function fitsCards({ has_cards, cards }, round, papers) {
  if (!has_cards) return true;
  const is_only = round.paper === 'only',
    valid = cards.all.filter(({ revoked }) => !revoked),
    usable = valid.filter(
      (card) =>
        is_only ||
        (card.is_on_paper && (card.was_marked_unused || Number(card.mode_changed) < Number(round.first_opened))),
    );
  if (papersOf(round) + papers.length > usable.length || ballotsOf(round) + papers.length > valid.length) return false;
  const earlier = [...votersOf(round)]
      .filter(([voter]) => is_only || voter.startsWith('paper/'))
      .map(([, kept]) => kept),
    all = [...earlier, ...papers];
  /** @param {{group?: string}[]} list @param {string} id */
  const inGroup = (list, id) => list.filter(({ group }) => group === id).length;
  const named = [...new Set(all.flatMap(({ group }) => group || []))];
  return total(named.map((id) => Math.max(0, inGroup(all, id) - inGroup(usable, id)))) <= inGroup(usable, '');
}

/** @param {Context} context @param {Item} item @param {Round} round @param {Paper} paper @returns {string | null} */
function paperFault(context, item, round, { group, ballot, sealed }) {
  if (group !== undefined && (item.secrecy === 'secret' || !context.groups.has(group))) return 'bad-act';
  if (!sealed !== !round.sealed) return 'bad-act';
  return sealed || isSpoiled(ballot) || isValid(item, ballot, group ?? '') ? null : 'invalid-ballot';
}

/** @param {Context} context @param {Item} item @param {Round} round @param {any} entry @returns {string | null} */
function pileFault(context, item, round, { pile: id, state, by, count, papers = [] }) {
  const pile = round.piles.get(id),
    before = pile?.state ?? 'typing';
  if (!id || !STATES.includes(state)) return 'bad-act';
  if (by !== 'facilitator' && [before, state].includes('added')) return 'not-allowed';
  if (before !== 'typing' && (STATES.indexOf(state) <= STATES.indexOf(before) || papers.length > 0)) return 'bad-act';
  if (!pile && round.piles.size >= PILES_MAX) return 'bad-act';
  if (state === 'withdrawn') return pile && papers.length === 0 ? null : 'bad-act';
  const adds_up = count >= 1 && count <= PAPERS_MAX && papers.length === (state === 'typing' ? 0 : count);
  if (before === 'typing' && !adds_up) return 'bad-act';
  /** @type {Paper[]} */
  const typed = pile?.state === 'ready' ? pile.papers : papers;
  const fault = typed.map((paper) => paperFault(context, item, round, paper)).find(Boolean);
  return fault ?? (fitsCards(context, round, state === 'typing' ? Array(count).fill({}) : typed) ? null : 'bad-act');
}

/** @param {Context} context @param {Item} item @param {Round} round the current one @param {any} entry @returns {string | null} why it is refused */
export function changePile(context, item, round, entry) {
  if (!takesPiles(item) || context.is_survey) return 'bad-act';
  if (entry.round !== round.round) return 'wrong-round';
  if (round.status !== 'open') return round.status === 'closed' ? 'closed' : 'not-open';
  const fault = pileFault(context, item, round, entry);
  if (fault !== null) return fault;
  /** @type {Paper[]} */
  const papers = entry.papers?.length ? entry.papers : (round.piles.get(entry.pile)?.papers ?? []);
  round.piles.set(entry.pile, { state: entry.state, papers });
  papers.forEach(({ ballot, group = '' }, at) => {
    const voter = `paper/${entry.pile}/${at + 1}`;
    if (entry.state !== 'added') votersOf(round).delete(voter);
    else if (round.sealed) round.sealed.set(voter, { group });
    else round.ballots.set(voter, { ballot, group });
  });
  forgetCount(round);
  return null;
}

/** @param {Context} context @param {Item} item @param {Round} round the current one @param {any} entry @returns {string | null} why it is refused */
export function setPaperMode(context, item, round, { mode, round: number }) {
  if (!['only', 'mixed'].includes(mode) || context.is_survey) return 'bad-act';
  if (number !== round.round) return 'wrong-round';
  if (round.status === 'closed') return 'closed';
  const is_written = item.options.length === 0 || item.method === 'sheets';
  if ((mode === 'only') !== (round.paper === 'only') && keptBallots(round) > 0 && !is_written) return 'bad-act';
  round.paper = mode;
  return null;
}

/** @param {Item[]} items @param {Context} context @param {any} entry @returns {string | null} why it is refused */
export function setCardMode(items, { has_cards, cards }, entry) {
  const card = cards.all[entry.card - 1],
    is_on_paper = entry.mode === 'paper';
  if (!has_cards || !card || card.revoked || !['paper', 'phone'].includes(entry.mode)) return 'bad-act';
  const marks_unused = is_on_paper && !card.was_claimed;
  if (!marks_unused && items.some((item) => takesPiles(item) && item.rounds.some(({ status }) => status === 'open')))
    return 'bad-act';
  if (is_on_paper !== !!card.is_on_paper)
    Object.assign(card, { is_on_paper, mode_changed: entry.entry, was_marked_unused: marks_unused });
  return null;
}
