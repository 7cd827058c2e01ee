// The room fuzzer sends every command that the state machine knows.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

import { commands, entryTypes } from '../docs/interfaces.mjs';

const PARTICIPANT_ENTRIES = ['workshop', 'join', 'ballot', 'sealed', 'opened'];

test('the lists from which the room fuzzer draws have every command', () => {
  const source = readFileSync(new URL('room_fuzz.cpp', import.meta.url), 'utf8'),
    lists = source.match(/std::array (deeds|commands)\{[^}]*\}/g) ?? [],
    all = [...commands(), ...entryTypes()].filter((name) => !PARTICIPANT_ENTRIES.includes(name));
  assert.ok(all.includes('open') && all.includes('upvote'), 'the commands were found');
  assert.deepEqual(
    all.filter((name) => !lists.join().includes(`"${name}"`)),
    [],
  );
});
