// A workshop with the data that 0.5.0 added: a fifth language, original languages, translations for documents, a motion, a vote on
// priorities with a runoff, labelled ratings, a currency, spelling rules, an exact cost with spending, and last year's ranking.
// It is in a workspace with access links, and has a watch link.

import assert from 'node:assert/strict';

import { planChanges } from '../plan/plan_fields.mjs';
import { admin, call, create } from '../support/http.mjs';
import { agendaOf, closedRounds, connect, vote } from './client.mjs';
import { facilitate, join, read } from './features.mjs';

const optionsOf = (ids, more) => [...ids].map((id) => ({ id, text: { en: `Sample ${id}` }, ...more }));
const agenda = agendaOf(
  [
    vote('motion', 'plurality', { options: optionsOf('ab'), in_favour: 'a', originals: { title: 'fr' } }),
    vote('priorities', 'plurality', { options: optionsOf('abc'), priorities: true, params: { seats: 2 } }),
    vote('rating', 'score', { params: { min: 1, max: 5, low: { en: 'Useless' }, high: { en: 'Useful' } } }),
    vote('budget', 'pb_greedy', { params: { costs: { a: 60, b: 60, c: 60 }, budget: 100, money: 'EUR' } }),
    vote('words', 'words', { params: { languages: ['tr'] } }),
    vote('tables', 'sheets', { options: optionsOf('1'), params: { costs: [1000, 5000], money: 'EUR' } }),
  ],
  { languages: ['en', 'fr', 'tr'] },
);

async function api(ready, route, body) {
  const response = await admin(ready, route, body);
  assert.ok(response.ok, route);
  return response.json();
}

const using = ({ listen }, admin_key) => ({ listen, admin_key });

/** Four people reject the motion, and settle the tie between b and c for the second priority in favour of c. */
export async function runMeeting(ready) {
  const { id: workspace } = await api(ready, 'workspaces', { name: 'Sample workspace' }),
    keyOf = async (role) => (await api(ready, 'links', { role, workspace, label: `Sample ${role}` })).key,
    links = { manager: await keyOf('manager'), viewer: await keyOf('viewer') },
    workshop = await create(using(ready, links.manager), agenda),
    desk = await facilitate(workshop),
    voters = await Promise.all([0, 1, 2, 3].map(() => join(workshop, { lang: 'tr' })));
  async function hold(item, ballots) {
    await desk.act('open', item);
    for (const [at, ballot] of ballots.entries()) {
      const answer = await voters[at].cast(item, ballot);
      assert.equal(answer.type, 'receipt', JSON.stringify(answer));
    }
    await desk.act('close', item);
    await desk.act('reveal', item);
  }
  const choices = (ids) => [...ids].map((choice) => ({ choice })),
    source = { item: 'priorities', round: 1 };

  await hold('motion', choices('abbb'));
  await hold('priorities', choices('aabc'));
  await desk.act('add', undefined, {
    what: vote('runoff', 'plurality', { options: optionsOf('bc'), runoff_of: source }),
  });
  await hold('runoff', choices('bccc'));
  await hold('rating', [{ scores: { a: 5, b: 1, c: 3 } }]);
  await hold('budget', [{ approve: ['b'] }]);
  await hold('words', [{ words: ['IŞIK'] }, { words: ['ışık'] }]);
  await desk.act('update', 'tables', {
    what: {
      based_on: { ...source, options: ['a'] },
      options: optionsOf('1', { from: [{ ...source, options: ['a'] }] }),
    },
  });
  await hold('tables', [{ table: '1', after: 0, sheets: [{ what: 'Open a lab', cost: '1200' }] }]);
  await desk.act('register', undefined, { set: planChanges({ 'project/tables/1/1-1:spent/2026-06-30': '300' }) });
  await desk.act('agenda', undefined, { what: { translations: { ışık: { en: 'light' } } } });

  const { token } = await api(ready, `workshops/${workshop.code}/watch-links`, { label: 'Sample room' }),
    copy = await api(using(ready, links.manager), 'workshops', { copy: workshop.code, as: 'same-group' });
  return { code: workshop.code, keys: workshop.keys, copy: { code: copy.code, keys: copy.keys }, links, token };
}

/** What the workshop itself holds. Picks fields, because later releases may add others. */
export async function meetingContent({ listen }, { code, keys }) {
  const workshop = { listen, code, keys },
    results = await (await call(workshop, 'results')).text(),
    resultOf = (id) => JSON.parse(results).items.find((item) => item.id === id).rounds[0].result,
    { items, languages, translations } = (await facilitate(workshop)).welcome.workshop,
    itemOf = (id) => items.find((item) => item.id === id),
    projects = await read(workshop, 'projects');
  return {
    rounds: closedRounds(results),
    languages,
    translations,
    original: itemOf('motion').originals.title,
    motion: resultOf('motion').decision.is,
    priorities: resultOf('priorities').decision.options,
    labels: [itemOf('rating').params.low.en, itemOf('rating').params.high.en],
    money: itemOf('budget').params.money,
    words: resultOf('words').scores,
    based_on: itemOf('tables').based_on.item,
    cost: resultOf('tables').sheets['1-1'].cost,
    spent: projects.workshops[0].projects[0].spent,
  };
}

/** What lies outside the workshop: who may see it, and the ranking in next year's copy. */
export async function meetingAccess(ready, { code, copy, links, token }) {
  const { listen } = ready,
    seenWith = async (key) => {
      const { role, workshops } = await api(using(ready, key), 'workshops');
      return [role, workshops.length, workshops.some((one) => one.code === code)];
    },
    { items } = (await facilitate({ listen, ...copy })).welcome.workshop;
  return {
    manager: await seenWith(links.manager),
    viewer: await seenWith(links.viewer),
    watcher: (await connect(`ws://${listen}/ws/watch/${token}`, { role: 'stage' })).welcome.role,
    ranks: items.find(({ id }) => id === 'priorities').previous.ranks,
  };
}

/** Runs the workshop, and returns what `assertMeeting` needs. */
export async function recordMeeting(ready) {
  const meeting = await runMeeting(ready);
  return { ...meeting, content: await meetingContent(ready, meeting), access: await meetingAccess(ready, meeting) };
}

export async function assertMeeting(ready, meeting) {
  assert.deepEqual(await meetingContent(ready, meeting), meeting.content);
  assert.deepEqual(await meetingAccess(ready, meeting), meeting.access);
}
