// What the organisers add to the plan: its limits, who sees it, what it survives, and how the documents print it.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { call, readJson } from '../support/http.mjs';
import { emptyServer, open, save, workshopAt } from '../transfer/workshops.mjs';
import { textOf, wordOf } from './documents.mjs';
import { objectivesOf, setPlan } from './plan_fields.mjs';
import { hostile, StrategyDay } from './strategy_day.mjs';
import { unzipped } from './word_file.mjs';

const registerOf = (day) => readJson(day.running, 'register');
const under = (target, fields) =>
  Object.fromEntries(Object.entries(fields).map(([name, value]) => [`${target}:${name}`, value]));

async function finishedDay(t) {
  const day = await StrategyDay.open(t);
  await day.whole();
  const [objective] = await objectivesOf(day.running);
  return { day, objective: objective.id, project: objective.projects[0].id };
}

test('a field is refused with its cause, and a refused command sets nothing', async (t) => {
  const { day, objective, project } = await finishedDay(t),
    { limits } = await registerOf(day),
    set = (fields, base = 0) => setPlan(day.desk, { 'strategy:governance': 'A board', ...fields }, base),
    names = (count) => Object.fromEntries(Array.from({ length: count }, (_, at) => [`indicator/${at}/name`, 'x']));
  for (const [fields, cause] of [
    [{ 'strategy:vision': 'ط'.repeat(limits.sentence + 1) }, /longer than its field allows/],
    [{ 'strategy:background': 'ط'.repeat(limits.paragraph + 1) }, /longer than its field allows/],
    [{ 'strategy:background': 'a\n'.repeat(limits.text / 2 + 1) }, /longer than its field allows/],
    [under(objective, { 'indicator/1/name': 'x'.repeat(limits.sentence + 1) }), /longer than its field allows/],
    [under(objective, names(limits.rows + 1)), /no room for more/],
    [under(objective, { 'funding/1/amount': '5' }), /one of its fields/],
    [under(project, { 'funding/1/amount': '-5' }), /a number has at most/],
    [under(project, { start: '2027-13' }), /a date must be like/],
    [{ 'strategy:vision': 'two\nlines' }, /value of its type/],
  ])
    await assert.rejects(set(fields), cause);
  assert.deepEqual((await registerOf(day)).fields, []);

  const { entry } = await set({
    'strategy:vision': 'ط'.repeat(limits.sentence),
    ...under(objective, names(limits.rows)),
  });
  await assert.rejects(set({ 'strategy:vision': 'Written without seeing the first' }), /overtaken/);
  await set({ 'strategy:background': 'Another field needs no newer base' });
  await set({ 'strategy:vision': 'Written after seeing it' }, entry);
  assert.equal((await registerOf(day)).strategy.vision, 'Written after seeing it');
});

test('funding and progress add up, and the content survives a new vote, a restart and a workshop file', async (t) => {
  const { day, objective, project } = await finishedDay(t),
    { running } = day;
  await setPlan(day.desk, {
    ...under(objective, {
      'indicator/1/name': 'Tanneries without treatment',
      'indicator/1/baseline': '12',
      'indicator/1/target': '4',
      'indicator/1/reading/2026-06': '11',
      'indicator/1/reading/2026-12': '10',
    }),
    ...under(project, {
      'funding/1/name': 'Members',
      'funding/1/amount': '1000.25',
      'funding/1/committed': 'on',
      'funding/2/name': 'Chamber',
      'funding/2/amount': '999.75',
      'funding/2/committed': 'on',
      'funding/3/name': 'Sample fund',
      'funding/3/amount': '7000',
    }),
  });
  const before = await registerOf(day);
  assert.deepEqual([before.totals.funding.committed, before.totals.funding.requested].map(String), ['2000', '7000']);
  // The two projects cost at least 10,000 and 50,000, and 9,000 of the first is committed or requested.
  const support = (await wordOf(day))
    .filter(({ under: heading }) => heading === 'Support requested')
    .map(({ text }) => text)
    .join(' ');
  assert.match(
    support,
    /Not yet requested from anyone: at least 51,000\sEUR\. Sample fund: 7,?000\sEUR requested for project 1\.1/u,
  );
  assert.equal(before.objectives[0].indicators[0].assessment.percent, '25');
  assert.match(
    textOf(unzipped(await day.file('progress.docx?lang=en&date=2028-02-01')).get('word/document.xml')),
    /25%/,
  );

  await day.desk.act('round', { item: 'priorities' });
  await day.holds(
    'priorities',
    [
      { school: 3, lab: 2 },
      { school: 3, water: 1 },
    ].map((points) => ({ points })),
    2,
  );
  await running.kill();
  await running.restart();
  const after = await registerOf(day);
  assert.deepEqual(after.fields, before.fields);
  assert.equal(after.objectives.find(({ id }) => id === objective).number, '2');
  assert.ok((await wordOf(day)).some(({ text }) => text.includes('Tanneries without treatment')));

  const { ready: other } = await emptyServer(t),
    { code } = await open(other, await save(running.ready, running.code));
  assert.deepEqual((await readJson(await workshopAt(other, code), 'register')).fields, before.fields);
});

test('drafts stay with the organisers until they publish them, and are text in every format', async (t) => {
  const { day, objective, project } = await finishedDay(t),
    { running } = day,
    draft = `Draft ${hostile.markup}`,
    publicPage = () => running.get(`/plan/${running.code}?lang=en`);
  await setPlan(day.desk, {
    ...under('strategy', { vision: draft, background: draft, governance: draft }),
    ...under(objective, { description: draft, risks: draft, 'indicator/1/name': draft, 'indicator/1/unit': '=1+1' }),
    ...under(project, { 'funding/1/name': draft, 'funding/1/amount': '10' }),
  });
  await day.desk.act('show', { view: 'plan' });
  assert.doesNotMatch(await publicPage(), /Draft/);
  assert.doesNotMatch(await running.get(`/api/workshops/${running.code}/results`), /Draft/);
  assert.doesNotMatch(JSON.stringify(day.hall.map(({ connection }) => connection.messages)), /Draft/);
  assert.equal((await call(running, 'register', undefined, { key: running.keys.stage })).ok, false);

  await setPlan(day.desk, { 'strategy:published': 'on' });
  const outputs = { page: await publicPage(), preview: String(await day.file('strategy.html')) };
  for (const name of ['strategy.docx', 'progress.docx', 'slides.pptx', 'strategy.pptx', 'log.xlsx'])
    outputs[name] = [...unzipped(await day.file(name))].filter(([part]) => part.endsWith('.xml')).join('');
  for (const [name, content] of Object.entries(outputs)) {
    assert.ok(content.includes('Draft &lt;img src=x'), name);
    assert.doesNotMatch(content, /<img|<f[ >]/u, name);
  }
});
