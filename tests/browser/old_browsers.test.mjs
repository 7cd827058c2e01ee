// Pages in a browser that cannot run them, and pages without what the oldest phones lack.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { agendaOf, poll } from '../support/agenda.mjs';
import { assistantKey } from '../support/assistant.mjs';
import { Desk, Phone } from './room/people.mjs';
import { settle } from './room/settle.mjs';
import { facilitator, inEachEngine, server, voters } from './room/suite.mjs';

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

    test("a phone without color-mix() draws a rating's bars in the same shades", async (t) => {
      const rating = { ...poll('rate'), method: 'score', params: { min: 1, max: 5 } },
        running = await server(t, agendaOf([rating])),
        desk = await facilitator(t, running);
      await desk.act('open', { item: 'rate' });
      for (const [at, voter] of (await voters(t, running, Array(5).fill(null))).entries()) {
        voter.cast('rate', { scores: { [rating.options[0].id]: at + 1 } });
        await voter.settled();
      }
      for (const command of ['close', 'reveal']) await desk.act(command, { item: 'rate' });

      /** The colours in a corner of each part, where its number is not. */
      async function shadesWith(function_name) {
        const phone = new Phone(await (await place.context(t)).page());
        await phone.page.raw.route(/\/m\/results/, async (route) => {
          const script = await running.get(new URL(route.request().url()).pathname);
          await route.fulfill({ contentType: 'text/javascript', body: script.replaceAll('color-mix', function_name) });
        });
        await phone.page.open(running.address('phone'));
        await phone.sees('the bars are drawn', () => document.querySelectorAll('.bar-part').length >= 5);
        await settle(phone.page);
        return phone.page.eval(
          async (bytes) => {
            const image = await createImageBitmap(new Blob([new Uint8Array(bytes)])),
              canvas = new OffscreenCanvas(innerWidth, innerHeight).getContext('2d');
            canvas.drawImage(image, 0, 0, innerWidth, innerHeight);
            return [...document.querySelectorAll('.bar-part')].flatMap((part) => {
              const { x, y } = part.getBoundingClientRect();
              return [...canvas.getImageData(x + 4, y + 4, 1, 1).data];
            });
          },
          [...(await phone.page.screenshot())],
        );
      }
      const usual = await shadesWith('color-mix'),
        old = await shadesWith('unknown-mix');
      assert.ok(new Set(usual).size > 5, 'the parts differ in colour');
      assert.ok(
        usual.every((value, at) => Math.abs(value - old[at]) <= 2),
        `${usual} against ${old}`,
      );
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
