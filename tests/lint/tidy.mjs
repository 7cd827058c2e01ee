// Runs clang-tidy on every C++ file that exempt.txt does not list, whether git tracks it or not.
//
//   node tests/lint/tidy.mjs BUILD_DIR [FILE ...]
//
// clang-tidy spends nearly all its time in library headers, so files are joined: one run for the server, and one for
// each unity batch of tests. A header or source that the build does not compile borrows the flags of the nearest source.

import { execFile, execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { cpus } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

/** @typedef {{flags: string[], sources: string[], checked: string[]}} Batch */

const top = resolve(fileURLToPath(new URL('../..', import.meta.url)));
const read = (/** @type {string} */ path) => readFileSync(path, 'utf8');
const program = 'clang-tidy-22';

/** @returns {string[]} absolute paths */
function filesToCheck() {
  const exempt = new Set(read(join(top, 'tests/lint/exempt.txt')).split('\n'));
  return execFileSync('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard', '*.[ch]pp'], { cwd: top })
    .toString()
    .split('\0')
    .filter((name) => name && !exempt.has(name))
    .filter((name) => !/\/(windows|macos)\//.test(name)) // their system headers are not here
    .map((name) => join(top, name))
    .filter(existsSync);
}

/** The flags that decide what a file means, without the compiler's own. @param {string} command */
function flagsOf(command) {
  const words = (command.match(/(?:\\.|"(?:\\.|[^"\\])*"|[^\s"\\])+/g) ?? []).map((word) =>
    word.replace(/\\(.)|"/g, '$1'),
  );
  return words.filter((word, i) => /^-(D|I|isystem|std=)/.test(word) || words[i - 1] === '-isystem');
}

