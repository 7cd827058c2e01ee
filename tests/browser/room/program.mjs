// The program under test, and the rule for every run of it: a sanitizer report or a crash fails the test.

import { spawnSync } from 'node:child_process';
import { join } from 'node:path';

import { top } from '../engines/packages.mjs';

export const program = process.env.SAWT_PROGRAM ?? join(top, 'build/release/sawt');

/** On Windows, Node.js has no signal that a program can handle. */
export const stopSignal = process.platform === 'win32' ? 'SIGKILL' : 'SIGTERM';

/** @param {string} output */
export const hasSanitizerReport = (output) => /\b[A-Z][A-Za-z]+Sanitizer:|: runtime error: /.test(output);

/**
 * Throws, and also fails the test file. A test that expects an error could swallow this one, and node:test hides an error in a
 * cleanup hook if the test has already failed.
 * @param {string} what
 * @param {string} output of the program
 * @returns {never}
 */
export function failRun(what, output) {
  console.error(`${what}:\n${output}`);
  process.exitCode = 1;
  throw new Error(what);
}

/**
 * Runs one command to its end, with any exit status.
 * @param {string[]} args
 * @param {import('node:child_process').SpawnSyncOptions} [options]
 */
export function runCommand(args, options = {}) {
  const result = spawnSync(program, args, { timeout: 120_000, maxBuffer: 2 ** 28, ...options });
  if (result.error) throw result.error;
  const [command, errors] = [['sawt', ...args].join(' '), String(result.stderr)];
  if (hasSanitizerReport(errors)) failRun(`${command} printed a sanitizer report`, errors);
  if (result.signal) failRun(`${command} crashed (${result.signal})`, errors);
  return result;
}

/**
 * The standard output of a command. Unless it exits with 0, this throws an error with `status`, `stdout` and `stderr`.
 * @param {string[]} args
 * @param {import('node:child_process').SpawnSyncOptions} [options]
 */
export function commandOutput(args, options) {
  const { status, stdout, stderr } = runCommand(args, options);
  if (status === 0) return stdout;
  throw Object.assign(new Error(`sawt ${args.join(' ')} exited with ${status}:\n${stderr}`), {
    status,
    stdout,
    stderr,
  });
}
