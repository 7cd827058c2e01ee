// Choosing a version or report of the recorded meeting approved_plan, over HTTP and on the command line.

import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { changesOf, readRegister, record } from '../plan/register.mjs';
import { call, request } from '../support/http.mjs';
import { runCommand, scratchFolder } from '../support/program.mjs';
import { htmlText } from './html_text.mjs';
import { slidesText, wordText } from './office_text.mjs';
import { serve, ZONE } from './outputs.mjs';
import { archiveOf } from './recordings.mjs';

const scratch = scratchFolder(),
  READERS = { docx: wordText, html: htmlText, pptx: slidesText };

async function open(t) {
  const folder = mkdtempSync(join(scratch.path, 'plan-')),
    workshop = await serve(t, { archive: archiveOf('approved_plan') }, folder),
    bytes = async (route) => Buffer.from(await (await call(workshop, route)).arrayBuffer()),
    output = join(folder, 'exported');
  return {
    workshop,
    bytes,
    output,
    text: async (route) => READERS[/\.(\w+)/.exec(route)[1]](await bytes(route)).replace(/\p{Cf}/gu, ''),
    page: async (query = '') => htmlText(await (await request(workshop, `/plan/${workshop.code}?${query}`)).text()),
    exported: (options) =>
      runCommand(['export', workshop.code, '--data', join(folder, 'data'), '-o', output, ...options.split(' ')], {
        env: { ...process.env, TZ: ZONE },
      }),
  };
}

test('every format of a version names it, and has nothing that came later', async (t) => {
  const { workshop, text, page } = await open(t),
    [{ entry, check }] = (await readRegister(workshop)).versions,
    files = ['strategy.docx', 'strategy.html', 'plan.docx', 'report.html', 'slides.pptx'],
    texts = [await page('as=adopted'), await text('strategy.docx?as=adopted')];
  for (const file of files) texts.push(await text(`${file}?version=1`));
  for (const shown of texts) {
    assert.match(shown, /Version 1 · Approved by Sample cluster board on 4 March 2024/);
    assert.ok(shown.includes(`Log entry ${entry} · Check code: ${check}`));
    assert.match(shown, /550,000/);
    assert.match(shown, /In the workshop: 400,000/);
    assert.doesNotMatch(shown, /580,000|Online catalogue|In progress|Not measured|4 people|Participants:? 4/);
  }
  for (const file of files)
    assert.match(await text(file), /Version 2 with later changes[^]*772,000 EUR \(Approved: 757,000/);
});

test('the command line, on another day, writes the same bytes as the server', async (t) => {
  const { workshop, bytes, exported, output } = await open(t);
  for (const [route, options, name] of [
    ['strategy.docx?version=2&lang=ar', 'strategy --version 2 --lang ar', 'strategy-version-2-ar'],
    ['progress.docx?report=3', 'progress --report 3', 'progress-report-3-en'],
    [
      'progress.docx?date=2025-06-30&from=2025-04-01',
      'progress --date 2025-06-30 --from 2025-04-01',
      'progress-draft-2025-06-30-en',
    ],
  ]) {
    assert.equal(exported(`--format ${options}`).status, 0);
    assert.ok(readFileSync(output).equals(await bytes(route)), route);
    const { headers } = await call(workshop, route);
    assert.equal(headers.get('content-disposition'), `attachment; filename="sawt-${workshop.code}-${name}.docx"`);
  }
});

test('a draft and a withdrawn document say so', async (t) => {
  const { workshop, text } = await open(t);
  assert.match(
    await text('progress.docx?date=2025-06-30&from=2025-04-01'),
    /1 April 2025 to 30 June 2025[^]*has not been issued/,
  );
  assert.match(await text('progress.docx?report=2'), /Withdrawn on 15 January 2026: It had no narrative/);
  await record(workshop, { withdraw: { version: 2 }, reason: 'No quorum' });
  assert.match(await text('strategy.docx?version=2'), /Withdrawn on 1 September 2027: No quorum/);
  assert.match(await text('strategy.docx'), /Version 1 with later changes/);
});

test('a due target in words needs attention until somebody says whether it was reached', async (t) => {
  const { workshop, text } = await open(t),
    set = (key, values) =>
      record(workshop, { changes: changesOf({ subject: 'strategy', indicator: 'w', ...key }, values) });
  await set({}, { name: 'Waste', kind: 'level' });
  await set({ key: '0' }, { target_words: 'Reduced', target_date: '2026' });
  await set({ key: '2026-12' }, { reading: '7' });
  assert.match(await text('progress.docx'), /Goal: Waste\nTarget: Reduced by 2026 \(unknown\)/);
  await set({ key: '2026-12' }, { reached: 'on' });
  assert.doesNotMatch(await text('progress.docx'), /Goal: Waste/);
});

test('public outputs never have spending, and lose the organisers’ texts when the plan is unpublished', async (t) => {
  const { workshop, text, page } = await open(t),
    outputs = async () => [await page(), await text('report.html'), await text('report.html?version=2')];
  for (const shown of await outputs()) {
    assert.match(shown, /lowest tender/);
    assert.doesNotMatch(shown, /340,000|33,000|394,000|Over budget/);
  }
  await record(workshop, { changes: changesOf({ subject: 'strategy' }, { published: 'off' }) });
  for (const shown of [...(await outputs()), await page('as=adopted')])
    assert.doesNotMatch(shown, /lowest tender|Factories that export|Sample grant|targets met/i);
});

test('an unknown number or a contradictory choice is refused with its reason', async (t) => {
  const { workshop, exported } = await open(t);
  for (const [format, query, status, reason] of [
    ['strategy', 'version=3', 404, /no approved version 3/],
    ['progress', 'report=4', 404, /no issued report 4/],
    ['strategy', 'version=0', 400, /version/],
    ['strategy', 'version=4294967297', 400, /version/],
    ['strategy', 'version=1&as=adopted', 400, /either/],
    ['minutes', 'version=1', 400, /only for the strategy/],
    ['strategy', 'report=1', 400, /only for the progress report/],
    ['progress', 'report=1&date=2025-01-01', 400, /its own period/],
    ['progress', 'date=2025-02-30', 400, /date must be/],
    ['progress', 'date=2025-01-01&from=2025-01-02', 400, /not after/],
  ]) {
    const response = await call(workshop, `${format}.docx?${query}`),
      command = exported(`--format ${format} --${query.replace('&', ' --')}`);
    assert.deepEqual([response.status, command.status], [status, 2], query);
    assert.match(await response.text(), reason);
    assert.match(String(command.stderr), reason);
  }
});

test('sawt verify lists the totals, and says how far a document’s check code proves them', async (t) => {
  const { workshop, bytes } = await open(t),
    input = await bytes('log.jsonl'),
    { check } = (await readRegister(workshop)).reports[0],
    verify = (...options) => runCommand(['verify', '-', '--code', check, ...options], { input }).stdout,
    { plan_versions, plan_reports } = JSON.parse(verify('--json'));
  assert.deepEqual(
    plan_versions.map(({ totals, proven }) => [totals.cost.upto, proven]),
    [
      ['550000', true],
      ['757000', false],
    ],
  );
  assert.deepEqual(
    plan_reports.map(({ totals, withdrawn_entry }) => [totals.spent, withdrawn_entry !== null]),
    [
      ['94000', false],
      ['394000', true],
      ['394000', false],
    ],
  );
  assert.match(String(verify()), /Not covered: \d+ later updates[^]*Version 2.*\n.*\n.*\n +Not verified/);
});
