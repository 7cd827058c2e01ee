// Counts a file of ballots ("A FILE OF BALLOTS" of counting-rules.txt). Everything in this folder was written from that text
// alone, as an auditor would who has the archive of a workshop and no source of Sawt: where it comes to another result than
// the program, one of the text and the program is wrong. So nothing here may be taken from the sources of the server or of
// the pages.
import { allocation, approval, borda, dots, plurality, qa_upvotes, quadratic } from './adding.mjs';
import { cast } from './ballots.mjs';
import * as committees from './committees.mjs';
import { Fraction } from './fraction.mjs';
import * as rankings from './rankings.mjs';
import { agreement, delphi, majority_judgment, priority_matrix, score, shift } from './ratings.mjs';
import { sheets } from './sheets.mjs';
import { star } from './star.mjs';
import * as transfers from './transfers.mjs';
import { words } from './words.mjs';

const sums = { allocation, approval, borda, dots, plurality, qa_upvotes, quadratic };
const ofRatings = { agreement, delphi, majority_judgment, priority_matrix, score };
export const methods = { ...sums, ...ofRatings, ...rankings, ...transfers, ...committees, sheets, star, words };

function countList(file, ballots) {
  const { counted, turnout } = cast(file, ballots);
  const vote = { ...file, counted, weight: turnout.weight };
  const result = { base: { of: 'voters', value: turnout.weight }, ...methods[file.method](vote), turnout };
  return { vote, result };
}

/** A result as it is told: fractions as texts, maps as objects, tiers of one option as that option. */
function plain(value) {
  if (value instanceof Fraction) return value.toString();
  if (typeof value === 'bigint') return String(value);
  if (value instanceof Map) return plain(Object.fromEntries(value));
  if (Array.isArray(value)) return value.map(plain);
  if (value === null || typeof value !== 'object') return value;
  const members = Object.entries(value).map(([name, member]) => [name, plain(member)]);
  const tell = (name, member) =>
    name === 'ranking' ? member.map((tier) => (tier.length === 1 ? tier[0] : tier)) : member;
  return Object.fromEntries(members.map(([name, member]) => [name, tell(name, member)]));
}

export function count({ params, ...rest }) {
  const file = { ...rest, params: { ballot: rest.ballot, ...params } };
  if (file.method !== 'delphi') return plain(countList(file, file.ballots).result);
  const rounds = (file.rounds ?? [file]).map(({ ballots }) => countList(file, ballots));
  const last = rounds.at(-1) ?? countList(file, []);
  return plain({
    ...last.result,
    rounds: rounds.map(({ result: { stats, turnout } }) => ({ stats, turnout })),
    shifts: rounds.slice(1).map(({ vote }, i) => shift(file.options, rounds[i].vote, vote)),
  });
}
