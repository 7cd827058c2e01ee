// The sample votes: for each an agenda item, its ballots, and the reading that every output must give.

import { TITLES } from '../../gallery/texts.mjs';
import { METHODS } from './methods.mjs';
import {
  CLOSE_AND_UNRATED,
  KEEP_OR_RAISE,
  MINORITY_SEAT,
  MOTIONS,
  REJECTIONS,
  ROOMS,
  RUNOFF_UPSET,
  TWO_SEATS,
  YES_NO,
} from './rooms.mjs';

/**
 * @typedef {import('./counts.mjs').Entry & {id: string, name: string, rank?: number, role: Role}} Row
 * @typedef {'option' | 'adopted' | 'tied' | 'not adopted' | 'in favour' | 'against'} Role
 */
/**
 * @typedef {object} Expected
 * @property {'poll' | 'motion' | 'selection'} purpose
 * @property {'none' | 'adopted' | 'tied' | 'nothing adopted' | 'approved' | 'rejected' | 'no quorum'} verdict
 * @property {'bars' | 'scale' | 'diverging' | 'plane' | 'none'} chart
 * @property {Row[]} rows in the order shown
 * @property {RegExp} [unit]
 * @property {RegExp} [note]
 */
/**
 * @typedef {object} Vote
 * @property {string} name METHOD/ROOM
 * @property {any} item
 * @property {object[]} ballots
 * @property {Expected} expected
 * @property {boolean} is_key the pages and the gallery show it by default
 */

const VOTERS = 20;
/** Two never vote, so turnout is not a number of ballots twice. */
export const PARTICIPANTS = 22;

const MOTION_TITLE = { ar: 'هل نرفع رسوم العضوية؟', en: 'Shall we raise the membership fee?' };

/** Positive if `a` comes after `b`. An option without a value is last. */
function byMerit(a, b) {
  const [mine, theirs] = [a, b].map(({ merit, value }) => merit ?? [value ?? -1e9]);
  return theirs.map((number, at) => number - mine[at]).find((gap) => Math.abs(gap) > 1e-9) ?? 0;
}

/** @param {any} item @param {object[]} ballots @param {import('./rooms.mjs').Room} room @returns {Expected} */
function expectedOf({ method, options, params, decides }, ballots, { chosen, count }) {
  const purpose = decides ? 'selection' : 'poll',
    counted = ballots.filter((ballot) => Object.keys(ballot).length > 0);
  if (counted.length === 0) return { purpose, verdict: 'nothing adopted', chart: 'none', rows: [] };

  const ids = options.map(({ id }) => id),
    {
      entries,
      chart = 'bars',
      unit,
      note,
      winners,
      unranked,
    } = count ?? METHODS[method].count({ ids, ballots: counted, params, chosen }),
    listed = entries.map((entry, at) => ({ ...entry, id: ids[at], name: options[at].text.en, role: 'option' })),
    sorted = [...listed].sort((a, b) => byMerit(a, b) || (b.among_equals ?? 0) - (a.among_equals ?? 0));
  const rankOf = (row) => 1 + sorted.filter((other) => byMerit(row, other) > 0).length;
  // Questions are upvoted, and options are put in order, in order to rank them.
  const poll_rows = ['qa_upvotes', 'borda'].includes(method)
    ? sorted.map((row) => ({ ...row, rank: rankOf(row) }))
    : listed;
  if (!decides) return { purpose, verdict: 'none', chart, unit, rows: poll_rows };

  const leaders = winners ?? sorted.filter((row) => rankOf(row) === 1).map(({ id }) => id),
    role = !winners && leaders.length > 1 ? 'tied' : 'adopted';
  const rows = sorted.map((row) => ({
    ...row,
    rank: unranked ? undefined : rankOf(row),
    role: leaders.includes(row.id) ? role : 'not adopted',
  }));
  return { purpose, verdict: leaders.length > 0 ? role : 'nothing adopted', chart, unit, note, rows };
}

/** @param {string} method @param {string} name @param {import('./rooms.mjs').Room} room @returns {Vote} */
function voteOf(method, name, room, { decides = true, is_key = false, money } = {}) {
  const { ballot, params } = METHODS[method];
  const item = {
    ...{ title: TITLES.choose, method, decides, options: room.options },
    params: { ...params?.(room), ...room.params?.[method], ...(money && { money }) },
  };
  const ballots = room.blocs.flatMap((bloc) => Array(bloc.size).fill(bloc.order.length > 0 ? ballot(bloc) : {}));
  return { name: `${method}/${name}`, item, ballots, expected: expectedOf(item, ballots, room), is_key };
}

