// Who may know of a ballot. First someone who has every download, and tries to find out which ballots on different votes are of one voter; then what is
// kept back while a secret vote goes on; then the pages.

import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';

import { Calendar } from '../support/calendar.mjs';
import { need } from '../support/packages.mjs';
import { commandOutput } from '../support/program.mjs';
import { random } from '../support/random.mjs';
import { until } from '../support/until.mjs';
import { Desk, Phone, Records, Stage } from './room/people.mjs';
import { readCsv } from './room/recount.mjs';
import { few } from './room/sampling.mjs';
import { facilitator, inEachEngine, server, voters } from './room/suite.mjs';
import { named } from './room/taken_home.mjs';

const { default: readSheets } = need('read-excel-file/node');
const { unzipSync } = need('fflate');

async function archiveOf(running) {
  const answer = await fetch(`http://127.0.0.1:${running.port}/api/workshops/${running.code}/hand-over.zip`, {
    headers: { authorization: `Bearer ${running.keys.organiser}` },
  });
  return { body: unzipSync(Buffer.from(await answer.arrayBuffer())) };
}

const inside = (files, running, name) => Buffer.from(files[`sawt-${running.code}/${name}`]).toString();

const options = ['a', 'b'].map((id) => ({ id, text: { ar: `خيار ${id}`, en: `Option ${id}` } }));
const vote = (id, secrecy) => ({
  id,
  kind: 'vote',
  method: 'plurality',
  title: { ar: `سؤال ${id}`, en: `Question ${id}` },
  options,
  ...(secrecy && { secrecy }),
});
const agenda = (...items) => ({
  sawt: 1,
  title: { ar: 'عيّنة للسرية', en: 'Sample for secrecy' },
  languages: ['ar', 'en'],
  sample: true,
  settings: { group_limit: 1 },
  groups: [
    { id: 'tanneries', name: 'Tanneries' },
    { id: 'designers', name: 'Designers' },
  ],
  items,
});

/** So that the order in which people vote on one thing says nothing of the order on another. */
function shuffled(list) {
  const all = [...list];
  for (let i = all.length - 1; i > 0; i--) {
    const j = Math.floor(random() * (i + 1));
    [all[i], all[j]] = [all[j], all[i]];
  }
  return all;
}

const DAYS = ['2031-03-03', '2031-03-04', '2031-03-05'];

/** A whole-minute time becomes its day. The test chooses the day of each step, but a new minute can begin between any two ballots. */
const toDay = (text) => text.replace(/^(\d{4}-\d\d-\d\d)[T ]\d\d:\d\d:00(\.000)?(Z|\+00:00)?$/, '$1');

/**
 * Every text that stands with a ballot of one item and with a ballot of another, but for what is common to many: whoever has such a text has found a voter.
 * @param {{item: string, texts: string[]}[]} ballots
 */
function linked(ballots) {
  const seen = new Map(); // text -> item -> how often
  for (const { item, texts } of ballots)
    for (const text of new Set(texts.filter(Boolean).map(toDay))) {
      if (!seen.has(text)) seen.set(text, new Map());
      seen.get(text).set(item, (seen.get(text).get(item) ?? 0) + 1);
    }
  return [...seen]
    .filter(([, items]) => items.size > 1 && [...items.values()].some((many) => many === 1))
    .map(([text]) => text);
}

const leavesOf = (value) =>
  value === null ? [] : typeof value === 'object' ? Object.values(value).flatMap(leavesOf) : [String(value)];

/** A workbook stores a time as a fraction of a day, which can be a millisecond off. */
const cellText = (cell) => (cell instanceof Date ? new Date(Math.round(cell / 1000) * 1000).toJSON() : String(cell));

/** The ballots of each download as someone reads them who looks for links: the item and all else that stands in the line. */
async function ballotsIn(running) {
  const lines = (await running.log('jsonl'))
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line))
    .filter(({ type }) => type === 'ballot' || type === 'opened');
  const [head, ...rows] = readCsv(await running.log('csv'));
  const at = (name) => head.indexOf(name);
  const body = Buffer.from(
    await (
      await fetch(`http://127.0.0.1:${running.port}/api/workshops/${running.code}/log.xlsx?lang=en`, {
        headers: { authorization: `Bearer ${running.keys.organiser}` },
      })
    ).arrayBuffer(),
  );
  const [, ...cells] = (await readSheets(body)).find(({ sheet }) => sheet === 'Ballots').data; // the columns of the table, under the names of the book
  const names = head;
  return {
    'log.jsonl': lines.map(({ item, ...rest }) => ({ item, texts: leavesOf({ ...rest, entry: null, n: null }) })),
    'log.csv': rows
      .filter((row) => row[at('event')] === 'ballot')
      .map((row) => ({
        item: row[at('item')],
        texts: row.filter((_, i) => i !== at('entry') && i !== at('item') && i !== at('title')),
      })),
    'log.xlsx': cells.map((row) => ({
      item: row[names.indexOf('item')],
      texts: row.filter((cell, i) => cell !== null && !['entry', 'item', 'title'].includes(names[i])).map(cellText),
    })),
  };
}

