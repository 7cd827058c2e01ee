// The tablet that goes round: one person after the other votes on it and leaves nothing behind.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { agendaOf, poll } from '../support/agenda.mjs';
import { agenda } from './room/agenda.mjs';
import { violations } from './room/axe.mjs';
import { Link } from './room/link.mjs';
import { Phone } from './room/people.mjs';
import { sampled } from './room/sampling.mjs';
import { atEnd, facilitator, inEachEngine, server } from './room/suite.mjs';

/** A workshop with one open vote, and the tablet's address as the desk shows it. */
async function hall(t, item = 'one') {
  const running = await server(t, agenda());
  const desk = await facilitator(t, running);
  if (item) await desk.act('open', { item });
  const { pages } = await desk.connection.waitFor('the welcome', ({ type }) => type === 'welcome');
  const { hash } = new URL(pages.tablet.url);
  return { running, desk, hash };
}

async function tabletAt(place, t, address) {
  const tablet = new Phone(await (await place.context(t)).page());
  await tablet.page.open(address);
  return tablet;
}

const next = async (tablet) => {
  await tablet.seesView('pass');
  await tablet.click('[data-action="next-person"]');
};

const countsOf = async (running, item) =>
  (await running.results()).items.find(({ id }) => id === item).rounds[0].result.scores;

inEachEngine('a tablet that goes round', (place) => {
  test('asks each person for the group, counts them, and forgets them; also after a reload', async (t) => {
    const { running, desk, hash } = await hall(t);
    const tablet = await tabletAt(place, t, running.address('phone') + hash);
    for (const [group, choice] of [
      ['tanneries', 'lab'],
      ['designers', 'export'],
    ]) {
      await tablet.joins(group);
      await tablet.seesPaper();
      assert.deepEqual(await tablet.marked(), {}, 'the paper is as new');
      await tablet.marks({ choice });
      await tablet.send();
      await tablet.seesView('pass');
      assert.ok(!(await tablet.page.eval(() => document.querySelector('main').innerText)).includes('مختبر'));
      await next(tablet);
    }
    await tablet.seesView('group');
    assert.deepEqual(
      await tablet.page.eval(() => Object.keys(localStorage).filter((key) => /drafts|sent|receipts|group/.test(key))),
      [],
    );
    await tablet.page.reload();
    await tablet.joins('showrooms');
    await desk.act('lock');
    await tablet.marks({ choice: 'lab' });
    await tablet.send();
    await next(tablet);
    await tablet.joins('showrooms');
    await tablet.marks({ choice: 'lab' });
    await tablet.send();
    await tablet.seesView('pass');
    await desk.act('close', { item: 'one' });
    assert.deepEqual(
      await countsOf(running, 'one'),
      { lab: 3, design: 0, training: 0, export: 1 },
      'behind a locked door too',
    );
    const { channels } = (await running.results()).items.find(({ id }) => id === 'one').rounds[0];
    assert.equal(channels.tablet, 4);
    await next(tablet);
    await tablet.seesView('rest');
    await desk.act('open', { item: 'several' });
    await tablet.seesView('group');
  });

  test('asks about a repeated name, and opens the next paper-only vote without the thanks', async (t) => {
    const running = await server(t, agendaOf([poll('named', { secrecy: 'named' }), poll('later')])),
      desk = await facilitator(t, running),
      { pages } = await desk.connection.waitFor('the welcome', ({ type }) => type === 'welcome');
    await desk.act('open', { item: 'named' });
    const tablet = await tabletAt(place, t, running.address('phone') + new URL(pages.tablet.url).hash);
    for (const [choice, answer] of [['a'], ['b', 'correct-earlier'], ['b', 'other-person']]) {
      if (answer) await next(tablet);
      await tablet.seesPaper();
      await tablet.page.eval(() => {
        const field = document.querySelector('[data-name]');
        field.value = 'Sample name';
        field.dispatchEvent(new Event('input'));
      });
      await tablet.marks({ choice });
      await tablet.click('[data-action="send"]');
      if (answer) await tablet.click(`[data-action="${answer}"]`);
    }
    await tablet.seesView('pass');
    await desk.act('close', { item: 'named' });
    assert.deepEqual(await countsOf(running, 'named'), { a: 0, b: 2 });
    await desk.act('paper', { item: 'later', mode: 'only' });
    await desk.act('open', { item: 'later' });
    await tablet.seesView('vote');
  });

  test('a phone whose ballot waited during the change to paper says that it was not counted', async (t) => {
    const { running, desk } = await hall(t),
      link = await Link.open({ port: running.port });
    atEnd(t, () => link.close());
    const phone = await tabletAt(place, t, running.address('phone', { port: link.port }));
    await phone.joins('tanneries');
    await phone.marks({ choice: 'lab' });
    await phone.sees('its connection', () => document.body.dataset.link === 'socket');
    link.stall();
    await phone.send();
    await desk.act('paper', { item: 'one', mode: 'only' });
    link.flow();
    await phone.sees(
      'the refusal',
      () => !!document.querySelector('[data-view="paper-only"] [data-refusal]')?.offsetParent,
    );
  });

  test('begins anew where somebody walked away, and is not passed on before the vote is counted', async (t) => {
    const { running, hash } = await hall(t);
    const link = await Link.open({ port: running.port });
    atEnd(t, () => link.close());
    const tablet = await tabletAt(place, t, running.address('phone', { port: link.port }) + hash);
    await tablet.joins('tanneries');
    await tablet.marks({ choice: 'lab' });
    await tablet.click('[data-action="begin-anew"]');
    await tablet.joins('designers');
    await tablet.seesPaper();
    assert.deepEqual(await tablet.marked(), {});
    link.stall();
    await tablet.marks({ choice: 'design' });
    await tablet.send();
    await tablet.seesState('kept');
    assert.equal(await tablet.page.eval(() => !!document.querySelector('[data-action="next-person"]')), false);
    await tablet.sees(
      'nobody is asked to begin anew meanwhile',
      () => !document.querySelector('[data-action="begin-anew"]')?.offsetParent,
    );
    link.flow();
    await tablet.seesView('pass');
    await (await facilitator(t, running)).act('close', { item: 'one' });
    assert.deepEqual(await countsOf(running, 'one'), { lab: 0, design: 1, training: 0, export: 0 });
  });
});

inEachEngine(
  'a tablet and axe',
  (place) => {
    for (const lang of sampled(['ar', 'en', 'fr', 'es'], ['ar', 'es']))
      test(`has nothing that keeps anybody out (${lang})`, async (t) => {
        const { running, desk, hash } = await hall(t, null);
        const tablet = await tabletAt(place, t, running.address('phone', { lang }) + hash);
        const accessible = async (view) => {
          await tablet.seesView(view);
          assert.deepEqual(await violations(tablet.page), [], view);
        };
        await accessible('rest');
        await desk.act('open', { item: 'one' });
        await accessible('group');
        await tablet.joins('tanneries');
        await accessible('vote');
        await tablet.marks({ choice: 'lab' });
        await tablet.send();
        await accessible('pass');
      });
  },
  ['chromium'],
);
