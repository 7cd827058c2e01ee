// "WHAT A ROUND DECIDED" of counting-rules.txt: from the result of a round to what it adopts. All but the members "ties".
import { Fraction, read, whole, zero } from './fraction.mjs';

const opinions = ['agreement', 'concordance', 'delphi', 'priority_matrix', 'qa_upvotes', 'score', 'sheets', 'words'];
const sums = ['allocation', 'approval', 'borda', 'dots', 'pairwise_comparison', 'plurality', 'qa_upvotes', 'quadratic'];
const committees = ['seq_pav', 'seq_phragmen'];

/** The least number of votes above a limit, where they come in steps of the smallest part that all numbers have. */
function leastAbove(limit, numbers) {
  const gcd = (a, b) => (b ? gcd(b, a % b) : a);
  const parts = numbers.reduce((all, { below }) => (all * below) / gcd(all, below), 1n);
  return new Fraction(limit.times(whole(parts)).floor() + 1n, parts);
}

/** The least number of votes that is more than `limit` in a plurality vote. */
function neededAbove(limit, params, { scores, turnout }) {
  const weights = params.group_mode === 'share' ? [] : Object.values(params.group_weights ?? {});
  return String(leastAbove(limit, [turnout.weight, ...Object.values(scores), ...weights].map(read)));
}

/** A motion needs more than its majority, or else more than half, so a tie rejects it. */
function motionDecision(inFavour, params, result, voidOptions) {
  const { scores, turnout } = result;
  const limit = read(params.majority ?? '1/2').times(read(turnout.weight));
  const numbers = { needed: neededAbove(limit, params, result), best: scores[inFavour], of: turnout.weight };
  if (read(scores[inFavour]).compare(limit) <= 0) return { is: 'rejected', ...numbers };
  return voidOptions.has(inFavour) ? { is: 'void', ...numbers } : { is: 'adopted', options: [inFavour], ...numbers };
}

/** `isVoid` says whether the round is, `voidOptions` has the ids of single ones. Parameters are those in force. */
export function decisionOf(
  { method, decides, in_favour: inFavour, params },
  result,
  { isVoid, voidOptions, withheld },
) {
  const { turnout } = result;
  if (isVoid) return { is: 'void' };
  if (withheld) return { is: 'withheld', best: withheld[0], needed: withheld[1] };
  if (turnout.counted === '0') return { is: 'empty' };
  if (!(decides ?? !opinions.includes(method))) return { is: 'opinion' };
  if (params.eligible != null && params.quorum != null && !turnout.quorum_met) {
    const least = whole(params.eligible).times(read(params.quorum));
    const needed = zero.minus(whole(zero.minus(least).floor()));
    return { is: 'no-quorum', needed: String(needed), best: turnout.ballots, of: params.eligible };
  }
  if (inFavour) return motionDecision(inFavour, params, result, voidOptions);

  const told = {};
  const scoreOf = (option) => result.scores[option] ?? null;
  const isAbove = (score, limit) => score !== null && (read(score)?.compare(limit) ?? score - limit.toNumber()) > 0;
  const weight = read(turnout.weight);
  const limit = method === 'plurality' && params.majority != null ? read(params.majority).times(weight) : null;
  if (limit) {
    const scores = Object.values(result.scores).map(read);
    told.needed = neededAbove(limit, params, result);
    told.best = String(scores.reduce((a, b) => (a.compare(b) >= 0 ? a : b), zero));
    told.of = turnout.weight;
  }
  const mayPass = (option) =>
    (!sums.includes(method) || isAbove(scoreOf(option), zero)) &&
    (!committees.includes(method) || scoreOf(option) !== null) &&
    (!limit || isAbove(scoreOf(option), limit));

  let open = [];
  let places = 0;
  if (method === 'condorcet' && result.winners.length === 0) [open, places] = [result.smith, 1];
  else if (result.tie && result.winners.length > (params.seats ?? 1))
    [open, places] = [result.tie.options, result.tie.seats];
  let adopted = result.winners.filter((option) => mayPass(option) && !open.includes(option));
  open = open.filter((option) => mayPass(option) && !voidOptions.has(option));
  if (open.length <= places) {
    adopted.push(...open);
    open = [];
  }
  const isTied = open.length > 0;
  if (!isTied) places = 0;
  const stand = adopted.filter((option) => !voidOptions.has(option));
  const lost = adopted.length - stand.length;
  adopted = stand;
  places += lost;
  if (lost > 0 && !isTied && !('spent' in result))
    for (const tier of result.ranking) {
      open.push(...[tier].flat().filter((o) => mayPass(o) && !voidOptions.has(o) && !adopted.includes(o)));
      if (open.length >= places) break;
    }
  if (adopted.length > 0) told.options = adopted;
  if (open.length > 0) told.open = open;
  if (places > 0) told.places = places;
  return { is: isTied ? 'tied' : adopted.length > 0 ? 'adopted' : lost > 0 ? 'void' : 'rejected', ...told };
}
