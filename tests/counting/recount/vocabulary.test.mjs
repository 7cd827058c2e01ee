// The published rules and the recount know every log version, entry type, method and parameter that the server knows.

import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';

import { readCommandTable, TABLE_FILE } from '../../../web/build/command_types.mjs';
import { ENTRY_TYPES, LOG_FORMAT_MAX } from '../../../web/recount/log_format.js';
import { COMMON_PARAMS, METHODS } from '../../../web/shared/question_types.js';
import { methods as counters } from '../../../web/recount/methods/count.js';
import { replay } from '../../../web/recount/replay.js';
import { agendaOf, poll } from '../../support/agenda.mjs';

const at = (path) => new URL(`../../../${path}`, import.meta.url),
  source = (path) => readFileSync(at(path), 'utf8'),
  words = (text) => text.match(/\w+/g) ?? [],
  sorted = (names) => [...new Set(names)].sort();

const rules = source('server/record/counting-rules.txt'),
  commands = readCommandTable(readFileSync(TABLE_FILE, 'utf8')).map(({ name }) => name),
  other_types = [...source('server/record/state/entry.cpp').matchAll(/if \(type == "(\w+)"\)/g)].map(
    ([, type]) => type,
  ),
  common_params = words(/common_params = "(.*)"/.exec(source('server/record/counting/rules.cpp'))[1]),
  server_methods = [
    ...source('server/record/counting/methods.inc').matchAll(
      /^SAWT_METHOD\((\w+), (\w+), (\w+), "(\w+)", (\w+), (\w+), "(.*?)"/gm,
    ),
  ].map(([, name, ballot, form, unit, has_shares, decides, params]) => [
    name,
    { ballot, form, unit, params: words(params), has_shares: has_shares === 'true', decides: decides === 'true' },
  ]);

/** The text under a heading of the rules. */
const section = (heading) => rules.split('\n\n\n').find((text) => text.startsWith(heading)) ?? '';

/** The names that a section defines: those in the first column of its lists. */
const definedIn = (text) =>
  [...text.matchAll(/^ {2,4}(\w+(?:, \w+)*)(?: = .*?)?(?: {2}|$)/gm)].flatMap(([, names]) => words(names));

test('the log version', () => {
  const version = Number(/log_format_max = (\d+)/.exec(source('include/sawt/log_format.hpp'))[1]);
  assert.equal(LOG_FORMAT_MAX, version);
  assert.ok(rules.includes(`These rules cover log versions 1 to ${version}.`), 'update counting-rules.txt');
});

test('the entry types', () => {
  const types = sorted([...commands, ...other_types]),
    described = definedIn(rules.slice(rules.indexOf('\n\n\nREPLAYING THE LOG'), rules.indexOf('\n\n\nCHECK CODES')));
  assert.ok(types.includes('ballot') && types.includes('tiebreak'));
  assert.deepEqual(sorted(ENTRY_TYPES), types);
  assert.deepEqual(
    types.filter((type) => !described.includes(type)),
    [],
    'describe them in counting-rules.txt',
  );
});

test('the replay has a rule for every command', () => {
  const first = { entry: 1, type: 'workshop', code: '482913', agenda: agendaOf([poll('vote')]) },
    isUnhandled = (type) =>
      replay([first, { entry: 2, type, item: 'vote' }].map((entry) => JSON.stringify(entry)).join('\n')).refusals.some(
        ({ reason }) => reason === 'bad-message',
      );
  assert.deepEqual(commands.filter(isUnhandled), []);
});

test('the methods and their parameters', () => {
  const code = ['web/recount', 'web/recount/methods']
    .flatMap((folder) => readdirSync(at(folder)).map((name) => `${folder}/${name}`))
    .filter((path) => path.endsWith('.js'))
    .map((path) => source(path).replace(/\/\*[^]*?\*\/|\/\/.*/g, ''));
  const used = new Set(code.flatMap(words));
  assert.deepEqual(METHODS, Object.fromEntries(server_methods));
  assert.deepEqual(COMMON_PARAMS, common_params);
  assert.deepEqual(sorted(Object.keys(counters)), sorted(Object.keys(METHODS)));
  for (const [method, { params }] of server_methods) {
    const own = section(`${method}: `),
      described = [own, section('COMMON PARAMETERS'), section('BALLOT TYPES')].flatMap(definedIn);
    assert.ok(own, `counting-rules.txt has no section for ${method}`);
    for (const name of [...params, ...common_params]) {
      assert.ok(described.includes(name), `counting-rules.txt lacks ${name} of ${method}`);
      assert.ok(used.has(name), `the recount never reads ${name} of ${method}`);
    }
  }
});
