// Checks that the fuzz build's compiler accepts the fuzz targets and the generated message tables. It links nothing,
// because the whole fuzz build takes too long for every change.
//
//   node tests/lint/fuzz_sources.mjs build/fuzz

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync, readdirSync } from 'node:fs';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

const build = process.argv[2] ?? 'build/fuzz',
  tests = fileURLToPath(new URL('..', import.meta.url));

/** @type {{file: string, command: string, directory: string}[]} */
const commands = JSON.parse(readFileSync(resolve(build, 'compile_commands.json'), 'utf8')),
  sources = commands.filter(({ file }) => file.startsWith(tests)),
  room = sources.find(({ file }) => file.endsWith('room_fuzz.cpp'));
assert.ok(room, `${build} has no fuzz targets`);

// The tables are compiled in batches with other sources, so they borrow the flags of the room's target.
const tables = readdirSync(resolve(build, 'words'))
  .filter((name) => name.endsWith('.cpp'))
  .map((name) => ({ ...room, file: resolve(build, 'words', name) }));

for (const { file, command, directory } of [...sources, ...tables]) {
  const check = `${command.replace(/ -o \S+ -c .*$/, '')} -w -fsyntax-only "$0"`;
  if (spawnSync('sh', ['-c', check, file], { cwd: directory, stdio: 'inherit' }).status !== 0) process.exitCode = 1;
}
console.log(`${sources.length} fuzz sources and ${tables.length} tables`);
