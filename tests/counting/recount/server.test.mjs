// The recount agrees with the server on every honest result, and notices every change to one.
// SAWT_HELD_VOTES is the program of held_votes.cpp, and SAWT_PROGRAM is the server.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { compareRounds } from '../../../web/recount/compare.js';
import { METHODS } from '../../../web/shared/question_types.js';
import { count } from '../../../web/recount/methods/count.js';
import { replay } from '../../../web/recount/replay.js';
import { difference } from './comparison.mjs';
import { serverCounts, simulateWorkshop } from './simulated_workshops.mjs';

const WORKSHOPS = Number(process.argv[2] ?? 1000);
const FIRST_SEED = Number(process.argv[3] ?? 1);

const counts = serverCounts(),
  files = counts.flatMap(({ file }) => file ?? []),
  methods = Object.keys(METHODS);

const differencesIn = (book, results) =>
  compareRounds(book, results).flatMap(({ item, round, differences }) =>
    differences.map((one) => ({ item, round, ...one })),
  );

function simulate(method, seed) {
  const choices = files.filter((file) => file.method === method),
    { log, results } = simulateWorkshop(choices[(seed * 7919) % choices.length], seed);
  return { seed, method, log, book: replay(log), results };
}

const hasBallots = ({ results }) => results.items[0]?.rounds[0].result.turnout.counted > 1;

const workshops = Array.from({ length: WORKSHOPS }, (_, at) => simulate(methods[at % methods.length], FIRST_SEED + at));

// A short run can leave a method with only empty votes, whose results have nothing to change.
for (const method of methods)
  for (let extra = 0; extra < 100 && !workshops.some((one) => one.method === method && hasBallots(one)); extra++)
    workshops.push(simulate(method, FIRST_SEED + workshops.length));

test('ballot files of every method have the same results', () => {
  assert.deepEqual([...new Set(files.map(({ method }) => method))], methods);
  for (const { file, result } of counts.filter((one) => one.file)) {
    delete result.invalid; // where the invalid ballots are in the file
    assert.equal(difference(result, count(file)), undefined, JSON.stringify(file));
  }
});

test('logs in which the agenda and the groups change are not accused', () => {
  const logs = counts.filter(({ log }) => log);
  assert.ok(logs.length > 0);
  for (const [at, { log, results }] of logs.entries())
    assert.deepEqual(differencesIn(replay(log.join('\n')), results), [], `log ${at}`);
});

test('simulated workshops of every method are not accused', () => {
  const accused = workshops.flatMap(({ seed, method, book, results }) =>
    [...book.faults, ...differencesIn(book, results)]
      .slice(0, 2)
      .map((one) => JSON.stringify({ seed, method, ...one })),
  );
  assert.equal(accused.length, 0, accused.join('\n'));
});

test('a spoiled paper of a group without a share is invalid in that group too', () => {
  const { log, book, results } = simulate('seq_pav', 1237);
  assert.match(log, /"group_mode":"share".*\{"spoiled":true\},"group":"east"/s, 'the seed still makes this case');
  assert.deepEqual(differencesIn(book, results), []);
});

test('the simulated workshops reach every decision and every kind of correction', () => {
  const all = JSON.stringify(workshops.map(({ results }) => results)),
    decisions = ['adopted', 'rejected', 'tied', 'no-quorum', 'void', 'opinion', 'withheld', 'empty'],
    corrections = [
      '"tie_break":',
      '"tie_runoff"',
      '"void_next"',
      '"without_late"',
      '"merged":[[',
      '"others"',
      '"shift"',
      '"motion_short"',
      '"answers_needed"',
      '"against:a ',
    ];
  for (const text of [...decisions.map((is) => `"is":"${is}"`), ...corrections]) assert.ok(all.includes(text), text);
});

/** What the verification guide says is not compared. */
const NOT_COMPARED = /^(explained|void|void_options|seen|opened|channels\.phone|result\.decision\.ties|sheet\.notes)\b/;

/** Every value inside a round of the results, with the object that holds it. */
function* valuesIn(holder, path = []) {
  for (const [key, value] of Object.entries(holder)) {
    const name = [...path, key].join('.');
    if (NOT_COMPARED.test(name) || /^tied_/.test(value?.say)) continue;
    if (typeof value === 'object' && value !== null) yield* valuesIn(value, [...path, key]);
    else yield { holder, key, name };
  }
}

/** A number changes by a little more than a bar's rounding, and a fraction by one in its numerator. */
function changed(value) {
  if (typeof value === 'boolean') return !value;
  if (typeof value === 'number' || value === null) return (value ?? 0) + (Number.isInteger(value ?? 0) ? 3 : 0.001);
  return /^-?\d+\/\d+$/.test(value) ? `1${value.replace('-', '')}` : `${value}x`;
}

test('an annulment that only a notice claims, or that no notice tells, is found', () => {
  const roundOf = ({ results }) => results.items[0]?.rounds[0],
    withNotices = ({ book, results }, notices) => {
      const changed_results = structuredClone(results);
      changed_results.items[0].rounds[0].notices = notices;
      return differencesIn(book, changed_results).length;
    },
    ordinary = workshops.find((one) => roundOf(one)?.ballots > 0 && !roundOf(one).notices),
    annulled = workshops.find((one) => roundOf(one)?.void_options);
  for (const say of ['notice_annulled_round', 'notice_annulled_option', 'notice_raised_hands'])
    assert.ok(withNotices(ordinary, [{ kind: 'other', option: 'a', message: { say, n: 3 } }]) > 0, say);
  assert.ok(withNotices(annulled, []) > 0);
});

for (const method of methods)
  test(`a change to any value in a result of ${method} is found, with its vote`, () => {
    const size = ({ results }) => JSON.stringify(results).length,
      decided = workshops.filter((one) => one.method === method && hasBallots(one)),
      with_groups = decided.filter(({ results }) => results.items[0].rounds[0].groups),
      [{ book, results }] = (with_groups.length > 0 ? with_groups : decided).sort((a, b) => size(a) - size(b)),
      [shown] = results.items[0].rounds,
      missed = [];
    for (const { holder, key, name } of [...valuesIn(shown)]) {
      const honest = holder[key];
      holder[key] = changed(honest);
      if (!differencesIn(book, results).some(({ item, round }) => item === 'vote' && round === 1)) missed.push(name);
      holder[key] = honest;
    }
    assert.deepEqual(missed, []);
    for (const part of ['result', 'sheet']) {
      const honest = shown[part];
      delete shown[part];
      assert.notDeepEqual(differencesIn(book, results), [], `without its ${part}`);
      shown[part] = honest;
    }
  });