/**
 * Holds four anonymous votes (p1 to p4), two secret and two named ones. One voter stands out by time: they join a day before the
 * others, and vote a day after them in the secret votes and in p3 and p4.
 */
async function holdVotes(t) {
  const calendar = new Calendar(t, DAYS[0]),
    items = [
      ...['p1', 'p2', 'p3', 'p4'].map((id) => vote(id)),
      ...['s1', 's2'].map((id) => vote(id, 'secret')),
      ...['n1', 'n2'].map((id) => vote(id, 'named')),
    ],
    running = await calendar.applyTo(() => server(t, agenda(...items))),
    room = { running },
    [loner] = await voters(t, running, ['tanneries']);
  await calendar.turnTo(DAYS[1], room);
  const others = await voters(t, running, [...Array(7).fill('tanneries'), ...Array(6).fill('designers')]),
    crowd = [loner, ...others];
  await until('the first voter is back', () => loner.connections > 1 && loner.connection.welcome);
  crowd.forEach((voter, i) => voter.setName(`Sample voter ${i}`));
  // Half choose each option. A choice that only one voter made would look like an identifier to linked().
  async function cast(item, some) {
    for (const [place, voter] of shuffled(some).entries()) {
      voter.cast(item, { choice: place % 2 ? 'a' : 'b' });
      await voter.settled();
    }
  }
  for (const item of ['p1', 'p2', 'n1', 'n2']) {
    await room.desk.act('open', { item });
    await cast(item, crowd);
    await room.desk.act('close', { item });
  }
  const overnight = ['s1', 's2', 'p3', 'p4'];
  for (const item of overnight) {
    await room.desk.act('open', { item });
    await cast(item, others);
  }
  await calendar.turnTo(DAYS[2], room);
  for (const item of overnight) {
    await cast(item, [loner]);
    await room.desk.act('close', { item });
  }
  return { running, crowd };
}

test('with every download in hand nobody finds two ballots of one voter, but in votes by name', async (t) => {
  const { running, crowd } = await holdVotes(t);
  assert.deepEqual(
    crowd.flatMap(({ refusals }) => refusals),
    [],
  );

  const entries = (await running.log('jsonl'))
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
  const opened = new Map(entries.filter(({ type }) => type === 'open').map(({ item, at }) => [item, at]));
  for (const { type, item, at, group, voter } of entries) {
    assert.match(at ?? ':00Z', /:00Z$/, 'no time is finer than a minute');
    if (type === 'sealed' && item.startsWith('s')) assert.equal(at, opened.get(item));
    if (type === 'ballot') assert.ok(group && item.startsWith('n'), `a ballot on ${item} and its group`);
    if (type === 'opened') assert.deepEqual([voter, !!group], [undefined, item.startsWith('p')]);
  }
  // While they are sealed, secret ballots have voters: other ones in each vote.
  const sealed = entries.filter(({ type, item }) => type === 'sealed' && item.startsWith('s'));
  assert.equal(sealed.length, 2 * 14);
  const texts = sealed.map(({ item, at, voter, once, sealed: text }) => ({ item, texts: [at, voter, once, text] }));
  assert.deepEqual(linked(texts), []);
  for (const [download, ballots] of Object.entries(await ballotsIn(running))) {
    const of = (...items) => ballots.filter(({ item }) => items.includes(item));
    assert.equal(ballots.length, 8 * 14, download);
    assert.deepEqual(linked(of('p1', 'p2', 's1', 's2')), [], download);
    assert.deepEqual(linked(of('p1', 'p2', 's1', 'n1')), [], `${download}, beside a vote by name`);
    // The same search finds everybody where it should: it is not blind.
    assert.ok(linked(of('n1', 'n2')).length >= 14, download);
    assert.deepEqual(linked(of('p3', 'p4')), [], `${download}, with a voter who was alone on their day`);
    const joined = entries.filter(({ type }) => type === 'join').map(({ participant }) => participant);
    assert.equal(new Set(joined).size, 14);
    for (const { item, texts } of of('p1', 'p2', 's1', 's2'))
      assert.ok(
        !texts.some((text) => joined.includes(text) || text.startsWith('Sample voter')),
        `${download}: a ballot on ${item} says who took part`,
      );
  }
  const report = await running.get(`/api/workshops/${running.code}/report.html?lang=en`, running.keys.organiser);
  const sheet = (item) => report.slice(report.indexOf(`data-item="${item}"`)).split('</section>')[0];
  for (const item of ['n1', 'n2'])
    for (let i = 0; i < 14; i++)
      assert.ok(sheet(item).includes(`Sample voter ${i}<`), `the report has who voted what on ${item}`);
  for (const item of ['p1', 's1']) assert.ok(!sheet(item).includes('Sample voter'));
  assert.match(sheet('p1'), /class="group"/);
  assert.doesNotMatch(sheet('s1'), /class="group"/, 'a secret vote has no cut by group');
});

