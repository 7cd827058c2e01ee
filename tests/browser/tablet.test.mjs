// The tablet that goes round: one person after the other votes on it and leaves nothing behind. It is also where paper slips are typed in.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { until } from '../support/until.mjs';
import { agenda } from './room/agenda.mjs';
import { settle, violations } from './room/axe.mjs';
import { Link } from './room/link.mjs';
import { Phone } from './room/people.mjs';
import { few, sampled } from './room/sampling.mjs';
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
    assert.deepEqual(
      await countsOf(running, 'one'),
      { lab: 3, design: 0, training: 0, export: 1 },
      'behind a locked door too',
    );
    const { channels } = (await running.results()).items.find(({ id }) => id === 'one').rounds[0];
    assert.equal(channels.tablet, 4);
    await desk.act('close', { item: 'one' });
    await next(tablet);
    await tablet.seesView('rest');
    await desk.act('open', { item: 'several' });
    await tablet.seesView('group');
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
    assert.deepEqual(await countsOf(running, 'one'), { lab: 0, design: 1, training: 0, export: 0 });
  });

  test('takes a paper slip with four keys, and a written one without the mouse', async (t) => {
    const { running, desk, hash } = await hall(t);
    const tablet = await tabletAt(place, t, running.address('phone') + hash);
    for (const option of [2, 3, 3]) {
      await tablet.seesView('group');
      await tablet.page.press('1');
      await tablet.seesView('vote');
      await tablet.page.press(String(option));
      await tablet.page.press('Enter');
      await tablet.seesView('pass');
      await tablet.page.press('Enter');
    }
    assert.deepEqual(await countsOf(running, 'one'), { lab: 0, design: 1, training: 2, export: 0 });
    await desk.act('close', { item: 'one' });
    const ideas = { id: 'ideas', kind: 'vote', method: 'words', as: 'cards', title: 'ideas', params: { max_words: 2 } };
    await desk.act('add', { what: ideas });
    await desk.act('open', { item: 'ideas' });
    await tablet.seesView('group');
    await tablet.page.press('1');
    await tablet.seesPaper();
    for (const key of ['L', 'a', 'b', 'Enter', '2', 'Enter']) await tablet.page.press(key);
    await tablet.seesView('pass');
    assert.deepEqual(await countsOf(running, 'ideas'), { 2: 1, lab: 1 });
  });
});

inEachEngine(
  'paper slips',
  (place) => {
    test('are all counted while the server is slow, numbered, and the last one can be typed again', async (t) => {
      const { running, desk, hash } = await hall(t);
      const link = await Link.open({ port: running.port });
      atEnd(t, () => link.close());
      const tablet = await tabletAt(place, t, running.address('phone', { port: link.port }) + hash);
      const types = async (keys) => {
        for (const key of keys.split(' ')) await tablet.page.press(key);
      };
      const rests = (count) =>
        tablet.sees(
          `${count} slips are recorded, and the next can begin`,
          (n) =>
            document.querySelector('[data-slips]').textContent.endsWith(` ${n}`) &&
            !!document.querySelector('[data-view="group"]'),
          count,
        );
      await tablet.seesView('group');
      link.stall();
      await types('1 1 Enter Enter 2 2 Enter 1 3 Enter Enter');
      link.flow();
      await rests(3);
      assert.deepEqual(await countsOf(running, 'one'), { lab: 1, design: 1, training: 1, export: 0 });
      await types('Backspace 2 4 Enter Enter');
      await until('the correction is counted', async () => (await countsOf(running, 'one')).export === 1);
      await rests(3);
      assert.deepEqual(await countsOf(running, 'one'), { lab: 1, design: 1, training: 0, export: 1 });

      link.stall();
      await types('1 1 Enter Enter 1 2 Enter');
      await desk.act('close', { item: 'one' });
      await desk.act('open', { item: 'several' });
      link.flow();
      await tablet.sees('entry has stopped', () => !!document.querySelector('[data-action="resume"]').offsetParent);
    });

    // A digit once chose by place: on a shuffled paper another option than the slip's, and "12" was the first and the second.
    test('are counted for the number on the wall, on a long and shuffled paper too', async (t) => {
      const { running, desk, hash } = await hall(t, null);
      const options = Array.from({ length: 12 }, (_, at) => ({ id: `o${at + 1}`, text: `Project ${at + 1}` }));
      const what = {
        id: 'long',
        kind: 'vote',
        method: 'dots',
        params: { dots: 5 },
        shuffle: true,
        title: 'Which?',
        options,
      };
      await desk.act('add', { what });
      await desk.act('open', { item: 'long' });
      const tablet = await tabletAt(place, t, running.address('phone') + hash);
      await tablet.joins('tanneries');
      await tablet.seesPaper();
      for (const key of [...['12', '3', '01', '10', '1'].join(''), 'Enter']) await tablet.page.press(key);
      await tablet.seesView('pass');
      const given = Object.entries(await countsOf(running, 'long')).filter(([, dots]) => dots > 0);
      assert.deepEqual(Object.fromEntries(given), { o1: 2, o3: 1, o10: 1, o12: 1 });
    });
  },
  few('chromium'),
);

inEachEngine(
  'a tablet and axe',
  (place) => {
    for (const lang of sampled(['ar', 'en', 'fr', 'es'], ['ar', 'es']))
      test(`has nothing that keeps anybody out (${lang})`, async (t) => {
        const { running, desk, hash } = await hall(t, null);
        const tablet = await tabletAt(place, t, running.address('phone', { lang }) + hash);
        const accessible = async (view) => {
          await tablet.seesView(view);
          await settle(tablet.page);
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
