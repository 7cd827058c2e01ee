// The JavaScript recount agrees with the server on the logs of the simulations. SAWT_SIMULATIONS is their build folder.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { test } from 'node:test';

import { compareRounds } from '../../web/recount/compare.js';
import { replay } from '../../web/recount/replay.js';

const FIRST = process.env.SAWT_SEED ?? '1';
const SCALE = process.env.SAWT_FULL === '1' ? 20 : 1;

/** @typedef {{seed: number, log: string, refused: number[], results: import('../../web/recount/compare.js').Results}} Run */

/** @param {string} name @param {number} seeds @returns {Run[]} */
function simulate(name, seeds) {
  const program = join(process.env.SAWT_SIMULATIONS ?? '', name),
    output = execFileSync(program, [String(SCALE * seeds), FIRST, '--logs'], { encoding: 'utf8', maxBuffer: 2 ** 28 });
  const runs = output
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line));
  assert.equal(runs.length, SCALE * seeds);
  return runs;
}

/** The recount may accept a command that changes no count and that the server refuses, but never the reverse. @param {Run} run */
function assertAgreement({ seed, log, refused, results }) {
  const book = replay(log),
    lines = log.split('\n'),
    wronglyRefused = book.refusals.filter(({ entry }) => !refused.includes(entry));
  assert.deepEqual([book.newer, book.faults], [0, []], `seed ${seed}`);
  assert.deepEqual(
    wronglyRefused.map(({ entry, reason }) => `seed ${seed}: ${reason}: ${lines[entry - 1]}`),
    [],
  );
  assert.deepEqual(
    compareRounds(book, results).flatMap(({ item, round, differences }) =>
      differences.map((one) => ({ seed, item, round, ...one })),
    ),
    [],
  );
}

/** What the simulated workshops must reach, so that the test cannot pass by missing it. */
const SITUATIONS = {
  'working groups beside required stakeholder groups': [/"group_required":true/, /"groups":\[/, /"voter":"table-/],
  'working groups with cards': [/"admission":"cards"/, /"voter":"table-/],
  'a survey': [/"self_paced":true/, /"type":"(ballot|sealed)"/],
  'a secret vote': [/^(?!.*"close":).*"type":"opened"/m],
  'an anonymous vote with merged groups': [/"group":"others".*"type":"opened"/],
  'a question': [/"type":"ask"/],
  'ballots before and after a reset': [/"type":"(ballot|sealed)"[^]*"type":"reset"[^]*"type":"(ballot|sealed)"/],
  'an outdated translation': [/"outdated"/],
  'a tie-break': [/"type":"tiebreak"/],
  'a corrected number present': [/"type":"attendance"/],
  'a corrected project': [/"type":"project"/],
  'excluded late joiners': [/"type":"exclude"/],
  'the tablet': [/"channel":"tablet"/],
};

test('whole workshops', () => {
  const runs = simulate('workshop_sim', 75);
  runs.forEach(assertAgreement);
  for (const [name, patterns] of Object.entries(SITUATIONS))
    assert.ok(
      runs.some(({ log }) => patterns.every((pattern) => pattern.test(log))),
      `no workshop had ${name}`,
    );
});

test('a failing log on several nodes', () => simulate('sim', 50).forEach(assertAgreement));

test('racing voting cards', () => simulate('cards_sim', 15).forEach(assertAgreement));
