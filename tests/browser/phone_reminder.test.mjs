// The reminder of a ballot that was filled in and not submitted.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { FORMS, agendaWith } from './phone/forms.mjs';
import { applyView, faultsOf } from './phone/layout.mjs';
import { tap } from './phone/tapping.mjs';
import { violations } from './room/axe.mjs';
import { Phone } from './room/phone.mjs';
import { facilitator, inEachEngine, server } from './room/suite.mjs';

const UNSENT = 'Vote not submitted yet.';
const SENT_WHILE_FILLED_IN = ['pairs', 'group-work'];

/** A phone whose clock stands still, and which notes what a screen reader is told. */
async function openPhone(place, t, names) {
  const running = await server(t, { ...agendaWith(...names), groups: [] }),
    desk = await facilitator(t, running),
    phone = await Phone.open(await place.context(t), running, { lang: 'en' });
  await phone.page.viewport(360, 640);
  await phone.isKnown();
  await phone.page.eval(() => {
    Object.assign(window, { now: Date.now(), spoken: [] });
    Date.now = () => window.now;
    new MutationObserver((changes) => {
      for (const { addedNodes } of changes) window.spoken.push(addedNodes[0].textContent);
    }).observe(document.querySelector('#status'), { childList: true });
  });
  return { desk, phone };
}

/** Moves the phone's clock on, and has the page drawn. @returns {Promise<string>} the reminder, if one is shown */
const idleFor = (phone, seconds) =>
  phone.page.eval((ms) => {
    window.now += ms;
    dispatchEvent(new Event('popstate'));
    const reminder = document.querySelector('.dock .reminder');
    return reminder.offsetWidth > 0 ? reminder.textContent : '';
  }, seconds * 1000);

const timesSpoken = (phone, text) =>
  phone.page.eval((wanted) => window.spoken.filter((one) => one.includes(wanted)).length, text);

inEachEngine(
  'an unsent ballot',
  (place) => {
    test('is pointed out after ten idle seconds, beside the points left, and aloud only once', async (t) => {
      const { desk, phone } = await openPhone(place, t, ['dots']);
      await desk.act('open', { item: 'dots' });
      await phone.seesPaper();
      assert.equal(await idleFor(phone, 11), '', 'untouched');
      await phone.marks({ points: { lab: 3 } });
      assert.equal(await idleFor(phone, 9), '');
      assert.equal(await idleFor(phone, 1), UNSENT);
      assert.match(await phone.page.eval(() => document.querySelector('.dock').innerText), /2 points left/);
      assert.deepEqual(await violations(phone.page), []);

      await phone.marks({ points: { design: 2 } });
      assert.equal(await idleFor(phone, 9), '', 'a touch starts the wait again');
      assert.equal(await idleFor(phone, 1), UNSENT);
      assert.equal(await timesSpoken(phone, UNSENT), 1);

      await phone.send();
      await phone.seesState('counted');
      await phone.takesUp();
      assert.equal(await idleFor(phone, 11), '', 'nothing differs from what was submitted');
      await phone.marks({ points: { lab: -1 } });
      assert.equal(await idleFor(phone, 11), UNSENT);
      assert.equal(await timesSpoken(phone, UNSENT), 2, 'a change is another ballot');
      for (const lang of ['ar', 'en']) {
        await applyView(phone, { width: 320, height: 568, percent: 200, lang, theme: 'light' });
        assert.deepEqual(await faultsOf(phone.page, { is_entered: true }), [], lang);
      }
    });

    test('is pointed out in every form that waits for Submit', async (t) => {
      const names = Object.keys(FORMS).filter((name) => !SENT_WHILE_FILLED_IN.includes(name)),
        { desk, phone } = await openPhone(place, t, names);
      for (const name of names) {
        await desk.act('open', { item: name });
        await phone.seesPaper();
        for (const step of FORMS[name].taps) await tap(phone, step, 'en');
        const reminder = await idleFor(phone, 10);
        assert.match(reminder, /not .*(submitted|sent)/i, name);
        assert.equal(await phone.page.eval(() => window.spoken.at(-1)), reminder, name);
        await desk.act('close', { item: name });
        await phone.seesView('closed');
      }
    });
  },
  ['chromium'],
);