test('who gives another name after the vote changes nothing of who voted what', async (t) => {
  const running = await server(t, agenda(vote('n1', 'named')));
  const desk = await facilitator(t, running);
  const [voter] = await voters(t, running, ['tanneries']);
  voter.connection.send({ type: 'hello', role: 'voter', name: 'Sample voter' });
  await desk.act('open', { item: 'n1' });
  voter.cast('n1', { choice: 'a' });
  await voter.settled();
  await desk.act('close', { item: 'n1' });
  const reportOf = () => running.get(`/api/workshops/${running.code}/report.html?lang=en`, running.keys.organiser);
  const sheetOf = (report) => report.slice(report.indexOf('data-item="n1"')).split('</section>')[0];
  const before = sheetOf(await reportOf());
  assert.ok(before.includes('Sample voter<'));
  voter.connection.send({ type: 'hello', role: 'voter', name: 'Somebody else' });
  await until('the other name is in the log', async () => (await running.log('jsonl')).includes('Somebody else'));
  assert.equal(sheetOf(await reportOf()), before);
  assert.ok(!(await running.log('csv')).includes('Somebody else'));
});

test('while a secret vote goes on, no download and no address tells how it stands', async (t) => {
  const running = await server(t, agenda(vote('before'), vote('kept', 'secret')));
  const desk = await facilitator(t, running);
  const crowd = await voters(t, running, ['tanneries', 'designers', 'tanneries']);
  const all = async (item) => {
    await desk.act('open', { item });
    crowd.forEach((voter) => voter.cast(item, { choice: 'b' }));
    await Promise.all(crowd.map((voter) => voter.settled()));
  };
  await all('before');
  await desk.act('close', { item: 'before' });
  await all('kept');
  await assert.rejects(desk.act('reveal', { item: 'kept' }), /bad-act/);

  const entriesOf = (text) => text.split('\n').filter((line) => line.includes('"entry":'));
  const log = await running.log('jsonl'),
    kept = entriesOf(log)
      .map((line) => JSON.parse(line))
      .filter(({ item, voter }) => item === 'kept' && voter);
  assert.deepEqual(
    kept.map(({ type, ballot }) => [type, ballot]),
    Array(3).fill(['sealed', undefined]),
  );
  const choicesIn = (csv) =>
    named(readCsv(csv))
      .filter(({ event, choices }) => event === 'ballot' && choices)
      .map(({ item }) => item);
  assert.deepEqual(choicesIn(await running.log('csv')), Array(3).fill('before'));
  assert.deepEqual(
    (await running.results()).items.map(({ id }) => id),
    ['before'],
  );
  const reportOf = () => running.get(`/api/workshops/${running.code}/report.html?lang=en`, running.keys.organiser);
  const sheetOf = (report, item) => report.split(`data-item="${item}"`)[1]?.split('</section>')[0] ?? '';
  assert.match(sheetOf(await reportOf(), 'before'), /<td class="num">3<\/td>/);
  assert.doesNotMatch(sheetOf(await reportOf(), 'kept'), /<td class="num">3<\/td>/);
  assert.doesNotMatch(await reportOf(), /data-ends-early/);
  const { body } = await archiveOf(running);
  assert.deepEqual(choicesIn(inside(body, running, 'log.csv')), Array(3).fill('before'));
  assert.doesNotMatch(inside(body, running, 'READ-ME.txt'), /This export stops at entry/);
  const [{ log_key }] = running.ready.workshops;
  const verified = (input) => commandOutput(['verify', '-', '--key', log_key], { input, encoding: 'utf8' });
  assert.match(verified(log), new RegExp(`: VERIFIED up to entry ${entriesOf(log).length},`));
  const exported = commandOutput(['export', running.code, '--data', join(running.folder, 'data')], {
    encoding: 'utf8',
  });
  assert.equal(exported, log);

  await desk.act('close', { item: 'kept' });
  assert.match(sheetOf(await reportOf(), 'kept'), /<td class="num">3<\/td>/);
  const whole = await running.log('jsonl');
  assert.equal(
    entriesOf(whole).filter((line) => line.includes('"type":"opened"') && line.includes('"item":"kept"')).length,
    3,
  );
  assert.match(verified(whole), /: VERIFIED up to/);
  assert.equal((await running.results()).items.find(({ id }) => id === 'kept').rounds[0].result.scores.b, 3);
  await assert.rejects(desk.act('open', { item: 'kept' }), /bad-act/);
});

