// The program under test, its commands, and temporary folders. server.mjs runs `sawt serve`.

import { spawn, spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { top } from './packages.mjs';
import { clock_shift_ms } from './server_clock.mjs';
import { timeLimit } from './time_limit.mjs';

export const program = process.env.SAWT_PROGRAM ?? join(top, 'build/release/sawt');

/** On Windows, Node.js has no signal that a program can handle. */
export const stopSignal = process.platform === 'win32' ? 'SIGKILL' : 'SIGTERM';

/** Adds the library in SAWT_PRELOAD, built from clock_shift.c. @param {NodeJS.ProcessEnv} env */
function withPreload(env) {
  const library = process.env.SAWT_PRELOAD;
  if (!library) return env;
  const LD_PRELOAD = [env.LD_PRELOAD, library].filter(Boolean).join(':');
  return { ...env, LD_PRELOAD, SAWT_CLOCK_SHIFT: String(clock_shift_ms / 1000) };
}

const children = new Set();
process.once('exit', () => children.forEach((child) => child.kill('SIGKILL')));
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(130)); // runs the "exit" listeners

/** A temporary folder, which is deleted by `remove` or when this process exits. */
export function scratchFolder(parent = tmpdir()) {
  const path = mkdtempSync(join(parent, 'sawt-test-'));
  function remove() {
    process.removeListener('exit', remove);
    rmSync(path, { recursive: true, force: true });
  }
  process.on('exit', remove);
  return { path, remove };
}

// A command without --data must not find the user's own workshops. The folder is created only if a command writes to it.
const data_home = join(tmpdir(), `sawt-test-home-${randomUUID()}`);
process.env.XDG_DATA_HOME = data_home;
delete process.env.SAWT_DATA;
process.once('exit', () => rmSync(data_home, { recursive: true, force: true }));

/** A running command and its output so far. It is killed when this process exits. */
export class ProgramProcess {
  stdout = '';
  stderr = '';

  /** @param {string[]} args @param {{env?: object, build?: string}} [options] `build` is the path of another executable */
  constructor(args, { env, build = program } = {}) {
    if (!existsSync(build)) throw new Error(`${build} is not built: run ./dev build release, or set SAWT_PROGRAM`);
    this.started_ms = performance.now();
    this.child = spawn(build, args, {
      stdio: ['ignore', 'pipe', 'pipe'],
      env: withPreload({ ...process.env, ...env }),
    });
    children.add(this.child);
    this.child.stdout.setEncoding('utf8').on('data', (text) => (this.stdout += text));
    this.child.stderr.setEncoding('utf8').on('data', (text) => (this.stderr += text));
    /** @type {Promise<{code: number | null, signal: string | null}>} after the last output, which "exit" does not guarantee */
    this.ended = new Promise((resolve) =>
      this.child.once('close', (code, signal) => {
        children.delete(this.child);
        resolve({ code, signal });
      }),
    );
  }

  end(signal = 'SIGKILL') {
    this.child.kill(signal);
    return this.ended;
  }
}

/**
 * Runs one command without blocking. The caller judges how it ended.
 * @param {string[]} args
 * @param {object} [env]
 * @returns {Promise<{stdout: string, stderr: string, code: number | string}>} `code` is the exit status or the signal
 */
export async function runAsync(args, env) {
  const command = new ProgramProcess(args, { env });
  const { code, signal } = await command.ended;
  return { stdout: command.stdout, stderr: command.stderr, code: code ?? signal };
}

/** Runs `sawt export` on a data folder. */
export const exportLog = (code, data) => runAsync(['export', code, '--data', data]);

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
 * Runs one command to its end, with any exit status. A sanitizer report or a crash fails the test.
 * @param {string[]} args
 * @param {import('node:child_process').SpawnSyncOptions} [options]
 */
export function runCommand(args, options = {}) {
  const env = withPreload(options.env ?? process.env),
    result = spawnSync(program, args, { timeout: timeLimit(120_000), maxBuffer: 2 ** 28, ...options, env });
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
