// Pages in a browser that cannot run them, and the assistant's page without what the oldest phones lack.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { agendaOf, poll } from '../support/agenda.mjs';
import { assistantKey } from '../support/assistant.mjs';
import { Desk } from './room/people.mjs';
import { facilitator, inEachEngine, server } from './room/suite.mjs';

const pathsOf = ({ code }) => [
  `/desk/${code}?view=assistant`,
  `/desk/${code}`,
  `/stage/${code}`,
  `/records/${code}`,
  '/check',
];
const has = (selector) => !!document.querySelector(selector);

/** @param {(page: any) => Promise<void>} prepare */
const showsMessage = (place, prepare) => async (t) => {
  const running = await server(t, agendaOf([poll('lunch')])),
    page = await (await place.context(t)).page();
  await prepare(page);
  for (const path of pathsOf(running)) {
    await page.raw.goto(`http://127.0.0.1:${running.port}${path}`);
    for (const text of ['تعذّر تشغيل هذه الصفحة', 'This page could not start'])
      assert.ok(await page.raw.getByText(text).isVisible(), path);
  }
};

inEachEngine(
  'a page with JavaScript off',
  (place) =>
    test(
      'says that it cannot start',
      showsMessage(place, async () => {}),
    ),
  ['chromium'],
  { scripts: false },
);

inEachEngine(
  'in an old browser',
  (place) => {
    test(
      'a page whose script fails says so',
      showsMessage(place, (page) => page.raw.addInitScript('delete self.Map')),
    );

    test('a page that starts never shows that message', async (t) => {
      const running = await server(t, agendaOf([poll('lunch')])),
        page = await (await place.context(t)).page();
      await page.raw.addInitScript(() => {
        const look = () => (self.shown ||= !!document.getElementById('start-failure')?.offsetHeight);
        new MutationObserver(look).observe(document, { subtree: true, childList: true, attributes: true });
      });
      for (const path of pathsOf(running)) {
        await page.raw.goto(`http://127.0.0.1:${running.port}${path}`);
        assert.deepEqual(
          await page.eval(() => [self.shown, document.getElementById('start-failure')]),
          [false, null],
          path,
        );
      }
    });

    test('the assistant opens and closes a dialog without showModal', async (t) => {
      const running = await server(
          t,
          agendaOf([{ id: 'ideas', kind: 'vote', as: 'cards', title: 'Ideas', method: 'words' }]),
        ),
        assistant = new Desk(await (await place.context(t)).page());
      await (await facilitator(t, running)).act('open', { item: 'ideas' });
      await assistant.page.raw.addInitScript(
        'delete HTMLDialogElement.prototype.showModal; delete HTMLDialogElement.prototype.close; delete AbortSignal.timeout',
      );
      await assistant.page.open(
        `http://127.0.0.1:${running.port}/desk/${running.code}?view=assistant#key=${await assistantKey(running)}`,
      );
      await assistant.click('[data-act="flip-chart"]');
      await assistant.sees('the dialog', has, '.dialog-backdrop > dialog[open]');
      await assistant.click('[data-act="close-dialog"]');
      await assistant.sees('no dialog', has, 'body:not(:has(.dialog-backdrop))');
    });
  },
  ['chromium'],
);
