// The long cases of the suites that both `basic` and `extended` run. `basic` sets SAWT_SHORT=1, and then leaves them out.

import { test as runTest } from 'node:test';

/** Their names, by file. The file imports `test` from here, and tests/CMakeLists.txt lists its suite in `with_long_cases`. */
const LONG_CASES = {
  'transfer/round_trip': /passphrase|lam with alef/,
  'transfer/refusals': /^a kill during|^under a memory cap/,
  'transfer/keys': /^with SAWT_SEED/,
  'images/storage': /100 MB|killed halfway|a full disk|already stored/,
  'lifecycle/agenda': /for every method and template/,
  'privacy/disclosure':
    /^(card on|name behind|secret ballots|authors of|plan drafts|unrevealed projects|unrevealed ballots, pending|has no route)/,
  'releases/data': / 0\.[2-6]\.0/,
  'documents/stored': /release_0\.[2-6]\.0/,
  'plan/shared_sheet': /seed [23]/,
  'plan/register_history': /seed \d*[12]\)/,
  'plan/register_limits': /^(100,000|the numbers of)/,
  'plan/one_value': /seed \d*[12]\)/,
  'plan/vote_log_recount': /equal votes/,
  'plan/templates': / a tie/,
  'plan/strategy_layout': /(7|12) groups/,
  'plan/word_file': /sixty participants/,
  'plan/languages': /^in every language/,
};

const [, pattern] = Object.entries(LONG_CASES).find(([file]) => process.argv[1].endsWith(`/${file}.test.mjs`)) ?? [];

/** @type {typeof runTest} */
export const test = (name, ...rest) =>
  process.env.SAWT_SHORT === '1' && pattern?.test(name) ? undefined : runTest(name, ...rest);
