// Merged, corrected, hidden and annulled content is the same in every output, and votes stay with the project they were cast for.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { projectsOf } from '../../web/shared/projects.js';
import { stacksOf } from '../../web/shared/stacks.js';
import { sheetsOf } from '../browser/room/taken_home.mjs';
import { Facilitator, Voter } from '../support/client.mjs';
import { until } from '../support/until.mjs';
import { setPlan } from './plan_fields.mjs';
import { StrategyDay, written } from './strategy_day.mjs';
import { paragraphsOf, unzipped } from './word_file.mjs';

const withoutMarkup = (xml) => xml.replace(/<style[^]*?<\/style>|<[^>]*>|[\u200e\u200f\u2066-\u2069]/g, '');
const wordFile = async (day, lang = 'en') =>
  paragraphsOf(
    unzipped(await day.file(`strategy.docx?lang=${lang}`))
      .get('word/document.xml')
      .toString(),
  );
const sheetText = async (day, name) => withoutMarkup((await sheetsOf(day.running)).get(name).flat().join('\n'));
const publicText = async ({ running }, path) => (await fetch(`http://127.0.0.1:${running.port}${path}`)).text();
const edit = (day, option, set, base = 0) => day.desk.act('project', { item: 'tables', option, base, set });

async function welcomeOf(day, role) {
  const page = await Facilitator.open(day.running, role);
  page.close();
  return page.welcome;
}

const resultIn = ({ tallies }, item) => tallies.findLast((tally) => tally.item === item).result;
const planOf = async (day) => (await welcomeOf(day, 'stage')).plan;
const projectsIn = (plan) => plan.objectives.flatMap(({ projects }) => projects);

async function phoneResult(day, item) {
  await day.desk.act('show', { item });
  const voter = new Voter(day.running, null);
  await voter.start();
  voter.stop();
  await day.desk.act('show', { view: 'plan' });
  return resultIn(voter.connection.messages[0], item);
}

/** Each output as text, without the parts that keep the original words on purpose. */
const outputs = {
  projector: async (day) => JSON.stringify(resultIn(await welcomeOf(day, 'stage'), 'tables').sheets),
  'plan on the projector': async (day) => JSON.stringify(await planOf(day)),
  phone: async (day) => JSON.stringify((await phoneResult(day, 'tables')).sheets),
  'console and carry-over': async (day) => JSON.stringify(resultIn(await welcomeOf(day, 'facilitator'), 'tables')),
  'results with a key': async (day) => JSON.stringify(await day.running.results()),
  'results without a key': (day) => publicText(day, `/api/workshops/${day.running.code}/results`),
  'public plan': async (day) => withoutMarkup(await publicText(day, `/plan/${day.running.code}?lang=en`)),
  report: async (day) => withoutMarkup((await day.file('report.html?lang=en')).toString()),
  'Word file': async (day) =>
    (await wordFile(day)).flatMap(({ text, under }) => (under.startsWith('Annex: original') ? [] : text)).join('\n'),
  workbook: (day) => sheetText(day, 'Plan'),
};

const changes = [
  {
    name: 'a correction',
    run: (day) => edit(day, '1-2', { step: 'A second try' }),
    gone: 'A draft',
    shows: 'A second try',
  },
  { name: 'an added answer', run: (day) => edit(day, '3-1', { what: 'Night classes' }), shows: 'Night classes' },
  { name: 'a hidden answer', run: (day) => edit(day, '4-1', { hidden: ['step'] }), gone: 'Mesurer' },
  {
    name: 'a hidden project',
    run: (day) => day.desk.act('void', { item: 'tables', option: '5-1', text: 'a joke' }),
    gone: written[5][0].what,
  },
  {
    name: 'an annulled table',
    run: (day) => day.desk.act('void', { item: 'tables', option: '4', text: 'a joke' }),
    gone: written[4][0].lead,
  },
];