inEachEngine(
  'secret and named votes',
  (place) => {
    test('a phone says what kind of vote it is, asks for a name once, and keeps it', async (t) => {
      const running = await server(t, agenda(vote('named', 'named'), vote('kept', 'secret'), vote('again', 'named')));
      const byWire = await facilitator(t, running);
      const phone = await Phone.open(await place.context(t, { touch: place.engine === 'chromium' }), running, {
        group: 'tanneries',
        lang: 'ar',
      });
      await byWire.act('open', { item: 'named' });
      await phone.seesVote('سؤال named');
      await phone.seesSecrecy('named');
      await phone.marks({ choice: 'a' });
      await phone.presses('send');
      assert.equal(await phone.state(), 'draft', 'without a name nothing is sent');
      await phone.givesName('ليلى (عيّنة)');
      await phone.send();
      await phone.seesState('counted');
      const [line] = (await running.log('jsonl'))
        .split('\n')
        .filter((one) => one.includes('"type":"ballot"'))
        .map((one) => JSON.parse(one));
      const joined = (await running.log('jsonl'))
        .split('\n')
        .filter((one) => one.includes('"type":"join"'))
        .map((one) => JSON.parse(one))
        .findLast(({ participant }) => participant === line.voter);
      assert.equal(joined.name, 'ليلى (عيّنة)');

      await byWire.act('close', { item: 'named' });
      await byWire.act('open', { item: 'kept' });
      await phone.seesVote('سؤال kept');
      await phone.seesSecrecy('secret');
      const warns = () => document.body.innerText.includes('تكشف مقارنة النتائج');
      assert.equal(await phone.page.eval(warns), false);
      await phone.votes({ choice: 'b' });
      for (const command of ['close', 'round', 'open']) await byWire.act(command, { item: 'kept' });
      await phone.sees('a repeated secret vote has a warning', warns);

      await byWire.act('close', { item: 'kept' });
      await byWire.act('open', { item: 'again' });
      await phone.page.open(running.address('phone'));
      await phone.seesVote('سؤال again');
      await phone.seesSecrecy('named');
      assert.equal(await phone.givenName(), 'ليلى (عيّنة)', 'the name outlives a reload');
      await phone.votes({ choice: 'b' });
    });

    test('of so few ballots that they would tell who voted what none is opened, and everybody is told why', async (t) => {
      const running = await server(t, { ...agenda(vote('kept', 'secret')), settings: { group_limit: 3 } });
      const byWire = await facilitator(t, running);
      const context = await place.context(t);
      const phone = await Phone.open(context, running, { group: 'tanneries', lang: 'en' });
      const desk = await Desk.open(context, running, { lang: 'en' });
      const stage = await Stage.open(context, running, { lang: 'en' });
      await byWire.act('open', { item: 'kept' });
      await phone.votes({ choice: 'b' });
      await byWire.act('close', { item: 'kept' });
      await byWire.act('reveal', { item: 'kept' });
      const why =
        /Responses hidden to protect anonymity: 1 received, 3 required|لحماية هوية المشاركين: عددها 1، والحد الأدنى 3/;
      for (const [name, page] of Object.entries({ phone, desk, stage }))
        await page.sees(
          `the ${name} says why`,
          (wanted) =>
            new RegExp(wanted).test(document.body.textContent.replace(/[\u2066-\u2069]/g, '').replace(/\s+/g, ' ')),
          why.source,
        );
      const report = await running.get(`/api/workshops/${running.code}/report.html?lang=en`, running.keys.organiser);
      assert.match(report.replace(/<[^>]*>|[\u2066-\u2069]/g, ''), why);
      assert.ok(!(await running.log('jsonl')).includes('"type":"opened"'));

      await byWire.act('void', { item: 'kept', text: 'Sample reason' });
      const shown = await desk.sees('the console still says why', () => {
        const reason = document.querySelector('[data-part="withheld"]')?.textContent;
        return (
          reason && { reason, numbers: [...document.querySelectorAll('.bar-number')].map((one) => one.textContent) }
        );
      });
      assert.match(shown.reason.replace(/[\u2066-\u2069]/g, ''), why);
      assert.deepEqual(new Set(shown.numbers), new Set(['']), 'option numbers would read as counts');
    });

    test('a secret round that is annulled while open is never counted, and the console offers no way back', async (t) => {
      const running = await server(t, agenda(vote('kept', 'secret'))),
        byWire = await facilitator(t, running),
        [voter] = await voters(t, running, ['tanneries']),
        desk = await Desk.open(await place.context(t), running);
      await desk.setsLanguage('en');
      await byWire.act('open', { item: 'kept' });
      voter.cast('kept', { choice: 'b' });
      await voter.settled();
      const seesWarning = () =>
        desk.sees('the dialog warns', () =>
          document.querySelector('[data-dialog] .warning')?.textContent.includes('will never be counted'),
        );
      await desk.presses('round');
      await seesWarning();
      assert.equal(await desk.page.eval(() => document.querySelectorAll('[data-dialog] .warning').length), 1);
      await desk.click('[data-act="cancel"]');

      await byWire.act('void', { item: 'kept', text: 'Sample reason' });
      await desk.seesStatus('closed');
      await desk.presses('void');
      await seesWarning();
      const ways_back = '[data-act="void-restore"], [data-act="open-again"]';
      assert.equal(await desk.page.eval((selector) => !!document.querySelector(selector), ways_back), false);
      await desk.click('[data-act="cancel"]');

      for (const command of ['round', 'open']) await byWire.act(command, { item: 'kept' });
      voter.cast('kept', { choice: 'a' }, { round: 2 });
      await voter.settled();
      await byWire.act('close', { item: 'kept' });
      await desk.sees('the new round has a result', () => !!document.querySelector('[data-count="1"]'));
      await desk.presses('round');
      await desk.sees('repeating a counted round has another warning', () =>
        document.querySelector('[data-dialog] .warning')?.textContent.includes('can reveal that person’s secret vote'),
      );
    });

    test('desk, stage and records say what kind of vote it is, and the desk shows no result of a secret one that is open', async (t) => {
      const running = await server(t, agenda(vote('kept', 'secret')));
      const byWire = await facilitator(t, running);
      const [voter] = await voters(t, running, ['tanneries']);
      const context = await place.context(t);
      const desk = await Desk.open(context, running, { lang: 'en' });
      const stage = await Stage.open(context, running, { lang: 'en' });
      await byWire.act('open', { item: 'kept' });
      voter.cast('kept', { choice: 'b' });
      await voter.settled();
      await desk.sees(
        'the desk says that it is sealed',
        () =>
          !!document.querySelector('[data-part=sealed]') &&
          !!document.querySelector('.chip-secrecy[data-secrecy=secret]'),
      );
      await desk.sees(
        'the desk does not reveal it',
        () => document.querySelector('[data-act=reveal]')?.getAttribute('aria-disabled') === 'true',
      );
      const watching = await Records.open(context, running, { lang: 'en' });
      await watching.sees(
        'the records have it open',
        () => !!document.querySelector('.chip-secrecy[data-secrecy=secret]'),
      );
      assert.equal(await watching.checks(), 'right', 'the turnout of an open round can be verified');
      await stage.sees('the stage has its mark', () => !!document.querySelector('.tag-secrecy[data-secrecy=secret]'));
      await byWire.act('close', { item: 'kept' });
      await byWire.act('reveal', { item: 'kept' });
      const records = await Records.open(context, running, { lang: 'en' });
      await records.seesRounds(1);
      await records.sees(
        'the records have its mark',
        () => !!document.querySelector('.chip-secrecy[data-secrecy=secret]'),
      );
      assert.equal(await records.checks(), 'right', "the page's own count agrees");
    });
  },
  few('chromium'),
);
