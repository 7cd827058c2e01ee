// Two workshops with the data that 0.6.0 added. The strategy day has roles, a SWOT prompt, a number question, reasons, spelling
// rules, project ids, a funded objective, a head count, a change of meaning, a participant who was cut off, and plan fields.
// The assembly has a show of hands with voting cards.

import assert from 'node:assert/strict';

import { objectivesOf, planChanges } from '../plan/plan_fields.mjs';
import { connect } from '../support/client.mjs';
import { admin, call, create, request } from '../support/http.mjs';
import { until } from '../support/until.mjs';
import { agendaOf, closedRounds, text, vote } from './client.mjs';
import { facilitate, join, read } from './features.mjs';

const optionsOf = (ids, more) => [...ids].map((id) => ({ id, text: { en: `Sample ${id}` }, ...more }));
const choices = (ids) => [...ids].map((choice) => ({ choice }));
const under = (target, fields) =>
  Object.fromEntries(Object.entries(fields).map(([name, value]) => [`${target}:${name}`, value]));

const strengths = [
  { id: 'question', text: { en: 'Sample question' }, prompt: true },
  { id: 'finding', text: { en: 'Sample finding' } },
];
const dayAgenda = agendaOf(
  [
    { id: 'board', kind: 'swot', title: text, role: 'swot', lines: { strengths } },
    vote('staff', 'number', { options: optionsOf('n'), params: { max: 100, decimals: 1 } }),
    vote('words', 'words', { params: { languages: ['ar', 'el'], merge_ta_marbuta: true } }),
    vote('priorities', 'plurality', { options: optionsOf('ab'), role: 'priorities' }),
    vote('why', 'words', {
      as: 'cards',
      secrecy: 'secret',
      role: 'reasons',
      params: { reasons: { vote: 'priorities' } },
    }),
    vote('tables', 'sheets', { options: optionsOf('1'), params: { costs: [1000, 5000], money: 'EUR' } }),
    vote('budget', 'pb_greedy', {
      options: optionsOf('xy', { objective: 'a' }),
      role: 'funding',
      params: { costs: { x: 60, y: 60 }, budget: 100, money: 'EUR' },
    }),
    vote('last', 'plurality', { options: optionsOf('ab'), decides: false }),
  ],
  { languages: ['en', 'fr', 'ar'] },
);
const assemblyAgenda = agendaOf([vote('hands')], { settings: { admission: 'cards' } });

/**
 * An online participant joins and loses the connection. The public address is the server's own, so that its check stays on
 * this computer. A node has no online access, so nobody is cut off there.
 */
async function cutOffParticipant(ready, workshop, desk) {
  if (!(await (await admin(ready, 'workshops')).json()).online_access) return;
  const online = async (changes) => (await admin(ready, 'online', changes)).json(),
    { port } = await online({ url: `https://${ready.listen}`, workshops: [workshop.code] }),
    { pathname, search } = new URL((await until('there is a test link', async () => (await online()).test)).url);
  assert.ok((await request({ port }, pathname + search)).ok);
  const link = await until('the link is published', async () => (await facilitate(workshop)).welcome.join.online),
    voter = await connect({ port, code: workshop.code }, {}, { search: new URL(link.url).search });
  await desk.next(({ type, voters }) => type === 'room' && voters === 6);
  voter.socket.terminate();
  await desk.next(({ type, cut_off }) => type === 'room' && cut_off);
  await online({ url: '', workshops: [] });
}

async function writePlan(workshop, desk) {
  const [{ id, projects }] = await objectivesOf(workshop),
    set = planChanges({
      ...under('strategy', { vision: 'Sample vision', language: 'en', start: '2027', 'chapter/signatures': 'off' }),
      ...under(id, {
        'indicator/1/name': 'Sample indicator',
        'indicator/1/baseline': '10',
        'indicator/1/target': '20',
        'indicator/1/reading/2026-06': '12.5',
      }),
      ...under(projects[0].id, {
        risks: 'Sample risk',
        'funding/1/name': 'Sample fund',
        'funding/1/amount': '40.5',
        'funding/1/committed': 'on',
      }),
    });
  await desk.act('register', undefined, { set });
}

/** Five people choose option a as their priority, write one project for it and fund another. */
async function runStrategyDay(ready) {
  const workshop = await create(ready, dayAgenda),
    desk = await facilitate(workshop),
    voters = await Promise.all([0, 1, 2, 3, 4].map(() => join(workshop)));
  async function hold(item, ballots, beforeClose) {
    await desk.act('open', item);
    for (const [at, ballot] of ballots.entries()) {
      const answer = await voters[at].cast(item, ballot);
      assert.equal(answer.type, 'receipt', JSON.stringify(answer));
    }
    await beforeClose?.();
    await desk.act('close', item);
    await desk.act('reveal', item);
  }
  const reason = (category) => ({ words: ['Sample reason'], categories: [category] }),
    source = { item: 'priorities', round: 1, options: ['a'] };

  await hold(
    'staff',
    ['2', '4', '12.5', '20', '90'].map((number) => ({ number })),
  );
  await hold(
    'words',
    ['الجودة', 'الجودة', 'الجوده', 'ποιότητα', 'ΠΟΙΟΤΗΤΑ'].map((word) => ({ words: [word] })),
  );
  await hold('priorities', choices('aaabb'));
  await hold('why', ['for:a', 'for:a', 'for:a', 'against:b', 'against:b'].map(reason));
  await desk.act('update', 'tables', { what: { based_on: source, options: optionsOf('1', { from: [source] }) } });
  await hold('tables', [{ table: '1', after: 0, ids: [2], sheets: [{ what: 'Sample project', cost: '1200' }] }]);
  await hold('budget', [{ approve: ['x'] }]);
  await hold('last', choices('aaaab'), () => cutOffParticipant(ready, workshop, desk));

  await desk.act('role', 'last', { role: 'evaluation' });
  // Without changes_meaning, one changed letter is a spelling correction.
  await desk.act('amend', 'priorities', { option: 'b', text: { en: 'Simple b' }, changes_meaning: true });
  await desk.act('agenda', undefined, { what: { head_count: 9 } });
  await writePlan(workshop, desk);
  return workshop;
}

