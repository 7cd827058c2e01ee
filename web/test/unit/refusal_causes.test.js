// Every refusal of a command has a message in the catalogue, unless only a faulty client can provoke it.
// See server/record/state/command_refusal.hpp.

import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';

import { readCommandTable, TABLE_FILE } from '../../build/command_types.mjs';
import { books } from '../../words/books.js';

const top = new URL('../../../', import.meta.url);
const read = (/** @type {string} */ path) => readFileSync(new URL(path, top), 'utf8');

const source = readdirSync(new URL('server', top), { recursive: true })
  .filter((name) => /\.[ch]pp$/.test(name) && !name.endsWith('command_refusal.hpp'))
  .map((name) => read(`server/${name.replaceAll('\\', '/')}`))
  .join('\n')
  .replace(/\s+/g, ' ');

/** The first group of each match in the server's code. @param {RegExp} pattern */
const find = (pattern) => [...source.matchAll(pattern)].map(([, found]) => found);

const messages = books.get('en').refusals;
const causes = [...new Set(find(/\brefuse_command\( ?([^,]*),/g))].map((cause) => cause.replace(/^"(.*)"$/, '$1'));

test('every cause has a message', () => {
  assert.ok(causes.includes('reopen-secret'), 'the causes were found');
  assert.deepEqual(
    causes.filter((cause) => !(cause in messages)),
    [],
  );
});

test('any other bad-act refusal has a detail with a message, and no English sentence', () => {
  const others = find(/\breason::bad_act\b(.*?\})/g).filter(
    (rest) => !(rest.match(/^, "([\w-]+)", \{\}$/)?.[1] in messages),
  );
  // The server's own timer gets this one.
  assert.deepEqual(others, [', "", "no countdown"}'], 'Use refuse_command(), and add its cause to web/words.');
});

test('a refusal without a message names the member or command that the client got wrong', () => {
  const names = readCommandTable(readFileSync(TABLE_FILE, 'utf8')).flatMap(({ name, members }) => [name, ...members]);
  const others = find(/\bmalformed_command\( ?(.*?\))/g).filter(
    (argument) => !names.includes(argument.match(/^"(\w+)(?:\.\w+)? (?:must|needs) /)?.[1]),
  );
  // The console cannot provoke these either.
  const reviewed = [
    '"a vote that was opened needs a new id")',
    '"an item cannot be moved after itself")',
    '"an item\'s id cannot be changed")',
    '"only the ballots of anonymous and secret votes are sealed")',
    '"unknown command")',
    '"without must be voters of the round")',
    'problem.path + " " + problem.problem)', // the member `what` of `agree` and `draft`
    'std::move(problem)', // the members of `show` that choose the projector's appearance
    'std::move(problem)', // the member `set` of `project`
    'std::string(notice)', // a retired command
    'std::string(to_text(done.what)',
  ];
  assert.deepEqual(others.sort(), reviewed, 'If a facilitator can meet this refusal, use refuse_command().');
});
