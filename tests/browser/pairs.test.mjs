// The part of the pair test that needs layout: a corrected slip neither moves nor shrinks the projector's chart.
// tests/plan/pairs.test.mjs compares the words.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { DAYS } from '../plan/pairs/days.mjs';
import { shortDiff } from '../plan/pairs/diff.mjs';
import { hold } from '../plan/pairs/hold.mjs';
import { Stage } from './room/people.mjs';
import { settle } from './room/settle.mjs';
import { inEachEngine, server } from './room/suite.mjs';

const SIZES = [
  [1024, 768],
  [1920, 1080],
];

/** The slips of each pair. The last has the longest history line. */
const PAIRS = [['clear-my-test'], ['open-test'], ['closed-test', 'option-forgotten-by-many', 'reworded']];

/** On the projector: the number of pages, and this page's rows from the top with their boxes in whole pixels. */
function readPage() {
  const boxOf = (node) => {
    const { x, y, width, height } = node.getBoundingClientRect();
    return [x, y, width, height].map(Math.round).join(' ');
  };
  return {
    pages: Number(/\d+$/.exec(document.querySelector('#scene .page')?.textContent) ?? 1),
    rows: [...document.querySelectorAll('.chart .row')]
      .sort((a, b) => a.dataset.position - b.dataset.position)
      .map((row) => {
        const label = row.querySelector('.row-label');
        return `${label.textContent} = ${row.dataset.count}, label at ${boxOf(label)}, row at ${boxOf(row)}`;
      }),
  };
}

async function readPages(meeting, stage) {
  const pages = [];
  do {
    if (pages.length > 0) {
      await meeting.act({ do: 'show', page: pages.length + 1 });
      await stage.seesPage(pages.length + 1);
    }
    await settle(stage.page);
    pages.push(await stage.page.eval(readPage));
  } while (pages.length < pages[0].pages);
  if (pages.length > 1) {
    await meeting.act({ do: 'show', page: 1 });
    await stage.seesPage(1);
  }
  return pages;
}

/** @returns {Promise<Record<string, object[]>>} the chart's pages at each moment, in each language and size */
async function chartsOf(context, running, slips) {
  const charts = {};
  async function look(meeting, step, moment) {
    running.useWorkshop(meeting.workshop);
    await meeting.act({ do: 'show', page: 1 }); // which stops the pages from turning by themselves
    await meeting.stage.reloadWhenCounted();
    for (const lang of ['ar', 'en']) {
      const stage = await Stage.open(context, running, { lang });
      await stage.shows({ item: meeting.vote(step).id, status: moment });
      await stage.sees('the chart has rows', () => !!document.querySelector('.chart .row'));
      for (const [width, height] of SIZES) {
        await stage.page.viewport(width, height);
        await stage.sees('the window is resized', (wanted) => innerWidth === wanted, width);
        charts[`${moment}, ${lang}, ${width}×${height}`] = await readPages(meeting, stage);
      }
      await stage.page.close();
    }
  }
  const day = hold(running.ready, DAYS.priorities, slips, look);
  await day.next(); // these slips need no night
  (await day.next()).value.close();
  return charts;
}

const linesOf = (pages) => pages.flatMap(({ rows }, at) => [`page ${at + 1} of ${pages.length}`, ...rows]).join('\n');

inEachEngine('a corrected slip on the projector', (place) => {
  test('the chart has the rows, positions and pages of a clean day', async (t) => {
    const running = await server(t, null),
      context = await place.context(t);
    await context.page(); // WebKit ends its session when the last window closes
    const clean = await chartsOf(context, running, []);
    for (const pages of Object.values(clean)) assert.ok(pages.flatMap(({ rows }) => rows).length >= 9);
    for (const slips of PAIRS)
      await t.test(slips.join('+'), async () => {
        const differences = Object.entries(await chartsOf(context, running, slips))
          .filter(([view, pages]) => linesOf(pages) !== linesOf(clean[view]))
          .map(([view, pages]) => `* ${view}\n${shortDiff(linesOf(clean[view]), linesOf(pages))}`);
        if (differences.length > 0) assert.fail(differences.join('\n'));
      });
  });
});
