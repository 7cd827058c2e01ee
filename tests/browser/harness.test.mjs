// The harness fails when it should. Each case runs a small test file through run_test.sh against a stand-in for the program.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';

import { top } from '../support/packages.mjs';

const ASAN = `echo '==1==ERROR: AddressSanitizer: heap-use-after-free on address 0x1' >&2`;
const UBSAN = `echo 'room.cpp:1:2: runtime error: signed integer overflow' >&2`;
const READY = `trap 'exit 0' TERM; echo 'ready {"listen":"127.0.0.1:1","workshops":[]}'`;
const SERVE = `${READY}; while :; do sleep 0.05; done`;

const START = 'const running = await server(t, null);';
const AWAIT_EXIT = `${START} await running.ended;`;

const urlOf = (path) => new URL(path, import.meta.url);

function runWith(t, script, body, env = {}, around = (code) => code) {
  const folder = mkdtempSync(join(tmpdir(), 'sawt-harness-'));
  t.after(() => rmSync(folder, { recursive: true }));
  const [program, file] = ['sawt', 'stand_in.test.mjs'].map((name) => join(folder, name));
  writeFileSync(program, `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  writeFileSync(
    file,
    `import { test } from 'node:test';
     import { commandOutput, runCommand } from '${urlOf('../support/program.mjs')}';
     import { atEnd, inEachEngine, server } from '${urlOf('room/suite.mjs')}';
     ${around(`test('the case', async (t) => { ${body} });`)}`,
  );
  return spawnSync(join(top, 'tests/run_test.sh'), ['stand_in', process.execPath, '--test-reporter=spec', file], {
    encoding: 'utf8',
    env: { PATH: process.env.PATH, SAWT_PROGRAM: program, ...env },
  });
}

test('a program without faults passes, also when it is killed and restarted', (t) => {
  const body = `${START} await running.kill(); await running.restart(); runCommand(['verify']);`;
  const { status, stdout } = runWith(t, `[ "$1" = serve ] || exit 1; ${SERVE}`, body);
  assert.equal(status, 0, stdout);
});

for (const [fault, script, body, printed] of [
  ['a UBSan report from a server that exits with 0', `${UBSAN}; ${SERVE}`, START, /signed integer overflow/],
  ['an ASan report from a killed server', `${ASAN}; ${SERVE}`, `${START} await running.kill();`, /use-after-free/],
  ['a report after an assertion has failed', `${ASAN}; ${SERVE}`, `${START} throw new Error();`, /use-after-free/],
  ['a server that crashes', `${READY}; kill -SEGV $$`, AWAIT_EXIT, /unexpectedly \(SIGSEGV\)/],
  ['a server that exits by itself', READY, AWAIT_EXIT, /unexpectedly \(0\)/],
  ['a server that something else kills', `${READY}; kill -KILL $$`, AWAIT_EXIT, /unexpectedly \(SIGKILL\)/],
  ['a crash just before the kill', `${READY}; exit 3`, `${AWAIT_EXIT} await running.kill();`, /unexpectedly \(3\)/],
  ['a report from a command that exits with 0', UBSAN, `commandOutput(['verify']);`, /signed integer overflow/],
  ['a report whose error the test catches', `${ASAN}; exit 1`, `try { commandOutput([]); } catch {}`, /use-after-free/],
  ['a command that crashes', 'kill -SEGV $$', `runCommand(['verify']);`, /crashed \(SIGSEGV\)/],
])
  test(`${fault} fails the run`, (t) => {
    const { status, stdout } = runWith(t, script, body);
    assert.equal(status, 1, stdout);
    assert.match(stdout, printed);
  });

test('a report fails its own test, and the remaining cleanup still runs', (t) => {
  const { stdout } = runWith(t, `${ASAN}; ${SERVE}`, `${START} atEnd(t, () => console.log('cleaned up'));`);
  assert.match(stdout, /✖ the case/);
  assert.match(stdout, /cleaned up/);
});

test('a skipped test fails the run only with SAWT_STRICT_SKIPS=1', (t) => {
  assert.equal(runWith(t, '', 't.skip();').status, 0);
  assert.match(runWith(t, '', 't.skip();', { SAWT_STRICT_SKIPS: '1' }).stdout, /a skip is a failure/);
});

test('a failed test leaves a screenshot and the errors of its page, and a passing one leaves nothing', (t) => {
  const folder = join(top, 'build/browser/failures/stand_in'),
    opens = `const page = await (await place.context(t)).page();
      await page.open('data:text/html,<script>console.error("logged"); throw new Error("thrown")</script>');`,
    inBrowser = (code) => `inEachEngine('a page', (place) => { ${code} });`,
    run = (body) => runWith(t, '', body, { SAWT_CHROMIUM: process.env.SAWT_CHROMIUM, SAWT_WAIT_SCALE: '6' }, inBrowser),
    { stdout } = run(`${opens} throw new Error();`);
  assert.ok(stdout.includes(folder), stdout);
  assert.deepEqual(readdirSync(folder), ['1-the-case.png', '1-the-case.txt']);
  assert.match(readFileSync(join(folder, '1-the-case.txt'), 'utf8'), /thrown\nlogged/);
  assert.equal(run(opens).status, 0);
  assert.ok(!existsSync(folder));
});

test('SAWT_WAIT_SCALE multiplies a wait, and must be a number', (t) => {
  const body = `await (await import('${urlOf('../support/until.mjs')}')).until('never', () => false, { timeoutMs: 10 });`;
  assert.match(runWith(t, '', body, { SAWT_WAIT_SCALE: '3' }).stdout, /timed out after 0\.03 s/);
  assert.match(runWith(t, '', body, { SAWT_WAIT_SCALE: 'slow' }).stdout, /must be a whole number/);
});
