// Two workshops with the data that 0.3.0 added: images, voting cards, a participant list, questions, ideas in categories,
// project progress and a survey in progress. The SQLite and PostgreSQL recordings of a release both include them.

import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';

import { assertServes, upload } from '../images/client.mjs';
import { imageOf, jpeg } from '../images/jpeg.mjs';
import { planChanges } from '../plan/plan_fields.mjs';
import { call, create } from '../support/http.mjs';
import { agendaOf, closedRounds, connect, text, vote } from './client.mjs';

export const picture = jpeg(1);
export const names = [{ card: 1, name: 'اسم تجريبي', org: 'Sample organisation' }];

const categories = ['strengths', 'threats'].map((id) => ({ id, name: id }));
const dayAgenda = agendaOf(
  [
    { id: 'page', kind: 'slide', title: text, deck: 'deck', image: imageOf(picture), speaker_note: 'Sample note' },
    vote('named', 'plurality', { secrecy: 'named', results: 'live', batch: 1 }),
    vote('ideas', 'words', { as: 'cards', params: { categories } }),
    vote('tables', 'sheets', { options: [{ id: '1', text }] }),
  ],
  { settings: { admission: 'cards' }, branding: { accent: '#0b6e4f', logos: [imageOf(picture)] } },
);
const surveyAgenda = agendaOf([vote('first'), vote('second')], { settings: { self_paced: true } });

export const join = ({ listen, code }, hello) => connect(`ws://${listen}/ws/${code}`, { role: 'voter', ...hello });
export const facilitate = (workshop) => join(workshop, { role: 'facilitator', key: workshop.keys.facilitator });
export const read = async (workshop, route) => (await call(workshop, route)).json();

async function accepted(pending) {
  const answer = await pending;
  assert.equal(answer.type, 'receipt', JSON.stringify(answer));
  return answer;
}

/** Card 1 votes in everything, card 2 is reissued but unclaimed, and card 3 is revoked. */
export async function runDay(ready) {
  const workshop = await create(ready, dayAgenda),
    desk = await facilitate(workshop);
  await upload(workshop, picture);
  await desk.act('cards', undefined, { count: 3 });
  await desk.act('reissue', undefined, { card: 2 });
  await desk.act('revoke', undefined, { card: 3 });
  assert.equal((await call(workshop, 'roster', { edition: 0, rows: names })).status, 200);
  const voter = await join(workshop, { card: (await read(workshop, 'cards')).cards[0].code }),
    { token } = voter.welcome.you;

  const post = async (message) =>
    (await call(workshop, 'questions', { id: randomUUID(), ...message }, { key: token })).json();
  await desk.act('questions', undefined, { mode: 'moderated' });
  const { entry: question } = await accepted(post({ type: 'ask', text: 'متى نبدأ؟' }));
  await desk.act('moderate', undefined, { question, state: 'approved' });
  await accepted(post({ type: 'upvote', question, on: true }));

  for (const [item, ballot] of Object.entries({
    named: { choice: 'b' },
    ideas: { words: ['تدريب'], categories: ['strengths'] },
    tables: { table: '1', after: 0, sheets: [{ what: 'Open a lab', by: '2027-01' }] },
  })) {
    await desk.act('open', item);
    await accepted(voter.cast(item, ballot));
    await desk.act('close', item);
  }
  await desk.act('categorise', 'ideas', { options: ['تدريب'], category: 'threats' });
  await desk.act('project', 'tables', { option: '1-1', set: { lead: 'Sample lead' } });
  const set = planChanges({
    'project/tables/1/1-1:status/2026-06-30': 'done',
    'project/tables/1/1-1:news/2026-06-30': 'Opened',
  });
  await desk.act('register', undefined, { set });
  return { workshop, desk, token, question };
}

/** One person has answered the first of its two questions. */
export async function startSurvey(ready) {
  const workshop = await create(ready, surveyAgenda),
    desk = await facilitate(workshop),
    voter = await join(workshop);
  for (const { id } of surveyAgenda.items) await desk.act('open', id);
  await accepted(voter.cast('first', { choice: 'a' }));
  return { workshop, desk, token: voter.welcome.you.token };
}

/** Picks fields, because later releases may add others. */
async function contentOf(workshop) {
  const [{ projects }] = (await facilitate(workshop)).welcome.projects,
    { written, corrected, timeline } = projects['1-1'],
    results = await (await call(workshop, 'results')).text();
  return {
    checkpoint: await (await call(workshop, 'checkpoint')).text(),
    rounds: closedRounds(results),
    categories: JSON.parse(results).items.find(({ id }) => id === 'ideas').rounds[0].result.categories,
    cards: (await read(workshop, 'cards')).cards.map(({ code, state }) => [code, state]),
    questions: (await read(workshop, 'questions')).list.map(({ text, votes, state }) => [text, votes, state]),
    project: { written, corrected, timeline: timeline.map(({ at, status, news }) => [at, status, news]) },
  };
}

/** Creates both workshops, and returns what `assertFeatures` needs. */
export async function recordFeatures(ready) {
  const [day, survey] = [await runDay(ready), await startSurvey(ready)],
    kept = ({ workshop: { code, keys }, token }) => ({ code, keys, token });
  return { day: kept(day), survey: kept(survey), content: await contentOf(day.workshop) };
}

const unsigned = (content) => ({ ...content, checkpoint: content.checkpoint.split('\n\n')[0] });

/** Everything is still there, the unclaimed card works, and the survey can be continued. An imported log has another signature. */
export async function assertFeatures({ listen }, recorded, { imported = false } = {}) {
  const [day, survey] = [recorded.day, recorded.survey].map((workshop) => ({ listen, ...workshop }));
  assert.deepEqual(
    ...[await contentOf(day), recorded.content].map((content) => (imported ? unsigned(content) : content)),
  );
  assert.deepEqual((await read(day, 'roster')).rows, names);
  await assertServes(day, picture);
  await join(day, { card: recorded.content.cards[1][0] });
  assert.equal((await read(day, 'cards')).cards[1].state, 'claimed');

  const voter = await join(survey, { token: survey.token });
  assert.deepEqual(voter.welcome.mine.first.ballot, { choice: 'a' });
  await accepted(voter.cast('second', { choice: 'c' }));
}
