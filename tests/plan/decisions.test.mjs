// Each kind of verdict, in its smallest case, has the same words on the projector, in the documents and in `sawt verify`.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { verdictOf } from '../../web/stage/heading.js';
import { sceneOf } from '../../web/stage/scene.js';
import { readCsv } from '../browser/room/recount.mjs';
import { named, readSheets } from '../browser/room/taken_home.mjs';
import { agendaOf } from '../support/agenda.mjs';
import { Page } from '../support/page.mjs';
import { commandOutput } from '../support/program.mjs';
import { textOf } from './documents.mjs';
import { i18n } from './rounds/session.mjs';
import { StrategyDay } from './strategy_day.mjs';
import { unzipped } from './word_file.mjs';

const optionsOf = (texts) => texts.map((text) => ({ id: text[0].toLowerCase(), text }));
const choices = (ids) => [...ids].map((choice) => ({ choice }));

/**
 * Votes of six people. `then` are the commands after the close, and `says` is the verdict of the official round. Where their words
 * differ, the projector has `projected`, and the CSV file and `sawt verify` have `brief`.
 */
const VOTES = [
  {
    id: 'exactly',
    params: { majority: '2/3' },
    ballots: choices('aaaabb'),
    is: 'rejected',
    says: 'No decision: 5 required, the top option received 4 of 6',
  },
  {
    id: 'motion',
    options: optionsOf(['Yes', 'No']),
    params: { majority: '2/3' },
    ballots: choices('yyyynn'),
    is: 'rejected',
    says: 'Rejected. 4 in favour, 2 against. It needed 5 of these votes',
  },
  { id: 'above', params: { majority: '2/3' }, ballots: choices('aaaaab'), is: 'adopted', says: 'Adopted: A' },
  {
    id: 'quorum',
    params: { eligible: 13, quorum: '1/2' },
    ballots: choices('aaaaab'),
    is: 'no-quorum',
    says: 'Quorum not reached: 6 of 13 voted, 7 required',
  },
  {
    id: 'places',
    method: 'approval',
    params: { seats: 5 },
    ballots: [...Array(5).fill('abcd'), 'ef'].map((ids) => ({ approve: [...ids] })),
    is: 'tied',
    says: 'Adopted: A, B, C, D. Undecided: E, F are tied for one place',
    projected: '4 options adopted. Undecided: E, F are tied for one place',
  },
  {
    id: 'withdrawn',
    ballots: choices('aaabbc'),
    then: [['void', { option: 'a', text: { en: 'Withdrawn' } }]],
    is: 'void',
    says: 'Result annulled. The place is vacant; next in line: B',
  },
  {
    id: 'again',
    ballots: choices('aaaabb'),
    then: [['round'], ['open'], ['close'], ['reveal']],
    is: 'adopted',
    says: 'Adopted: A, with a lead of 2 votes',
  },
  {
    id: 'cloud',
    method: 'words',
    ballots: ['leather', 'Leather', 'leather', 'shoe', 'shoe', 'craft'].map((word) => ({ words: [word] })),
    is: 'opinion',
    says: 'leather, shoe, craft (Opinion poll: not binding)',
    projected: '',
    brief: 'Opinion poll: not binding',
  },
];

async function holdVotes(t) {
  const items = VOTES.map(({ id, method = 'plurality', params = {}, options = optionsOf([...'ABCDEF']) }) => ({
    ...{ id, kind: 'vote', title: id, method, params },
    ...(method !== 'words' && { options }),
  }));
  const day = await StrategyDay.open(t, agendaOf(items), Array(6).fill(null));
  for (const { id, ballots, then = [] } of VOTES) {
    await day.holds(id, ballots);
    for (const [command, fields] of then) await day.desk.act(command, { item: id, ...fields });
  }
  return day;
}

test('every output gives the same verdict', async (t) => {
  const day = await holdVotes(t),
    { running } = day;

  await t.test('the projector, where a poll has none', async () => {
    const projector = await Page.open(running, { role: 'stage', key: running.keys.stage });
    t.after(() => projector.close());
    for (const { id, says, projected = says } of VOTES) {
      await day.desk.act('show', { item: id });
      const text = textOf(verdictOf(i18n, sceneOf(await projector.reloadWhenCounted()))?.text ?? '');
      assert.equal(text, projected);
    }
  });

  await t.test('the workbook, and the first page of the report, which lists no polls', async () => {
    const { data } = (await readSheets(await day.file('log.xlsx?lang=en'))).find(({ sheet }) => sheet === 'Decisions'),
      [front] = String(await day.file('report.html?lang=en')).split('</header>');
    assert.deepEqual(data[0].slice(0, 7), ['#', 'Question', 'Result', 'Ballots', 'Eligible', 'Turnout', 'Check code']);
    for (const { id, is, says } of VOTES) {
      const [row, ...more] = named(data).filter(({ Question, Official }) => Question === id && Official);
      assert.deepEqual([row.Result.split('\n')[0], row.Ballots, more], [says, 6, []]);
      assert.ok(row.Closed instanceof Date, id);

      const lines = [...front.matchAll(new RegExp(`<tr data-vote="${id}">.*?</tr>`, 'g'))].map(textOf),
        parts = { opinion: [], tied: says.split('. ') }[is] ?? [says];
      assert.equal(lines.length, parts.length, id);
      for (const [at, line] of lines.entries())
        assert.ok(line.includes(parts[at]) && line.includes(row['Check code']), line);
    }
  });

  await t.test('the results route, the CSV file, the archive’s READ-ME and sawt verify', async () => {
    const { items } = await running.results(),
      rows = named(readCsv(await running.log('csv'))),
      read_me = String(unzipped(await day.file('hand-over.zip')).get(`sawt-${running.code}/READ-ME.txt`)),
      verified = commandOutput(['verify', '-', '--key', running.ready.workshops[0].log_key], {
        input: await running.log('jsonl'),
        encoding: 'utf8',
      });
    for (const { id, is, says, brief = says } of VOTES) {
      const { rounds, stands = rounds.length } = items.find((item) => item.id === id),
        own = rows.filter(({ item }) => item === id);
      assert.equal(rounds[stands - 1].result.decision.is, is, id);
      assert.equal(own.filter(({ state }) => state === 'counted').length, 6, id);
      assert.ok(
        own.flatMap(Object.values).some((cell) => textOf(cell).includes(brief)),
        `${brief} in the CSV file`,
      );
      assert.ok(read_me.includes(`- ${id}\n  ${says}\n`), `${says} in ${read_me}`);
      assert.ok(textOf(verified).includes(brief), `${brief} in ${verified}`);
    }
  });
});
