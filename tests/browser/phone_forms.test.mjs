// Every ballot form, filled in by tapping where its labels are: the log has the intended ballot, and the layout holds at every size.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isDeepStrictEqual } from 'node:util';

import { until } from '../support/until.mjs';
import { FORMS, agendaWith, isSecret } from './phone/forms.mjs';
import { VIEWS, applyView, faultsOf } from './phone/layout.mjs';
import { submit, tap } from './phone/tapping.mjs';
import { expectedOf, walkThrough } from './phone/walk.mjs';
import { storedBallots } from './room/ballots.mjs';
import { Phone } from './room/phone.mjs';
import { recount } from './room/recount.mjs';
import { few, sampled } from './room/sampling.mjs';
import { errorsOf } from './room/skipped_checks.mjs';
import { facilitator, inEachEngine, server } from './room/suite.mjs';

const NAMES = Object.keys(FORMS);

/** Waits until the log has the form's ballot, besides those of the other voters. A secret one is there only after the close. */
function seesInLog(running, name, other_ballots = []) {
  const { ballot } = FORMS[name];
  async function logged() {
    const entries = isSecret(name)
      ? recount(await running.log('jsonl')).entries.filter(({ type }) => type === 'opened')
      : await storedBallots(running);
    const ballots = entries
      .filter(({ item }) => item === name)
      .map((entry) => Object.fromEntries(Object.keys(ballot).map((key) => [key, entry.ballot[key]])));
    for (const other of other_ballots) {
      const at = ballots.findIndex((each) => isDeepStrictEqual(each, other));
      if (at >= 0) ballots.splice(at, 1);
    }
    return ballots;
  }
  return until(`the log has the ballot of ${name}`, async () => isDeepStrictEqual((await logged()).at(-1), ballot), {
    tell: async () => JSON.stringify(await logged()),
  });
}

inEachEngine(
  'a ballot that is filled in by its visible labels',
  (place) => {
    test('is in the log as intended, in each form', async (t) => {
      const running = await server(t, agendaWith(...NAMES)),
        desk = await facilitator(t, running),
        phone = await Phone.open(await place.context(t), running, { group: 'tanneries' });
      await phone.page.viewport(360, 640);
      for (const [at, name] of NAMES.entries()) {
        const lang = (at + place.engine.length) % 2 ? 'en' : 'ar';
        await phone.setsLanguage(lang);
        await desk.act('open', { item: name });
        await phone.sees(
          `${name} is shown`,
          () => !!document.querySelector('[data-view="vote"] :is(.paper, [data-option])'),
        );
        for (const step of FORMS[name].taps) await tap(phone, step, lang);
        await submit(phone, name, lang);
        if (name === 'group-work') await seesInLog(running, name);
        else await phone.seesState('counted');
        await desk.act('close', { item: name });
        await seesInLog(running, name);
        await phone.seesView('closed');
      }
      assert.deepEqual(errorsOf(phone.page), []);
    });
  },
  few().filter((engine) => engine !== 'chromium'), // in Chromium, the tests below fill in each form and read the log
);

inEachEngine(
  'a form alone in its workshop',
  (place) => {
    for (const [at, name] of NAMES.entries())
      test(`${name} fits small screens and large text, and is in the log as intended`, async (t) => {
        const faults = [];
        let turn = at;
        await walkThrough(await place.context(t), name, async (phone, state, { running, desk, other_ballots }) => {
          // By default: the views that are promised whole options or the one with the least room, and one other.
          const views = sampled(VIEWS, [
            ...(state === 'empty' ? [VIEWS[3], VIEWS[5]] : [VIEWS[2]]),
            VIEWS[(turn += 5) % VIEWS.length],
          ]);
          for (const view of views) {
            await applyView(phone, view);
            const found = await faultsOf(phone.page, expectedOf(name, state, view));
            faults.push(...found.map((fault) => `${state}, ${view.name}: ${fault}`));
          }
          if (state === 'sent' && name !== 'group-work') await phone.seesState('counted');
          if (state !== 'results') {
            await applyView(phone, { ...VIEWS[3], lang: at % 2 ? 'en' : 'ar' });
            return;
          }
          await seesInLog(running, name, other_ballots);
          await desk.act('hide', { item: name });
          await phone.seesView('closed');
          faults.push(...phone.page.errors);
        });
        assert.deepEqual(faults, []);
      });
  },
  ['chromium'],
);
