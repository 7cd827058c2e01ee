// The builds that a comparison runs: the reference, and this build with a planted slowdown.

import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, renameSync, rmSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

/** @typedef {{program: string, name?: string, env?: Record<string, string>}} Build */

const top = fileURLToPath(new URL('../../..', import.meta.url));

/** Gives an empty string if git fails. @param {...string} args */
function git(...args) {
  try {
    return execFileSync('git', args, { cwd: top, encoding: 'utf8', stdio: 'pipe' }).trim();
  } catch {
    return '';
  }
}

/** Builds a commit with its own ./dev, and keeps only the program. @param {string} commit @param {string} program */
function buildCommit(commit, program) {
  const source = `${program}.source`,
    archive = join(source, 'source.tar');
  mkdirSync(source, { recursive: true });
  execFileSync('git', ['archive', '--output', archive, commit], { cwd: top });
  execFileSync('tar', ['-xf', archive, '-C', source]);
  execFileSync(join(source, 'dev'), ['build', 'release', 'sawt'], {
    stdio: 'inherit',
    env: { ...process.env, SAWT_LIBRARY: 'no' }, // without it, commits up to 0.9.0 install Emscripten
  });
  renameSync(join(source, 'build/release/sawt'), program);
  rmSync(source, { recursive: true });
}

/** @param {string} [name] a program or a commit; by default the latest release @returns {Build} */
export function referenceBuild(name) {
  if (name && statSync(name, { throwIfNoEntry: false })?.isFile()) return { program: resolve(name), name };
  const commit = name
    ? git('rev-parse', '--verify', '--end-of-options', `${name}^{commit}`)
    : git('log', '--format=%H %s', '--grep=^Release').match(/^(\w+) Release [\d.]+$/m)?.[1];
  if (!commit)
    throw new Error(name ? `${name} is neither a program nor a commit` : 'the history has no release; use --reference');
  const program = join(top, 'build/reference', commit);
  if (!existsSync(program)) buildCommit(commit, program);
  return { program, name: git('log', '-1', '--format=%h (%s)', commit) };
}

/** The program, made to take a third more processor time. @param {string} program @returns {Build} */
export function slowedBuild(program) {
  const library = join(top, 'build/slowdown.so');
  execFileSync('cc', ['-O2', '-shared', '-fPIC', '-o', library, join(top, 'tests/load/compare/slowdown.c')]);
  return { program, env: { LD_PRELOAD: library } };
}
