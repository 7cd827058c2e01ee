// Counts a ballot file, as counting-rules.txt describes it. This folder was written from that text and shares no code with the
// server, so that both must agree before a result is called verified. count.d.ts has the types of its exports.
import { allocation, approval, borda, dots, plurality, qa_upvotes, quadratic } from './adding.js';
import { cast } from './ballots.js';
import * as committees from './committees.js';
import { Fraction } from './fraction.js';
import { last as lastOf } from './lists.js';
import { number } from './number.js';
import * as rankings from './rankings.js';
import { agreement, delphi, majority_judgment, priority_matrix, score, shift } from './ratings.js';
import { sheets } from './sheets.js';
import { star } from './star.js';
import * as transfers from './transfers.js';
import { words } from './words.js';

export { Fraction, read, sum, whole, zero } from './fraction.js';
export { median, variance } from './ratings.js';
export { isReasonCategory, spellingOf } from './words.js';
export { termOf } from '../../shared/term_of.js';

const sums = { allocation, approval, borda, dots, plurality, qa_upvotes, quadratic };
const ofRatings = { agreement, delphi, majority_judgment, priority_matrix, score };
export const methods = { ...sums, ...ofRatings, ...rankings, ...transfers, ...committees, number, sheets, star, words };

function countList(file, ballots) {
  const { counted, turnout } = cast(file, ballots);
  const vote = { ...file, counted, weight: turnout.weight };
  const result = { base: { of: 'voters', value: turnout.weight }, ...methods[file.method](vote), turnout };
  result.ranking = result.ranking.map((tier) => (tier.length === 1 ? tier[0] : tier));
  return { vote, result };
}

/** A result as JSON has it: fractions as strings, and maps as objects. */
function plain(value) {
  if (value instanceof Fraction) return value.toString();
  if (typeof value === 'bigint') return String(value);
  if (value instanceof Map) return plain(Object.fromEntries(value));
  if (Array.isArray(value)) return value.map(plain);
  if (value === null || typeof value !== 'object') return value;
  return Object.fromEntries(Object.entries(value).map(([name, member]) => [name, plain(member)]));
}

export const turnoutOf = (file) => plain(cast(file, file.ballots).turnout);

export function count({ params, ...rest }) {
  const file = { ...rest, params: { ballot: rest.ballot, ...params } };
  if (file.method !== 'delphi') return plain(countList(file, file.ballots).result);
  const rounds = (file.rounds ?? [file]).map(({ ballots }) => countList(file, ballots));
  const last = lastOf(rounds) ?? countList(file, []);
  return plain({
    ...last.result,
    rounds: rounds.map(({ result: { stats, turnout } }) => ({ stats, turnout })),
    shifts: rounds.slice(1).map(({ vote }, i) => shift(file.options, rounds[i].vote, vote)),
  });
}
