// Replays the room fuzzer's corpus, which must pass and write each type of entry to the log.
//
//   node tests/fuzz/commands.test.mjs ROOM_CORPUS_PROGRAM CORPUS_FOLDER

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { test } from 'node:test';

import { commands, entryTypes } from '../docs/interfaces.mjs';

/** The fuzzer sends this command, but no input gets it accepted yet. */
const UNREACHED = ['categorise'];

const [program, folder] = process.argv.slice(2);

test('the corpus of the room fuzzer passes, and gets commands and other entries into the log', () => {
  const { status, stdout, stderr } = spawnSync(program, [folder], { encoding: 'utf8', maxBuffer: 2 ** 26 });
  assert.equal(status, 0, stderr?.slice(-4000));
  const logged = [...stdout.matchAll(/^logged: (\w+)$/gm)].map(([, type]) => type),
    all = [...commands(), ...entryTypes()];
  assert.ok(all.includes('open') && all.includes('upvote'), 'the commands were found');
  assert.deepEqual(
    all.filter((name) => !logged.includes(name) && !UNREACHED.includes(name)),
    [],
    'add these to room_fuzz.cpp, then renew the corpus with `./dev fuzz 600 rooms`',
  );
});
