// What was decided is said once and the same everywhere: every verdict with its smallest case, read on the nine places where people meet it.

import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';

import { need } from '../support/packages.mjs';
import { commandOutput } from '../support/program.mjs';
import { until } from '../support/until.mjs';
import { Desk } from './room/people.mjs';
import { readCsv } from './room/recount.mjs';
import { atEnd, facilitator, inEachEngine, server, voters } from './room/suite.mjs';

const { default: readSheets } = need('read-excel-file/node');

const options = ['Yes', 'No', 'Laboratory', 'Brand', 'Export', 'Training'].map((text) => ({
  id: text.toLowerCase(),
  text,
}));
/** A choice between these is a selection. One between Yes and No is a motion. */
const places = [
  { id: 'yes', text: 'Hall' },
  { id: 'no', text: 'Garden' },
];
const choose = (...ids) => ids.map((choice) => ({ choice }));

/** Each vote, what three people say, what happens after the close, and what was decided then. */
const votes = [
  {
    id: 'two-thirds',
    method: 'plurality',
    params: { majority: '2/3' },
    ballots: choose('yes', 'yes', 'no'),
    is: 'rejected',
    says: 'No decision: 3 required, the top option received 2',
  },
  {
    id: 'motion',
    method: 'plurality',
    is_motion: true,
    params: { majority: '2/3' },
    ballots: choose('yes', 'yes', 'no'),
    is: 'rejected',
    says: '2 in favour, 1 against. It needed 3 of these votes',
  },
  {
    id: 'one-above',
    method: 'plurality',
    params: { majority: '2/3' },
    ballots: choose('yes', 'yes', 'yes'),
    is: 'adopted',
    says: 'Adopted: Hall',
  },
  {
    id: 'quorum',
    method: 'plurality',
    params: { eligible: 8, quorum: '1/2' },
    ballots: choose('yes', 'yes', 'yes'),
    is: 'no-quorum',
    says: 'Quorum not reached: 3 of 8 voted, 4 required',
  },
  {
    id: 'last-place',
    method: 'dots',
    params: { dots: 9, seats: 5 },
    ballots: [
      { points: { yes: 2, no: 2, laboratory: 2, brand: 2, export: 0, training: 1 } },
      { points: { export: 1 } },
      {},
    ],
    is: 'tied',
    says: 'Undecided: Export, Training are tied for one place',
  },
  {
    id: 'void-winner',
    method: 'plurality',
    ballots: choose('yes', 'yes', 'no'),
    after: [['void', { option: 'yes', text: 'It is against the law' }]],
    is: 'void',
    says: 'next in line: Garden',
  },
  {
    id: 'empty-round',
    method: 'plurality',
    ballots: choose('yes', 'yes', 'no'),
    after: [['round'], ['open'], ['close']],
    is: 'adopted',
    says: 'Adopted: Hall, with a lead of one vote',
  },
  {
    id: 'cloud',
    method: 'words',
    ballots: [{ words: ['Leather'] }, { words: ['leather'] }, { words: ['Craft'] }],
    is: 'opinion',
    says: 'Opinion poll: not binding',
  },
].map((vote, i) => ({ ...vote, title: `Question ${i + 1}` }));

const agenda = {
  sawt: 1,
  title: 'Sample: every verdict',
  sample: true,
  languages: ['en'],
  items: votes.map(({ id, title, method, params = {}, is_motion }) => ({
    id,
    kind: 'vote',
    title,
    method,
    params,
    ...(method === 'words' ? {} : { options: method === 'dots' ? options : is_motion ? options.slice(0, 2) : places }),
  })),
};

/** Without the marks that keep directions apart. */
const plain = (text) => text.replace(/[\u2066-\u2069]/g, '').replace(/\s+/g, ' ');
const textOf = (html) =>
  plain(
    html
      .replace(/<style.*?<\/style>/s, '')
      .replace(/<[^>]+>/g, ' ')
      .replaceAll('&amp;', '&'),
  ).replace(/ ([,.:])/g, '$1');