/** @param {string} name @param {typeof MOTIONS.approved} motion @param {object} fields of the item @returns {Vote} */
function motionOf(name, { yes, no, params = {}, verdict }, fields) {
  const item = { title: MOTION_TITLE, method: 'plurality', params, ...fields },
    is_poll = item.decides === false;
  const rows = item.options.map(({ id, text }) => ({
    ...{ id, name: text.en, value: { yes, no }[id] },
    role: is_poll ? 'option' : { yes: 'in favour', no: 'against' }[id],
  }));
  return {
    name: `plurality/${name}`,
    item,
    ballots: Array.from({ length: VOTERS }, (_, at) => (at < yes + no ? { choice: at < yes ? 'yes' : 'no' } : {})),
    expected: { purpose: is_poll ? 'poll' : 'motion', verdict: is_poll ? 'none' : verdict, chart: 'bars', rows },
    is_key: true,
  };
}

/** @param {string[]} methods */
const selections = (...methods) =>
  methods.flatMap((method) => [
    ...Object.entries(ROOMS).map(([name, room]) => voteOf(method, name, room, { is_key: name === 'favourite' })),
    voteOf(method, 'everything rejected', METHODS[method].rejection ?? REJECTIONS.blankBallots, {
      is_key: method === 'agreement',
    }),
  ]);

/** As the Formal decision template of Sawt 0.4.0 defines its vote. */
const FORMAL_DECISION = {
  title: { ar: 'هل توافق على المقترح؟', en: 'Do you approve the proposal?' },
  options: YES_NO,
  params: { majority: '1/2', eligible: 20, quorum: '1/2' },
  secrecy: 'secret',
};

const VOTES = {
  sums: selections(
    'plurality',
    'approval',
    'qa_upvotes',
    'dots',
    'allocation',
    'quadratic',
    'borda',
    'pairwise_comparison',
  ),
  ratings: [
    ...selections('score', 'agreement', 'majority_judgment', 'delphi', 'priority_matrix', 'star'),
    ...['score', 'agreement', 'delphi', 'priority_matrix'].map((method) =>
      voteOf(method, 'close and unrated', CLOSE_AND_UNRATED, { is_key: method === 'agreement' }),
    ),
    voteOf('star', 'runoff upset', RUNOFF_UPSET, { is_key: true }),
  ],
  rankings: [
    ...selections('condorcet', 'schulze', 'ranked_pairs', 'concordance', 'irv', 'stv'),
    voteOf('stv', 'two seats', TWO_SEATS),
  ],
  'committees and budgets': [
    ...selections('seq_pav', 'seq_phragmen', 'pb_greedy', 'pb_mes'),
    ...['seq_pav', 'seq_phragmen', 'pb_greedy', 'pb_mes'].map((method) =>
      voteOf(method, 'minority seat', MINORITY_SEAT, { is_key: true }),
    ),
  ],
  polls: [
    ...Object.keys(METHODS).map((method) =>
      voteOf(method, 'poll', ROOMS.favourite, { decides: false, is_key: method === 'plurality' }),
    ),
    voteOf('plurality', 'tied poll', ROOMS.tie, { decides: false }),
    voteOf('agreement', 'split poll', ROOMS.split, { decides: false, is_key: true }),
    motionOf('yes-or-no poll', MOTIONS.rejected, { options: YES_NO, decides: false }),
  ],
  'motions worded as Yes and No': [
    ...Object.entries(MOTIONS).map(([name, motion]) =>
      motionOf(`motion ${name}`, { params: { majority: '1/2' }, ...motion }, { options: YES_NO, decides: true }),
    ),
    // Without `in_favour` or a majority, the logged decision is a tie that the chair can still settle.
    motionOf('undeclared motion tied', { ...MOTIONS.tied, verdict: 'tied' }, { options: YES_NO, decides: true }),
    motionOf('formal decision', MOTIONS.rejected, FORMAL_DECISION),
  ],
  'motions that name the option in favour': Object.entries(MOTIONS).map(([name, motion]) => ({
    ...motionOf(`named motion ${name}`, motion, { options: KEEP_OR_RAISE, in_favour: 'yes' }),
    is_key: name === 'rejected',
  })),
  'budgets with a currency': ['pb_greedy', 'pb_mes'].map((method) =>
    voteOf(method, 'euros', ROOMS.favourite, { money: 'EUR', is_key: true }),
  ),
};

/** Each vote gets its own id, and a title by which documents can be searched and which does not give the outcome away. */
function numbered(vote) {
  const { title, ...fields } = vote.item,
    number = Object.values(VOTES).flat().indexOf(vote) + 1;
  const item = {
    ...{ id: `vote-${number}`, kind: 'vote', ...fields },
    title: { ar: `سؤال ${number}: ${title.ar}`, en: `Question ${number}: ${title.en}` },
  };
  return { ...vote, item };
}

/** The votes that share a workshop, by subject. @type {Record<string, Vote[]>} */
export const WORKSHOPS = Object.fromEntries(Object.entries(VOTES).map(([name, votes]) => [name, votes.map(numbered)]));

/** Holds a vote and shows its result to the room. @param {import('../../gallery/workshop.mjs').Workshop} workshop @param {Vote} vote */
export async function hold(workshop, { item, ballots }) {
  await workshop.hold(item, ballots, 'closed');
  await workshop.act('reveal', { item: item.id });
}