test('every output shows the same corrected, hidden and annulled content, and check codes stay', async (t) => {
  const day = await StrategyDay.open(t);
  await day.whole();
  const codes = async () =>
    (await day.running.results()).items.flatMap(({ rounds }) => rounds.map(({ check }) => check));
  const before = await codes();
  for (const [where, read] of Object.entries(outputs)) {
    const text = await read(day);
    for (const { gone } of changes) if (gone) assert.ok(text.includes(gone), `${where} lacks "${gone}" at first`);
  }
  for (const { run } of changes) await run(day);
  await day.running.kill();
  await day.running.restart();
  day.desk = await Facilitator.open(day.running);
  for (const [where, read] of Object.entries(outputs)) {
    const text = await read(day);
    for (const { name, gone, shows } of changes) {
      if (gone) assert.ok(!text.includes(gone), `${where} ignores ${name}`);
      if (shows) assert.ok(text.includes(shows), `${where} ignores ${name}`);
    }
  }
  assert.deepEqual(await codes(), before);
  await setPlan(day.desk, { 'strategy:chapter/originals': 'on' });
  const annex = (await wordFile(day))
    .filter(({ under }) => under.startsWith('Annex: original'))
    .map(({ text }) => text);
  assert.ok(annex.includes('A draft') && !annex.includes('Mesurer'), annex.join('|'));
  assert.doesNotMatch((await day.file('log.csv')).toString(), /Mesurer|\u202e/);
  assert.match((await day.file('log.jsonl')).toString(), /Mesurer/);
});

test('merged ideas lead in every output, as they were written, however long they are once normalised', async (t) => {
  const day = await StrategyDay.open(t),
    same = ['Raise pay by 3%', 'Better wages (gross)', 'ﷺ'.repeat(120)];
  await day.holds(
    'ideas',
    ['Training', 'Training', ...same].map((text) => ({ words: [text] })),
  );
  const { spellings } = resultIn(await welcomeOf(day, 'stage'), 'ideas'),
    terms = same.map((text) => Object.keys(spellings).find((term) => spellings[term] === text));
  await day.desk.act('sort', { item: 'ideas', options: terms, what: { topic: 'alike', new: true } });
  await until('the tally follows the receipt', async () => resultIn(await welcomeOf(day, 'stage'), 'ideas').topics);
  const results = [
    resultIn(await welcomeOf(day, 'stage'), 'ideas'),
    resultIn(await welcomeOf(day, 'organiser'), 'ideas'),
    await phoneResult(day, 'ideas'),
  ];
  for (const result of results)
    assert.deepEqual(
      stacksOf(result).map(({ text, count }) => `${text} ${count}`),
      ['Raise pay by 3% 3', 'Training 2'],
    );
  const summaries = [await outputs.report(day), await outputs['Word file'](day), await sheetText(day, 'Decisions')];
  for (const text of summaries) assert.equal(/Training|Raise pay by 3%?/.exec(text)[0], 'Raise pay by 3%');
  const options = [{ id: 'a', text: 'Pay', from: [{ item: 'ideas', options: terms }] }];
  await day.add({ id: 'next', kind: 'vote', title: 'Next', method: 'approval', options });
  await day.desk.act('cover', { item: 'ideas', word: terms[2], text: 'off topic' });
  assert.equal(stacksOf(resultIn(await welcomeOf(day, 'stage'), 'ideas'))[0].count, 2);
});

test('a bad or stale edit is refused with its cause, and a translation keeps the original', async (t) => {
  const day = await StrategyDay.open(t);
  await day.whole();
  for (const [option, set, cause] of [
    ['9-1', { what: 'x' }, /table and a project number/],
    ['1-4', { what: 'x' }, /table and a project number/],
    ['1-1', {}, /at least one answer/],
    ['1-1', { colour: 'red' }, /unknown member/],
    ['1-1', { what: 'x'.repeat(721) }, /at most 720 bytes/],
    ['1-1', { what: { es: 'x' } }, /language/],
    ['1-1', { by: '2027-13' }, /month or a day/],
    ['1-1', { cost: 'z' }, /cost range/],
    ['1-1', { hidden: ['colour'] }, /list of questions/],
  ])
    await assert.rejects(edit(day, option, set), cause);
  await edit(day, '1-1', { what: { fr: 'Acheter un appareil' } });
  await edit(day, '4-1', { what: { fr: 'Traiter l’eau' }, by: '' });
  assert.ok(
    (await wordFile(day, 'fr')).some(({ text, style }) => style === 'ListBullet' && text.includes('Traiter l’eau')),
  );
  await assert.rejects(edit(day, '1-1', { lead: 'x' }), /overtaken/);
  const welcome = await welcomeOf(day, 'facilitator'),
    item = welcome.workshop.items.find(({ id }) => id === 'tables');
  for (const [lang, title] of [
    ['fr', 'Acheter un appareil'],
    ['ar', written[1][0].what],
  ]) {
    assert.equal(projectsOf(item, resultIn(welcome, 'tables'), lang)[0].sheet.what, title);
    const word = await wordFile(day, lang);
    assert.equal(word[word.findIndex(({ text }) => text === '1.1') + 1].text, title);
  }
});

