// The wrapper around every test fails on what the test itself would let pass.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';

const wrapper = fileURLToPath(new URL('../run_test.sh', import.meta.url));
const run = (command, env = {}) =>
  spawnSync(wrapper, ['sample', ...command], { env: { PATH: process.env.PATH, ...env }, encoding: 'utf8' });
const shell = (script, env) => run(['sh', '-c', script], env);
const strict = { SAWT_STRICT_SKIPS: '1' };

test('a test keeps its exit status, and a failure prints the seed', () => {
  assert.equal(shell('true', strict).status, 0);
  const { status, stdout } = shell('exit 3', { SAWT_SEED: '42' });
  assert.equal(status, 3);
  assert.match(stdout, /SAWT_SEED=42/);
});

test('placeholders become the seed and the short or full amount', () => {
  const command = ['echo', '{20/100}', '{seed}'];
  assert.equal(run(command).stdout, '20 1\n');
  assert.equal(run(command, { SAWT_SEED: '7' }).stdout, '20 7\n');
  assert.equal(run(command, { SAWT_SEED: '7', SAWT_FULL: '1' }).stdout, '100 7\n');
});

test('a sanitizer report fails a test that exits with 0', () => {
  for (const report of ['a.cpp:1:1: runtime error: overflow', '==1==ERROR: AddressSanitizer: heap-use-after-free']) {
    const { status, stdout } = shell(`echo '${report}' > "\${ASAN_OPTIONS##*log_path=}.1"`);
    assert.equal(status, 1);
    assert.ok(stdout.includes(report));
  }
});

test('a failed hook fails a test that exits with 0', () => {
  assert.equal(run(['echo', '  ✖ a suite (3ms)']).status, 1);
});

test('an unexpected skip fails only in a strict run', () => {
  const skipping = [process.execPath, '-e', "require('node:test')('sample', { skip: true }, () => {})"];
  for (const [command, status] of [
    [['sh', '-c', 'exit 77'], 77],
    [['echo', '  skipped: no program'], 0],
    [skipping, 0],
    [['echo', 'ℹ pass 0'], 0],
  ]) {
    assert.equal(run(command).status, status);
    assert.equal(run(command, strict).status, 1);
  }
});

test('a test without its optional data is skipped even in a strict run', () => {
  const env = { ...strict, SAWT_TEST_NEEDS: 'DATA' };
  assert.equal(shell('exit 3', env).status, 77);
  assert.equal(shell('exit 3', { ...env, DATA: '/data' }).status, 3);
});

test('a test whose tool is missing names it in a skip, which a strict run rejects', () => {
  const env = { SAWT_TEST_TOOLS: 'sh no-such-tool postgresql', SAWT_POSTGRES: '/nonexistent' },
    { status, stdout } = shell('exit 3', env);
  assert.deepEqual([status, stdout], [77, 'skipped: needs no-such-tool postgresql\n']);
  assert.equal(shell('true', { ...env, ...strict }).status, 1);
  assert.equal(shell('exit 3', { SAWT_TEST_TOOLS: 'sh' }).status, 3);
});
