// Compiles each header and source of the library and the server by itself. The build compiles sources in batches, which hides a
// missing include.
//
//   node tests/lint/includes.mjs BUILD_DIR [FILE ...]
//
// Most of the time would go into the same few headers, so they are precompiled. A file gets one of ours only if it includes that
// header anyway. Every file gets the libraries' headers, so a missing include of those is found only by the preset `debug`.

import { execFile, execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { cpus } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';

const LIBRARY_HEADERS = [
  'nlohmann/json.hpp',
  'boost/multiprecision/cpp_int.hpp',
  'boost/system/result.hpp',
  'chrono',
  'filesystem',
];
/** The largest first. */
const COMMON_HEADERS = [
  'server/hall/room_host.hpp',
  'server/export/content/minutes.hpp',
  'server/disclosure/visible_workshop.hpp',
  'include/sawt/workshop.hpp',
];

const [build, ...named] = process.argv.slice(2);
if (!build) {
  console.error('usage: node tests/lint/includes.mjs BUILD_DIR [FILE ...]');
  process.exit(2);
}
const top = fileURLToPath(new URL('../..', import.meta.url));
const scratch = resolve(build, 'includes');
const compiler = 'clang++-22';

/** Other systems' files need other headers. */
function filesToCheck() {
  const words = ['ls-files', '-z', '--cached', '--others', '--exclude-standard', 'include/*.[ch]pp', 'server/*.[ch]pp'];
  return String(execFileSync('git', words, { cwd: top }))
    .split('\0')
    .filter((file) => file && !/\/(windows|macos)\//.test(file) && existsSync(join(top, file)));
}

/** The definitions and include folders of all of the server's targets. */
function buildFlags() {
  /** @type {{file: string, command: string}[]} */
  const commands = JSON.parse(readFileSync(join(build, 'compile_commands.json'), 'utf8')),
    flags = commands
      .filter(({ file }) => !file.includes('/tests/'))
      .flatMap(({ command }) => command.match(/(?<= )(-[DI]|-isystem )\S+/g) ?? []);
  return [...new Set(flags)].map((flag) => flag.replaceAll('\\', '').replace('-isystem ', '-I'));
}

/** @param {string} file @returns {string[]} our headers that it names, in their order */
const includesOf = (file) =>
  [...readFileSync(join(top, file), 'utf8').matchAll(/^#include ["<]((?:server|sawt)\/.+)[">]/gm)].map(([, name]) =>
    name.replace(/^sawt/, 'include/sawt'),
  );

/** @param {string} file @returns {string | undefined} the largest common header that it includes, directly or not */
function commonHeaderOf(file) {
  const found = new Set(includesOf(file));
  for (const header of found) for (const included of includesOf(header)) found.add(included);
  return COMMON_HEADERS.find((header) => found.has(header));
}

/** Leaves out a header that another file includes first, because compiling that file checks it too. @param {string[]} files */
function withoutFirstIncludes(files) {
  const covered = files.map((file) => {
    const [first] = includesOf(file);
    return first && commonHeaderOf(first) === commonHeaderOf(file) && first;
  });
  return files.filter((file) => !covered.includes(file));
}

const flags = ['-std=c++23', '-w', ...buildFlags()];

/** @param {string[]} words */
async function compile(words) {
  try {
    await promisify(execFile)(compiler, [...flags, ...words], { cwd: top });
  } catch (error) {
    console.log(error.stderr || error.message);
    process.exitCode = 1;
  }
}

/** @param {string[]} items @param {(item: string) => Promise<void>} work */
async function onAllCores(items, work) {
  const queue = [...items];
  await Promise.all(
    cpus().map(async () => {
      while (queue.length > 0) await work(queue.pop());
    }),
  );
}

/** @param {string} [header] one of ours; without it, the file has only the libraries' headers */
const precompiled = (header = '') => join(scratch, `${COMMON_HEADERS.indexOf(header) + 1}.pch`);

rmSync(scratch, { recursive: true, force: true });
mkdirSync(scratch);
await onAllCores(['', ...COMMON_HEADERS], (header) => {
  const source = `${precompiled(header)}.hpp`,
    names = [...LIBRARY_HEADERS, header].filter(Boolean);
  writeFileSync(source, names.map((name) => `#include <${name}>\n`).join(''));
  return compile(['-fpch-instantiate-templates', '-x', 'c++-header', source, '-o', precompiled(header)]);
});

if (process.exitCode) process.exit();

const files = named.length > 0 ? named : filesToCheck(),
  compiled = withoutFirstIncludes(files);
console.log(`${compiler}: ${files.length} files in ${compiled.length} runs`);
await onAllCores(compiled, (file) =>
  compile(['-include-pch', precompiled(commonHeaderOf(file)), '-fsyntax-only', '-x', 'c++', file]),
);
rmSync(scratch, { recursive: true });
