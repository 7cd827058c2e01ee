// The server's table of commands agrees with the pages' type `Act` and with the message catalogue.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

import { commandTypes, readCommandTable, TABLE_FILE, TYPES_FILE } from '../../build/command_types.mjs';
import { books } from '../../words/books.js';

const source = readFileSync(TABLE_FILE, 'utf8');
const rows = readCommandTable(source);

test('the generated type of commands is up to date', () => {
  assert.equal(readFileSync(TYPES_FILE, 'utf8'), commandTypes(rows), 'Run: node web/build/command_types.mjs');
});

test('a row that the generator cannot read is an error', () => {
  assert.throws(() => readCommandTable(source.replace('deed::open,', '{},')), /declares \d+ commands/);
});

test('every command that the report lists has a message', () => {
  const reported = rows.filter(
    ({ report_key, flags }) => report_key || !(flags.includes('unreported') || flags.includes('not_from_console')),
  );
  assert.deepEqual(
    reported.filter(({ report_key }) => !books.get('en').report[report_key]),
    [],
  );
});
