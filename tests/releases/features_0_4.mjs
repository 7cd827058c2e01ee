// A workshop with the data that 0.4.0 added: a clean start, a tie-break, charts, outdated translations, a transparent logo, the
// high-contrast theme, a quorum of voting cards, encrypted ballots, and the transfer note of the server that prepared it.

import assert from 'node:assert/strict';

import { assertServes, upload } from '../images/client.mjs';
import { imageOf } from '../images/jpeg.mjs';
import { png } from '../images/png.mjs';
import { call, create } from '../support/http.mjs';
import { open, save, workshopAt } from '../transfer/workshops.mjs';
import { agendaOf, closedRounds, serve, vote } from './client.mjs';
import { facilitate, join, read } from './features.mjs';

const agenda = agendaOf(
  [
    vote('test'),
    vote('tied', 'plurality', {
      chart: 'bars',
      params: { quorum: '1/2' },
      outdated: { title: { fr: 'Ancien' } },
      title: { en: 'New' },
    }),
    vote('secret', 'plurality', { secrecy: 'secret' }),
  ],
  { settings: { admission: 'cards' }, branding: { logos: [imageOf(png, png, { backdrop: 'dark' })] } },
);

/** Prepares and tests the workshop on another server, and opens its file on this one. */
async function imported(ready) {
  const office = await serve(agendaOf([vote('one')])),
    workshop = await create(office.ready, agenda),
    desk = await facilitate(workshop);
  await upload(workshop, png);
  await desk.act('cards', undefined, { count: 6 });
  const tester = await join(workshop, { card: (await read(workshop, 'cards')).cards[0].code });
  await desk.act('open', 'test');
  assert.equal((await tester.cast('test', { choice: 'a' })).type, 'receipt');
  await desk.act('close', 'test');
  await desk.act('reset');
  const file = await save(office.ready, workshop.code);
  await office.end();
  assert.deepEqual(await open(ready, file), { code: workshop.code, outcome: 'added' });
  return workshopAt(ready, workshop.code);
}

/** Six card holders vote. `tied` ends 3 to 3, and the facilitator chooses b. `secret` ends 4, 1, 1. */
export async function runTiedDay(ready) {
  const workshop = await imported(ready),
    desk = await facilitate(workshop),
    voters = [];
  for (const { code } of (await read(workshop, 'cards')).cards) voters.push(await join(workshop, { card: code }));

  await desk.act('open', 'tied');
  for (const [at, voter] of voters.entries())
    assert.equal((await voter.cast('tied', { choice: 'ab'[at % 2] })).type, 'receipt');
  await desk.act('close', 'tied');
  await desk.act('tiebreak', 'tied', { options: ['b'] });
  await desk.act('chart', 'tied', { chart: 'donut' });

  await desk.act('open', 'secret');
  for (const [at, voter] of voters.entries())
    assert.equal((await voter.cast('secret', { choice: 'aaaabc'[at] })).type, 'receipt');
  await desk.act('close', 'secret');
  await desk.next(({ type, items }) => type === 'change' && items.some(({ id, check }) => id === 'secret' && check));
  await desk.act('show', 'tied', { theme: 'contrast' });
  return workshop;
}

/** Picks fields, because later releases may add others. */
export async function contentOf(workshop) {
  const results = await (await call(workshop, 'results')).text(),
    { decision, turnout } = JSON.parse(results).items.find(({ id }) => id === 'tied').rounds[0].result,
    { items, branding } = await read(workshop, 'agenda.json'),
    { chart, outdated } = items.find(({ id }) => id === 'tied');
  await assertServes(workshop, png);
  return {
    rounds: closedRounds(results),
    adopted: decision.options,
    tie_break: decision.tie_break.options,
    quorum_met: turnout.quorum_met,
    chart,
    outdated,
    backdrop: branding.logos[0].backdrop,
    theme: (await facilitate(workshop)).welcome.workshop.stage.theme,
  };
}

const notesOf = async (workshop) => (await read(workshop, 'transfers')).transfers.map(({ key, note }) => [key, note]);

/** Runs the workshop, and returns what `assertTiedDay` needs. */
export async function recordTiedDay(ready) {
  const workshop = await runTiedDay(ready),
    { code, keys } = workshop;
  return { code, keys, content: await contentOf(workshop), transfers: await notesOf(workshop) };
}

export async function assertTiedDay({ listen }, { code, keys, content, transfers }) {
  const workshop = { listen, code, keys };
  assert.deepEqual(await contentOf(workshop), content);
  assert.deepEqual((await notesOf(workshop)).slice(0, transfers.length), transfers);
}
