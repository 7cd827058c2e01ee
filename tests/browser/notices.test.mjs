// Notices on the results page and in the console's preview. plan/screen_messages.test.mjs covers the other screens.

import { test } from 'node:test';

import { StrategyDay } from '../plan/strategy_day.mjs';
import { poll } from '../support/agenda.mjs';
import { Desk, Records } from './room/people.mjs';
import { inEachEngine } from './room/suite.mjs';

/** Runs in the page: adds a notice to every round that arrives from now on. */
function injectNotice() {
  const { parse } = JSON,
    notice = { kind: 'unknown-kind', message: { say: 'notice_annulled_round', why: { text: 'INJECTED' } } };
  JSON.parse = (text) =>
    parse(text, (name, value) =>
      name === 'rounds' && value[0]?.status ? value.map((round) => ({ ...round, notices: [notice] })) : value,
    );
}

inEachEngine('notices', (place) => {
  test('a notice of an unknown kind is on the results page', async (t) => {
    const day = await StrategyDay.open(t, { languages: ['en'], items: [poll('vote', { decides: true })] }),
      records = await Records.open(await place.context(t), day.running);
    await records.page.eval(injectNotice);
    await day.holds(
      'vote',
      [...'aabab'].map((choice) => ({ choice })),
    );
    await records.sees('the notice', () =>
      [...document.querySelectorAll('[data-notice=unknown-kind]')].some(
        (node) => node.checkVisibility() && node.textContent.includes('INJECTED'),
      ),
    );
  });

  test('the console draws a reopened vote’s chart, without the notices that only staff get', async (t) => {
    const day = await StrategyDay.open(t, { languages: ['en'], items: [poll('vote', { decides: true })] });
    await day.holds('vote', [{ choice: 'b' }]);
    await day.holds(
      'vote',
      [...'baa'].map((choice) => ({ choice })),
    );
    const desk = await Desk.open(await place.context(t), day.running);
    await desk.sees('the notice', () => !!document.querySelector('[data-notice=reopening-decided]'));
    await desk.sees('the projector’s preview', () => {
      const page = document.querySelector('iframe')?.contentDocument;
      return page?.querySelector('.heading') && !page.querySelector('[data-notice]');
    });
  });
});
