// Lists what a question type still lacks, once it is declared for the server or for the pages.

import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { METHODS } from '../../web/shared/question_types.js';
import { top } from '../support/packages.mjs';
import { read } from './manual.mjs';

const SERVER_TABLE = 'server/record/counting/methods.inc';
const LANGUAGES = ['ar', 'en', 'es', 'fr'];

const texts = new Map();

/** A file, or all files of a folder whose path ends with a slash. */
function textOf(path) {
  const files = () => readdirSync(join(top, path), { recursive: true }).filter((name) => name.includes('.'));
  if (!texts.has(path)) texts.set(path, (path.endsWith('/') ? files() : ['']).map((name) => read(path + name)).join());
  return texts.get(path);
}

/** Each need is its description, where it belongs, and a pattern that shows that it is there. */
const needsOf = (method, ballot, result) => [
  ['its row for the server', SERVER_TABLE, `SAWT_METHOD\\(${method},`],
  ['its row for the pages', 'web/shared/question_types.js', `  ${method}: method\\(`],
  ['a counting rule', 'server/record/counting/', `> make_${method}\\(`],
  ['an explanation', 'server/record/explain/', ` tell_${method}\\(`],
  ['a published rule', 'server/record/counting-rules.txt', `\n${method}: `],
  ['a recount', 'web/recount/methods/', `\\b${method}\\b`],
  ["the editor's fields", 'web/desk/editor/catalogue.js', `'${method}'`],
  ...LANGUAGES.flatMap((lang) => [
    [`a name in ${lang}`, `web/words/${lang}.json`, `"name_${method}"`],
    [`advice on when to use it in ${lang}`, `web/words/${lang}.json`, `"when_${method}"`],
  ]),
  ['a description', 'docs/voting-methods.md', `\n\\| \`${method}\` \\|`],
  ['its parameters', 'docs/agenda.schema.json', `"const": "${method}"`],
  ['a sample agenda', 'tests/counting/agendas/', `"method": "${method}"`],
  ['a case with a known result', 'tests/counting/cases/', `"method": "${method}"`],
  ['invalid ballots', 'tests/counting/malformed_ballots.json', `"method": "${method}"`],
  ['a form without JavaScript', 'server/plain/', `"${ballot}"`],
  ['a limit for its ballots', 'server/record/state/ballot_limits.cpp', `ballot_form::${ballot}\\b`],
  ['an icon', 'web/desk/prepare/kinds.jsx', `\n  ${ballot}: `],
  ['its ballot form', 'docs/websocket-protocol.md', `\`form.ballot\`.*\`${ballot}\``],
  ['its result layout', 'docs/websocket-protocol.md', `\`form.result\`.*\`${result}\``],
];

const missingFor = (method, ballot, result) =>
  needsOf(method, ballot, result)
    .filter(([, path, pattern]) => !new RegExp(pattern).test(textOf(path)))
    .map(([need, path]) => `${method} lacks ${need}, in ${path}`);

test('every question type is complete', () => {
  const declared = [
    ...[...read(SERVER_TABLE).matchAll(/^SAWT_METHOD\((\w+), (\w+), (\w+)/gm)].map((row) => row.slice(1)),
    ...Object.entries(METHODS).map(([method, { ballot, form }]) => [method, ballot, form]),
  ];
  const missing = new Set(declared.flatMap((row) => missingFor(...row)));
  assert.ok(missing.size === 0, [...missing].join('\n'));
});

test('a type that nothing knows lacks everything', () => {
  const row = ['unheard_of', 'unheard_of', 'unheard_of'];
  assert.equal(missingFor(...row).length, needsOf(...row).length);
});
