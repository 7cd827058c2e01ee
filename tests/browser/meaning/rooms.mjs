// Sample rooms whose will is beyond doubt. A room is blocs of people who think alike; methods.mjs turns them into ballots.

import { labelsOf } from '../../gallery/texts.mjs';

/**
 * @typedef {object} Bloc
 * @property {number} size
 * @property {string[]} order option ids, best first; none for people who abstain
 * @property {(number | null)[]} ratings from 1 to 5, in that order; null for no rating
 * @property {number} approves how many, from the best
 */
/**
 * @typedef {object} Room
 * @property {{id: string, text: {ar: string, en: string}}[]} options in the order of the ballot
 * @property {Bloc[]} blocs
 * @property {number} [seats] of a committee, if not 2
 * @property {string[]} [chosen] the committee or the funded projects, if they are not those with the most approvals
 * @property {import('./counts.mjs').Count} [count] the result, if counts.mjs cannot work it out
 * @property {Record<string, object>} [params] further parameters, by method
 */

/** The favourite is not first, so the ballot's order cannot pass for a ranking. */
const FOUR = [
  { id: 'lab', text: { ar: 'مختبر', en: 'Lab' } },
  { id: 'kiln', text: { ar: 'فرن', en: 'Kiln' } },
  { id: 'shop', text: { ar: 'متجر', en: 'Shop' } },
  { id: 'fair', text: { ar: 'معرض', en: 'Fair' } },
];

/** @returns {Bloc} */
const bloc = (size, order, ratings = [5, 4, 2, 1], approves = 2) => ({
  size,
  order: order.split(' ').filter(Boolean),
  ratings,
  approves,
});

const MANY = ['kiln', 'fair', ...Array.from({ length: 18 }, (_, at) => `option-${at + 3}`)];
const MANY_TEXTS = [FOUR[1].text, FOUR[3].text, ...labelsOf(20, false).slice(2)];
const MANY_RATINGS = [5, 4, 4, 4, 4, 4, 3, 3, 3, 3, 3, 3, 2, 2, 2, 2, 1, 1, 1, 1];

/** @type {Record<string, Room>} */
export const ROOMS = {
  favourite: {
    options: FOUR,
    blocs: [bloc(12, 'kiln fair lab shop'), bloc(5, 'fair kiln lab shop'), bloc(3, 'lab kiln fair shop')],
  },
  tie: {
    options: FOUR,
    blocs: [bloc(10, 'kiln fair lab shop', undefined, 1), bloc(10, 'fair kiln lab shop', undefined, 1)],
    seats: 1,
  },
  // Two camps, each against the other's favourite. Everyone can live with Fair, and nobody cares about Lab.
  split: {
    options: FOUR,
    blocs: [
      bloc(9, 'kiln fair lab shop', [5, 4, 3, 1]),
      bloc(8, 'shop fair lab kiln', [5, 4, 3, 1]),
      bloc(3, 'fair kiln lab shop', [5, 3, 3, 3], 1),
    ],
  },
  'one voter': { options: FOUR, blocs: [bloc(1, 'kiln fair lab shop')] },
  'twenty options': {
    options: MANY.map((_, at) => (at * 7 + 12) % 20).map((at) => ({ id: MANY[at], text: MANY_TEXTS[at] })),
    blocs: [
      bloc(12, MANY.join(' '), MANY_RATINGS, 2),
      bloc(5, ['fair', 'kiln', ...MANY.slice(2)].join(' '), MANY_RATINGS, 8),
      bloc(3, [MANY[2], 'kiln', ...MANY.slice(3), 'fair'].join(' '), MANY_RATINGS, 14),
    ],
  },
};

/** How a room rejects everything depends on what its ballot lets it say. @type {Record<string, Room>} */
export const REJECTIONS = {
  lowRatings: {
    options: FOUR,
    blocs: [bloc(14, 'kiln fair lab shop', [2, 1, 1, 1]), bloc(6, 'fair kiln lab shop', [2, 2, 2, 1])],
  },
  noMajority: {
    options: FOUR,
    blocs: [bloc(8, 'kiln'), bloc(6, 'fair'), bloc(4, 'lab'), bloc(2, 'shop')],
    params: { plurality: { majority: '1/2' } },
  },
  blankBallots: { options: FOUR, blocs: [bloc(20, '')] },
};

/** Kiln's mean is 4 + 1/19 and Fair's 4 + 1/20, both 4.05 to two decimals. Nobody rates Shop. @type {Room} */
export const CLOSE_AND_UNRATED = {
  options: FOUR,
  blocs: [
    bloc(1, 'kiln fair lab shop', [5, 5, 2, null]),
    bloc(18, 'kiln fair lab shop', [4, 4, 2, null]),
    bloc(1, 'kiln fair lab shop', [null, 4, 2, null]),
  ],
};

/** Fair has 89 stars and Kiln 64, but 11 of 20 prefer Kiln in the runoff. @type {Room} */
export const RUNOFF_UPSET = {
  options: FOUR,
  blocs: [bloc(11, 'kiln fair lab shop'), bloc(9, 'fair lab kiln shop', [5, 2, 1, 1])],
};

/**
 * Lab has 11 approvals, but all from people who get Kiln, so the second seat goes to the 8 who want Fair. In a budget, there is
 * no money left for Lab.
 * @type {Room}
 */
export const MINORITY_SEAT = {
  options: FOUR,
  blocs: [bloc(11, 'kiln lab'), bloc(1, 'kiln', undefined, 1), bloc(8, 'fair', undefined, 1)],
  chosen: ['kiln', 'fair'],
  params: { pb_greedy: { budget: 7000 } },
};

/** The quota is 7. Kiln is elected with 12 votes, and its surplus of 5 elects Fair. @type {Room} */
export const TWO_SEATS = {
  ...ROOMS.favourite,
  params: { stv: { seats: 2 } },
  count: { winners: ['kiln', 'fair'], entries: [{ value: 3 }, { value: 12 }, { value: 0 }, { value: 10 }] },
};

export const YES_NO = [
  { id: 'yes', text: { ar: 'نعم', en: 'Yes', fr: 'Oui', es: 'Sí' } },
  { id: 'no', text: { ar: 'لا', en: 'No', fr: 'Non', es: 'No' } },
];

/** The option in favour is second, and only `in_favour` says which it is. */
export const KEEP_OR_RAISE = [
  { id: 'no', text: { ar: 'إبقاء الرسوم', en: 'Keep the fee' } },
  { id: 'yes', text: { ar: 'رفع الرسوم', en: 'Raise the fee' } },
];

/** Whoever of the twenty is neither for nor against abstains. */
export const MOTIONS = {
  approved: { yes: 14, no: 5, verdict: 'approved' },
  rejected: { yes: 5, no: 14, verdict: 'rejected' },
  tied: { yes: 10, no: 10, verdict: 'rejected' },
  'two thirds missed': { yes: 12, no: 8, params: { majority: '2/3' }, verdict: 'rejected' },
  'no quorum': { yes: 14, no: 5, params: { eligible: 60, quorum: '1/2' }, verdict: 'no quorum' },
};