/** @param {string} build @returns {Batch[]} */
function batchesOf(build) {
  /** @type {{file: string, command: string}[]} */
  const commands = JSON.parse(read(join(build, 'compile_commands.json')));
  return commands
    .filter(({ file }) => /(\.cpp|\/unity_\w+\.cxx)$/.test(file))
    .map(({ file, command }) => ({
      flags: flagsOf(command),
      sources: file.endsWith('.cxx')
        ? [...read(file).matchAll(/^#include "(.*)"/gm)].map(([, path]) => resolve(top, path))
        : [file],
      checked: [],
    }));
}

/** The batch of the source with the same name, or else one from the nearest folder. @param {Batch[]} batches @param {string} file */
function nearest(batches, file) {
  const prefixes = [file.replace(/\.hpp$/, '.cpp')];
  for (let folder = dirname(file); folder !== dirname(folder); folder = dirname(folder)) prefixes.push(`${folder}/`);
  for (const prefix of prefixes) {
    const found = batches.find(({ sources }) => sources.some((source) => source.startsWith(prefix)));
    if (found) return found;
  }
  throw new Error(`no compile command is near ${file}`);
}

/** @param {Batch[]} batches @param {string[]} files @returns {Batch[]} those with something to check */
function assign(batches, files) {
  /** @type {Batch[]} */
  const extra = [];
  const sources = files.filter((file) => file.endsWith('.cpp'));
  for (const file of sources) {
    const own = batches.find((batch) => batch.sources.includes(file));
    if (own) own.checked.push(file);
    else extra.push({ flags: nearest(batches, file).flags, sources: [], checked: [file] });
  }
  // A header is checked wherever it is included, so only one that no checked source names needs a place.
  const text = sources.map(read).join('\n');
  for (const file of files.filter((each) => each.endsWith('.hpp'))) {
    const name = file.slice(top.length + 1).replace(/^include\//, '');
    if (!text.includes(`#include "${name}"`) && !text.includes(`#include <${name}>`))
      nearest(batches, file).checked.push(file);
  }
  for (const { sources: order, checked } of batches) checked.sort((a, b) => order.indexOf(a) - order.indexOf(b));
  return [...batches, ...extra].filter(({ checked }) => checked.length > 0);
}

/** The server's layers have namespaces of their own, so they can share a run. @param {Batch[]} batches @returns {Batch[]} */
function joinServer(batches) {
  const server = batches.filter(({ checked }) => !checked[0].startsWith(join(top, 'tests/')));
  if (server.length === 0) return batches;
  const flags = server.flatMap((batch) => batch.flags);
  const joined = { flags, sources: [], checked: server.flatMap((batch) => batch.checked) };
  return [...batches.filter((batch) => !server.includes(batch)), joined];
}

/**
 * Whether a file declares a class in a namespace without defining or using it. bugprone-forward-declaration-namespace
 * compares such a declaration with the classes of all other namespaces, so it has to search the library headers too.
 * @param {string} file
 */
function hasUnusedDeclaration(file) {
  const code = read(file).replace(/\/\/.*/g, '');
  return [...code.matchAll(/^(?:namespace [\w:]+ \{ )*(?:class|struct|union) (\w+);/gm)].some(
    ([, name]) => code.match(new RegExp(`(?<!::)\\b${name}\\b`, 'g'))?.length === 1,
  );
}

/**
 * Removes the findings about a member declared as `T name{};`. Without those braces,
 * GCC's -Wmissing-field-initializers rejects every aggregate initialiser that leaves the member out.
 * @param {string} output
 */
function withoutMemberDefaults(output) {
  const isMemberDefault = (/** @type {string} */ finding) => {
    const [heading, source = '', marker = ''] = finding.split('\n');
    return heading.endsWith('[readability-redundant-member-init]') && source.startsWith('{}', marker.indexOf('^'));
  };
  return output
    .split(/^(?=(?:.+:\d+:\d+: )?(?:warning|error): )/m)
    .filter((finding) => !isMemberDefault(finding))
    .join('');
}

/**
 * Sources are pasted, not included, because some checks look only at the main file.
 * @param {Batch} batch @param {string} joined where to write the joined file @param {string[]} options
 * @returns {Promise<boolean>} whether it passed
 */
function tidy({ flags, checked }, joined, options) {
  const parts = checked.map((file) => (file.endsWith('.hpp') ? `#include "${file}"` : read(file)).split('\n'));
  const origins = parts.flatMap((lines, i) => lines.map((_, line) => `${checked[i]}:${line + 1}`));
  writeFileSync(joined, parts.flat().join('\n'));
  const args = [
    '--quiet',
    `--config-file=${join(top, 'tests/lint/clang-tidy.yaml')}`,
    ...options,
    joined,
    '--',
    ...flags,
    ...new Set(checked.map((file) => `-iquote${dirname(file)}`)),
  ];
  return new Promise((done) =>
    execFile(program, args, { maxBuffer: 2 ** 26 }, (error, everything, errors) => {
      const output = withoutMemberDefaults(everything);
      process.stdout.write(
        output.replace(new RegExp(`${escaped(joined)}:(\\d+)`, 'g'), (_, line) => origins[line - 1]),
      );
      const failed = error !== null || /: warning: /.test(output);
      if (failed) console.log(`${errors || (error?.message ?? '')}clang-tidy failed on ${checked.join(' ')}`);
      done(!failed);
    }),
  );
}

/** @param {string} text */
const escaped = (text) => text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');

const [build, ...named] = process.argv.slice(2).map((path) => resolve(path));
if (!build) {
  console.error('usage: node tests/lint/tidy.mjs BUILD_DIR [FILE ...]');
  process.exit(2);
}
const files = named.length > 0 ? named : filesToCheck();
const headers = files.filter((file) => file.endsWith('.hpp'));
const headerFilter = `^(${['none', ...headers.map(escaped)].join('|')})$`;
const passes = [[`--header-filter=${headerFilter}`]];
if (files.some(hasUnusedDeclaration))
  passes.push([...passes[0], '--system-headers', '--checks=-*,bugprone-forward-declaration-namespace']);
const queue = joinServer(assign(batchesOf(build), files));
const scratch = join(build, 'tidy');
rmSync(scratch, { recursive: true, force: true });
mkdirSync(scratch);
console.log(`${program}: ${files.length} files in ${queue.length * passes.length} runs`);
await Promise.all(
  cpus().map(async () => {
    while (queue.length > 0) {
      const joined = join(scratch, `batch_${queue.length}.cpp`);
      const batch = /** @type {Batch} */ (queue.pop());
      for (const options of passes) if (!(await tidy(batch, joined, options))) process.exitCode = 1;
    }
  }),
);
