// The command line of the benchmark.

import { parseArgs } from 'node:util';

import { growthGoals } from '../../bench/growth.mjs';
import { goals } from './goals.mjs';

export const usage = `usage: ./dev bench [PART …] [OPTION …]; without a part, all of them run
  compare          look for a regression against the reference, in about three minutes
  headline         the strategy day's vote on priorities at full length, also against the reference
  targets          all targets; numbers such as 1 3 6-8 select rows
  growth           only the targets for large inputs and many workshops
  servers          a broadcast, compared with other servers
  quick            one round of targets and servers
  --reference REF  a program or a commit (default: the latest release)
  --slowdown       make this build a third slower in compare and headline, which should then fail
  --rounds N       how often each measurement is made at least (default: 3)
  --share PART     use that share of the phones, such as 0.02, to try the benchmark itself`;

const PARTS = ['compare', 'headline', 'targets', 'servers'];

/** @param {string} word such as 3, 6-8 or growth */
function goalsIn(word) {
  if (word === 'growth') return growthGoals;
  const [, first, last = first] = word.match(/^(\d+)(?:-(\d+))?$/) ?? [],
    [from, to, highest] = [Number(first), Number(last), goals.at(-1).row];
  if (!(1 <= from && from <= to && to <= highest))
    throw new Error(`${word} is neither a part nor a row from 1 to ${highest}`);
  return goals.filter(({ row }) => from <= row && row <= to);
}

/** Throws an error for the user if the arguments are wrong. */
export function readArguments() {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      rounds: { type: 'string' },
      share: { type: 'string' },
      reference: { type: 'string' },
      slowdown: { type: 'boolean' },
    },
  });
  const is_quick = positionals.includes('quick'),
    named = positionals.filter((word) => word !== 'quick'),
    parts = new Set(named.length > 0 ? named : is_quick ? ['targets', 'servers'] : PARTS),
    selected = named.filter((word) => !PARTS.includes(word)).flatMap(goalsIn),
    compares = parts.has('compare') || parts.has('headline'),
    rounds = Number(values.rounds ?? (is_quick ? 1 : 3)),
    share = Number(values.share ?? 1);
  if (!(Number.isInteger(rounds) && rounds >= 1 && rounds <= 100))
    throw new Error('--rounds is a whole number from 1 to 100');
  if (!(share > 0 && share <= 1)) throw new Error('--share is above 0 and at most 1');
  if (!compares && (values.reference || values.slowdown))
    throw new Error('--reference and --slowdown need compare or headline');
  return {
    ...values,
    parts,
    compares,
    rounds,
    share,
    goals: goals.filter((goal) => parts.has('targets') || selected.includes(goal)),
  };
}