/** Three card holders raise their hands, and one of them then votes on a phone too. */
async function runAssembly(ready) {
  const workshop = await create(ready, assemblyAgenda),
    desk = await facilitate(workshop);
  await desk.act('cards', undefined, { count: 3 });
  const { cards } = await read(workshop, 'cards'),
    [voter] = await Promise.all(cards.map(({ code }) => join(workshop, { card: code })));
  await desk.act('open', 'hands');
  await desk.act('hands', 'hands', { option: 'b', count: 3 });
  assert.equal((await voter.cast('hands', { choice: 'a' })).type, 'receipt');
  await desk.act('close', 'hands');
  return workshop;
}

/** Which votes have the notices that the new data causes, by kind. */
const noticesOf = (items) =>
  Object.fromEntries(
    ['reworded', 'spelling', 'cut-off', 'raised-hands', 'more-than-cards'].flatMap((kind) => {
      const ids = items
        .filter(({ rounds }) => rounds?.[0].notices?.some((one) => one.kind === kind))
        .map(({ id }) => id);
      return ids.length > 0 ? [[kind, ids]] : [];
    }),
  );

/** A field of the register with the key and value that the recordings have. */
function asRecorded({ subject, indicator, funding, field, key, value }) {
  if (field === 'committed')
    return [`${subject}:funding/${funding}/status`, value === 'on' ? 'committed' : 'requested'];
  if (funding) return [`${subject}:funding/${funding}/${field === 'name' ? 'source' : field}`, value];
  const path = [indicator && `indicator/${indicator}`, field, field !== 'target' && key].filter(Boolean);
  return [`${subject}:${path.join('/')}`, value];
}

/** In lowest terms, such as "81/2". @param {number} hundredths */
function fractionOf(hundredths) {
  const divisor = [100, 50, 25, 20, 10, 5, 4, 2, 1].find((one) => hundredths % one === 0);
  return `${hundredths / divisor}/${100 / divisor}`;
}

async function strategyOf(workshop) {
  const { fields, totals } = await read(workshop, 'register'),
    objectives = await objectivesOf(workshop),
    progressOf = ({ id, indicators }) =>
      indicators.map((one) => [`${id}:indicator/${one.id}`, fractionOf(Number(one.assessment.percent))]);
  return {
    fields: Object.fromEntries(fields.map(asRecorded)),
    progress: Object.fromEntries(objectives.flatMap(progressOf)),
    committed: fractionOf(100 * totals.funding.committed),
    objectives: objectives.map(({ id, projects }) => [id, projects.map((project) => project.id)]),
  };
}

async function dayContent(workshop) {
  const results = await (await call(workshop, 'results')).text(),
    log = (await (await call(workshop, 'log.jsonl')).text()).trim().split('\n').map(JSON.parse),
    { items, head_count } = (await facilitate(workshop)).welcome.workshop,
    stage = (await join(workshop, { role: 'stage', key: workshop.keys.stage })).welcome.workshop,
    find = (list, id) => list.find((item) => item.id === id),
    resultOf = (id) => find(JSON.parse(results).items, id).rounds[0].result,
    { median, q1, q3, total } = resultOf('staff').stats.n,
    counts = (reasons = []) => reasons.map(({ text, count }) => [text, count]);
  return {
    rounds: closedRounds(results),
    roles: Object.fromEntries(items.filter(({ role }) => role).map(({ id, role }) => [id, role])),
    prompts: find(items, 'board')
      .lines.strengths.filter(({ prompt }) => prompt)
      .map(({ id }) => id),
    number: { median, q1, q3, total },
    words: resultOf('words').scores,
    reasons: find(stage.items, 'why').reasons.map((one) => [one.id, counts(one.for), counts(one.against)]),
    project_ids: log.find(({ type, item }) => type === 'ballot' && item === 'tables').ballot.ids,
    head_count,
    notices: noticesOf(items),
    strategy: await strategyOf(workshop),
  };
}

async function assemblyContent(workshop) {
  const { items } = (await facilitate(workshop)).welcome.workshop;
  return {
    rounds: closedRounds(await (await call(workshop, 'results')).text()),
    notices: noticesOf(items),
  };
}

/** Picks fields, because later releases may add others. */
const contentOf = async ({ listen }, { day, assembly }) => ({
  day: await dayContent({ listen, ...day }),
  assembly: await assemblyContent({ listen, ...assembly }),
});

/** Runs both workshops, and returns what `assertStrategy` needs. */
export async function recordStrategy(ready) {
  const kept = ({ code, keys }) => ({ code, keys }),
    workshops = { day: kept(await runStrategyDay(ready)), assembly: kept(await runAssembly(ready)) };
  return { ...workshops, content: await contentOf(ready, workshops) };
}

export async function assertStrategy(ready, recorded) {
  const { rounds, notices } = recorded.content.assembly; // recordings up to 0.9.0 also have the retired `basis`
  assert.deepEqual(await contentOf(ready, recorded), { ...recorded.content, assembly: { rounds, notices } });
}
