// Nothing is printed before its fonts have loaded. WebKit leaves out text whose font is still loading.

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';

import { openWorkshop } from '../plan/vote_log.mjs';
import { poll } from '../support/agenda.mjs';
import { lanName } from '../support/packages.mjs';
import { until } from '../support/until.mjs';
import { startGroup } from './engines/webkit.mjs';
import { Desk } from './room/people.mjs';
import { Person } from './room/person.mjs';
import { fontsWhenPrinting } from './room/printing.mjs';
import { few } from './room/sampling.mjs';
import { atEnd, inEachEngine } from './room/suite.mjs';

const PRINT_IN_WEBKIT = fileURLToPath(new URL('engines/print_in_webkit.py', import.meta.url));
const PRINT_BUTTON = '[data-act="download-pdf"]';
const ALL_LOADED = ['loaded', 'loaded', 'loaded'];

/** An Arabic vote that ends with 39 and 26 points. @param {import('node:test').TestContext} t */
async function closedVote(t) {
  const options = ['مختبر', 'تصميم', 'Export'].map((text, index) => ({ id: `o${index}`, text })),
    params = { dots: 5, cap: 3, seats: 2 },
    vote = poll('v', { title: 'ما أولويات القطاع؟', method: 'dots', role: 'priorities', params, options }),
    day = await openWorkshop(t, [vote], Array(13).fill({}), { languages: ['ar'] });
  await day.vote('v', Array(13).fill({ points: { o0: 3, o1: 2 } }));
  await day.act('close', { item: 'v' });
  return day.server;
}

inEachEngine(
  'printing',
  (place) => {
    test('the result waits for every font, and each font has the range that it has in the pages', async (t) => {
      const desk = await Desk.open(await place.context(t), await closedVote(t), { mode: 'results' }),
        fonts = await fontsWhenPrinting(desk, PRINT_BUTTON);
      assert.deepEqual(
        fonts.map(({ status }) => status),
        ALL_LOADED,
      );
      assert.deepEqual(
        fonts.map(({ unicodeRange }) => unicodeRange),
        await desk.page.eval(() => [...document.fonts].map(({ unicodeRange }) => unicodeRange)),
      );
    });

    test("the organisers' page waits for every font", async (t) => {
      const records = new Person(await (await place.context(t)).page());
      await records.page.open((await closedVote(t)).address('records'));
      assert.deepEqual(
        (await fontsWhenPrinting(records, '[data-act="print"]')).map(({ status }) => status),
        ALL_LOADED,
      );
    });

    if (place.engine === 'webkit')
      test('the PDF from the print dialog has the options, the points and the check code', async (t) => {
        const server = await closedVote(t),
          url = server.address('desk').replace(lanName, '127.0.0.1').replace('#', '?mode=results#'),
          pdf = join(server.folder, 'printed.pdf'),
          env = { DISPLAY: place.browser.display, GTK_PRINT_BACKENDS: 'file', NO_AT_BRIDGE: '1', LC_ALL: 'C.UTF-8' };
        // The system's Python has the bindings.
        const printer = startGroup('/usr/bin/python3', [PRINT_IN_WEBKIT, url, PRINT_BUTTON, pdf], {
          stdio: ['ignore', 'ignore', 'inherit'],
          env: { ...process.env, ...env },
        });
        atEnd(t, printer.stop);
        const { stdout } = await until('the PDF is written', () => promisify(execFile)('pdftotext', [pdf, '-']), {
          timeoutMs: 60_000,
        });
        const text = stdout.normalize('NFKC'); // the PDF has Arabic presentation forms
        for (const wanted of [/تصميم/, /Export/, /^\W*39\W*$/m, /^\W*26\W*$/m, /[\dA-Z]{4}-[\dA-Z]{4}/])
          assert.match(text, wanted);
      });
  },
  few('chromium', 'webkit'),
);