inEachEngine(
  'what was decided',
  (place) => {
    test('is the same on wall, phone, desk, report, workbook, table, results address, command line and check page', async (t) => {
      const running = await server(t, agenda);
      const desk = await facilitator(t, running);
      const crowd = await voters(t, running, [null, null, null]);
      for (const { id, ballots, after = [] } of votes) {
        await desk.act('open', { item: id });
        crowd.forEach((voter, i) => voter.cast(id, ballots[i]));
        await Promise.all(crowd.map((voter) => voter.settled()));
        await desk.act('close', { item: id });
        for (const [what, members = {}] of after) await desk.act(what, { item: id, ...members });
        await desk.act('reveal', { item: id });
      }

      const context = await place.context(t);
      const open = async (address) => {
        const page = await context.page();
        await page.open(address);
        return page;
      };
      const pages = {
        wall: await open(running.address('stage', { lang: 'en' })),
        phone: await open(running.address('phone', { lang: 'en' })),
      };
      const cockpit = await Desk.open(context, running);
      await cockpit.setsLanguage('en');
      pages.desk = cockpit.page;
      const says = (page, where, wanted) =>
        until(
          `${where} says: ${wanted}`,
          async () => plain(await page.eval(() => document.body.innerText)).includes(wanted),
          { tell: () => page.eval(() => document.body.innerText.slice(0, 900)) },
        );
      for (const { id, title, is, says: wanted } of votes) {
        await desk.act('show', { item: id });
        await cockpit.sees('the console follows', (now) => !!document.querySelector(`[data-item-now="${now}"]`), id);
        await cockpit.page.eval(() => document.querySelector('[data-act="details"]')?.click());
        for (const [where, page] of Object.entries(pages)) {
          await says(page, `the ${where} (${id})`, is === 'opinion' ? title : wanted);
          // A poll has no headline.
          if (is === 'opinion') assert.ok(!(await page.eval(() => document.body.innerText)).includes(wanted), where);
        }
      }

      const folder = mkdtempSync(join(tmpdir(), 'sawt-verdicts-'));
      atEnd(t, () => rmSync(folder, { recursive: true, force: true }));
      const log = join(folder, 'log.jsonl');
      writeFileSync(log, await running.log('jsonl'));
      const organiser = running.keys.organiser,
        from = `/api/workshops/${running.code}`;
      const report = textOf(await running.get(`${from}/report.html?lang=en`, organiser));
      const workbook = await fetch(`http://127.0.0.1:${running.port}${from}/log.xlsx?lang=en`, {
        headers: { authorization: `Bearer ${organiser}` },
      });
      const sheets = await readSheets(Buffer.from(await workbook.arrayBuffer()));
      const decisions = sheets.find(({ sheet }) => sheet === 'Decisions').data;
      const table = readCsv(await running.log('csv'));
      const { items } = await running.results();
      const verified = plain(
        commandOutput(['verify', log, '--key', running.ready.workshops[0].log_key], { encoding: 'utf8' }),
      );

      const checking = await context.page();
      const checkPage = join(folder, 'check.html');
      writeFileSync(checkPage, await running.get('/check'));
      await checking.open(pathToFileURL(checkPage).href);
      await checking.eval(() => {
        const list = document.querySelector('select.language');
        list.value = 'en';
        list.dispatchEvent(new Event('change', { bubbles: true }));
      });
      await checking.upload('input[type=file]', [log]);

      for (const { id, title, is, says: wanted } of votes) {
        assert.equal(
          report.includes(wanted),
          is !== 'opinion',
          `the report (${id}) says: ${wanted}\n${report.slice(0, 3000)}`,
        );
        assert.ok(
          decisions.some((row) => row.includes(title) && row.some((cell) => plain(String(cell)).includes(wanted))),
          `the workbook (${id}) says: ${wanted}`,
        );
        assert.ok(
          table.some((row) => row.includes(id) && row.some((cell) => plain(cell).includes(wanted))),
          `the table (${id}) says: ${wanted}`,
        );
        const item = items.find((one) => one.id === id);
        const standing = item.rounds.find(({ round }) => round === (item.stands ?? item.rounds.length));
        assert.equal(standing.result.decision.is, is, `the results address (${id})`);
        assert.ok(verified.includes(wanted), `sawt verify (${id}) says: ${wanted}\n${verified}`);
        await says(checking, `the check page (${id})`, is === 'opinion' ? title : wanted);
      }
    });
  },
  ['chromium'],
);
