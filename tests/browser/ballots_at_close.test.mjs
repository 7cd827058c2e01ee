// A complete ballot that nobody submitted counts when its vote closes, or when the phone is locked.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { connect } from '../support/client.mjs';
import { FORMS, agendaWith } from './phone/forms.mjs';
import { tap } from './phone/tapping.mjs';
import { storedBallots } from './room/ballots.mjs';
import { Desk, Phone } from './room/people.mjs';
import { atEnd, facilitator, inEachEngine, server } from './room/suite.mjs';
import { Witness } from './room/witness.mjs';

const SENT = 'Your answer was submitted automatically.';
const ALL_POINTS = { points: { lab: 3, design: 2 } };

const ballotsIn = async (running, id) =>
  (await storedBallots(running)).flatMap(({ item, ballot }) => (item === id ? [ballot] : []));

async function workshop(t, names) {
  const running = await server(t, { ...agendaWith(...names), groups: [] });
  return { running, remote: await facilitator(t, running) };
}

inEachEngine('an unsent ballot at the close', (place) => {
  async function phoneAt(t, ...names) {
    const { running, remote } = await workshop(t, names),
      phone = await Phone.open(await place.context(t), running, { lang: 'en' });
    await phone.isKnown();
    await remote.act('open', { item: names[0] });
    await phone.seesPaper();
    return { running, remote, phone };
  }

  test('counts if it is complete, with no further press in the console, and the phone says so', async (t) => {
    const { running, phone } = await phoneAt(t, 'dots');
    await phone.marks(ALL_POINTS);
    await phone.page.reload();
    await phone.seesPaper();
    await phone.isHeard();
    assert.deepEqual(await ballotsIn(running, 'dots'), [], 'a reload sends nothing');
    const desk = await Desk.open(await place.context(t), running);
    await desk.switchesTo('present');
    await desk.seesStatus('open');
    await desk.closes();
    await phone.seesTextIn('.slip[data-stamp="counted"]', SENT);
    assert.deepEqual(await ballotsIn(running, 'dots'), [ALL_POINTS]);
  });

  test('is sent when the phone is locked, unless it is a text', async (t) => {
    const { running, remote, phone } = await phoneAt(t, 'ideas', 'dots');
    await phone.marks({ words: ['A fair'] });
    await phone.locksAndUnlocks();
    await remote.act('open', { item: 'dots' });
    await phone.sees('the points', () => !!document.querySelector('[data-points]'));
    await phone.marks(ALL_POINTS);
    await phone.locksAndUnlocks();
    await phone.sees('the receipt', () => !!document.querySelector('[data-action="receipts"]:not([hidden])'));
    assert.deepEqual([await ballotsIn(running, 'dots'), await ballotsIn(running, 'ideas')], [[ALL_POINTS], []]);
  });
});

inEachEngine(
  'closing a vote',
  (place) => {
    test('collects the complete ballot of every form, and no other', async (t) => {
      const complete = ['choice', 'allocation', 'budget', 'stars', 'pairs', 'ideas', 'categories', 'number', 'secret'],
        names = [...complete, 'approval', 'dots', 'quadratic', 'ranking'],
        { running, remote } = await workshop(t, names),
        phone = await Phone.open(await place.context(t), running, { lang: 'en' });
      for (const name of names) {
        await remote.act('open', { item: name });
        await phone.seesPaper();
        for (const step of FORMS[name].taps) await tap(phone, step, 'en');
        await phone.isHeard();
        await remote.act('close', { item: name });
        await phone.seesView('closed');
        assert.equal(await phone.state(), complete.includes(name) ? 'counted' : 'draft', name);
      }
    });

    test('collects from a phone without a WebSocket', async (t) => {
      const { running, remote } = await workshop(t, ['ideas']),
        witness = await Witness.open(running.port);
      atEnd(t, () => witness.close());
      witness.breakSockets('refused');
      await remote.act('open', { item: 'ideas' });
      const phone = await Phone.open(await place.context(t), running, { port: witness.port, lang: 'en' });
      await phone.hearsBy('requests');
      await phone.seesPaper();
      await phone.marks({ words: ['A fair'] });
      await phone.isHeard();
      await remote.act('close', { item: 'ideas' });
      assert.deepEqual(await ballotsIn(running, 'ideas'), [{ words: ['A fair'] }]);
    });

    test('asks only those who hold a draft, ends without their answer, and can skip them', async (t) => {
      const names = ['choice', 'donut', 'dots'],
        { running, remote } = await workshop(t, names);
      for (const item of names) await remote.act('open', { item });
      const silent = await connect(running, { drafts: names }),
        other = await connect(running, {}),
        asked = ({ messages }) => messages.filter(({ type }) => type === 'collect').map(({ item }) => item);
      atEnd(t, () => [silent, other].forEach((one) => one.close()));
      await remote.act('close', { item: 'choice', collect: false });
      await Promise.all(['close', 'reveal'].map((command) => remote.act(command, { item: 'donut' })));
      await remote.act('countdown', { item: 'dots', seconds: 1, then: 'close' });
      await silent.waitFor('the timer has closed the vote', ({ items }) =>
        items?.some(({ id, status }) => id === 'dots' && status === 'closed'),
      );
      assert.deepEqual([asked(silent), asked(other)], [['donut', 'dots'], []]);
    });
  },
  ['chromium'],
);