test('votes stay with the project they were cast for, in the wording of the ballot', async (t) => {
  const day = await StrategyDay.open(t);
  await day.whole();
  const chosen = async () =>
    projectsIn(await planOf(day))
      .filter((one) => one.chosen && one.table === '1')
      .map(({ what, lead, votes }) => [what, lead, votes]);
  const rewrites = async (first, round, after) => {
    await day.desk.act('open', { item: 'tables' });
    const id = day.hall[0].cast('tables', { table: '1', after, sheets: [first] }, { round });
    await day.hall[0].settled();
    await day.desk.act('close', { item: 'tables' });
    await day.desk.act('show', { view: 'plan' });
    return day.hall[0].receipts.get(id).entry;
  };
  const [{ what, lead }] = written[1];
  let after = [...day.hall[0].receipts.values()].find(({ item }) => item === 'tables').entry;
  after = await rewrites({ what: `${what} جديد`, lead: 'A new lead' }, 1, after);
  assert.deepEqual(await chosen(), [[what, 'A new lead', 4]], 'a polished title is the same project');
  await rewrites({ what: 'A party', lead: 'Anyone' }, 1, after);
  assert.deepEqual(await chosen(), [[what, lead, 4]], 'another project in its place');
  assert.equal(projectsIn(await planOf(day)).find((one) => one.what === 'A party').votes, undefined);
  await day.desk.act('round', { item: 'tables' });
  await rewrites({ what: 'A trip' }, 2, 0);
  assert.deepEqual(await chosen(), [[what, lead, 4]], 'a new round');
});

test('in the Word file no run mixes directions, and a project’s sheet stays on one page', async (t) => {
  const day = await StrategyDay.open(t);
  await day.whole();
  await edit(day, '1-1', { what: 'مختبر ISO 17025 (testing) مشترك' });
  for (const lang of ['ar', 'fr']) {
    const xml = unzipped(await day.file(`strategy.docx?lang=${lang}`))
      .get('word/document.xml')
      .toString();
    for (const [run] of xml.matchAll(/<w:r>.*?<\/w:r>/g))
      assert.doesNotMatch(
        run.replace(/<[^>]*>|&#?\w+;/g, ''),
        run.includes('<w:rtl/>') ? /[A-Za-z]/ : /[\u0621-\u064a]/,
      );
    const sheet = xml
        .match(/<w:tbl>.*?<\/w:tbl>/g)
        .find((table) => />1\.1</.test(table) && !table.includes('<w:tblHeader/>')),
      rows = sheet.split('<w:tr>').slice(1);
    assert.ok(rows[0].includes('ISO 17025'));
    assert.ok(rows.every((row) => row.includes('<w:cantSplit/>')));
    assert.deepEqual(
      rows.map((row) => row.includes('<w:keepNext/>')),
      [true, true, true, true, false],
    );
  }
});

test('a download takes its language from anywhere in the query', async (t) => {
  const day = await StrategyDay.open(t);
  for (const lang of ['ar', 'fr'])
    assert.match(
      (await day.file(`report.html?unused=1&lang=${lang}&last`)).toString(),
      new RegExp(`<html[^>]* lang="${lang}"`),
    );
});

test('the total says what it covers, and an annulled priority is struck through with its reason', async (t) => {
  const day = await StrategyDay.open(t);
  await day.whole();
  await edit(day, '1-1', { cost: '' });
  assert.ok(
    (await outputs['public plan'](day)).includes(
      `selected projects: 50,000 to 250,000 EUR. Not included, because the cost is unknown: ${written[1][0].what}.`,
    ),
  );
  await day.desk.act('void', { item: 'priorities', option: 'water', text: 'not our job' });
  const { join } = await welcomeOf(day, 'stage'),
    page = await publicText(day, `${new URL(join.plan.url).pathname}?lang=en`);
  assert.notEqual(join.plan.qr.path, join.qr.path);
  assert.match(page, /<s><bdi>Water treatment<\/bdi><\/s><small>Annulled: <bdi>not our job/);
  assert.doesNotMatch(page, /not adopted/);
});
