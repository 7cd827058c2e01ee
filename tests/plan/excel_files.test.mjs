// What the workbook and the vote log share: the numbers of their votes, their bytes, and their temporary files.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';

import { htmlText } from '../documents/html_text.mjs';
import { wordText } from '../documents/office_text.mjs';
import { poll } from '../support/agenda.mjs';
import { call } from '../support/http.mjs';
import { need } from '../support/packages.mjs';
import { hasSanitizerReport, program, runCommand, scratchFolder } from '../support/program.mjs';
import { openWorkshop } from './vote_log.mjs';

const { default: readSheets } = need('read-excel-file/node');

const vote = (id) => poll(id, { title: `Question ${id}` });

/** A slide, a vote that is replaced, its replacement, and two more votes. */
async function heldDay(t, voters = 3) {
  const items = [{ id: 'welcome', kind: 'slide', title: 'Welcome' }, ...['old', 'second', 'third'].map(vote)],
    day = await openWorkshop(t, items, Array(voters).fill({})),
    ballots = Array(voters).fill({ choice: 'a' });
  await day.vote('old', ballots);
  await day.act('void', { item: 'old', then: 'replace', text: 'A typing error', what: vote('new') });
  for (const item of ['new', 'second', 'third']) {
    await day.vote(item, ballots);
    await day.act('close', { item });
  }
  return day;
}

const exportOf = ({ server }, format) => [
  'export',
  server.code,
  '--data',
  join(server.folder, 'data'),
  '--format',
  format,
];

test('a vote has the same number in every file, also after a replacement', async (t) => {
  const day = await heldDay(t),
    workbook = new Map((await readSheets(await day.file('log.xlsx'))).map(({ sheet, data }) => [sheet, data])),
    rowsOf = (name) => workbook.get(name).map((cells) => `| ${cells.join(' | ')}`);
  const texts = {
    minutes: wordText(await day.file('minutes.docx')),
    report: htmlText(await day.file('report.html')),
    'vote log': (await day.sheets()).map(({ sheet }) => sheet).join('\n'),
    ...Object.fromEntries(
      ['Decisions', 'Results', 'Turnout by group', 'Agenda'].map((name) => [name, rowsOf(name).join('\n')]),
    ),
  };
  for (const [name, text] of Object.entries(texts)) {
    const lines = text.replace(/\p{Cf}/gu, '').matchAll(/^[|# ]*(\d+)\b.*?Question (new|second|third)/gm),
      numbers = new Set([...lines].map(([, number, id]) => `${number} ${id}`));
    assert.deepEqual([...numbers].sort(), ['1 new', '2 second', '3 third'], name);
    if (name !== 'minutes' && name !== 'report') assert.match(text, /^[| ]*1\(1\).*Question old/m, name);
  }
});

test('the format plan is refused with the names of its replacements', async (t) => {
  const day = await openWorkshop(t, [vote('one')], []),
    response = await call(day.server, 'plan.docx');
  assert.equal(response.status, 410);
  assert.match((await response.json()).error.text, /strategy\.docx or minutes\.docx/);
  const by_name = [...exportOf(day, '').slice(0, -2), '-o', join(day.server.folder, 'day.docx')];
  for (const args of [exportOf(day, 'plan'), by_name]) {
    const { status, stderr } = runCommand(args, { encoding: 'utf8' });
    assert.equal(status, 2);
    assert.match(stderr, /strategy or (--format )?minutes/);
  }
});

test('two exports have equal bytes', async (t) => {
  const day = await heldDay(t),
    files = () => Promise.all(['log.xlsx', 'votes.xlsx', 'hand-over.zip'].map(day.file)),
    first = await files();
  await sleep(2100); // ZIP files keep times in steps of two seconds
  assert.ok(first.every((bytes) => String(bytes.subarray(0, 2)) === 'PK'));
  assert.deepEqual(await files(), first);
});

test('without room for its temporary files, an export is whole or fails with the cause, and leaves none', async (t) => {
  const day = await heldDay(t, 60),
    env = { ...process.env, TMPDIR: scratchFolder().path };
  for (const format of ['xlsx', 'votes', 'hand-over']) {
    const whole = runCommand(exportOf(day, format), { env }).stdout,
      statuses = new Set();
    for (let limit = 4096; !statuses.has(0); limit = Math.ceil(limit * 1.5)) {
      assert.ok(limit < 2 ** 26, format);
      // A full disk sends no signal, unlike this limit.
      const args = ['--ignore-signal=XFSZ', 'prlimit', `--fsize=${limit}`, program, ...exportOf(day, format)],
        { status, stdout, stderr } = spawnSync('env', args, { env, maxBuffer: 2 ** 26 }),
        what = `${format} within ${limit} bytes: ${stderr}`;
      statuses.add(status);
      assert.ok(!hasSanitizerReport(String(stderr)), what);
      assert.ok(stdout.equals(status === 0 ? whole : Buffer.alloc(0)), what);
      if (status !== 0) assert.match(String(stderr), /cannot be created: File too large/, what);
      assert.deepEqual(readdirSync(env.TMPDIR), [], what);
    }
    assert.deepEqual([...statuses], [1, 0], format);
  }
});
