// The no-JavaScript forms on small screens with enlarged text. With SAWT_SHOTS=FOLDER, each is also saved as a picture.

import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';

import { kindsAgenda } from './room/kinds.mjs';
import { facilitator, inEachEngine, server } from './room/suite.mjs';

const SCREENS = [
  [320, 568],
  [360, 640],
];
const FONT_SIZES = [16, 21, 32];

/** One vote for each kind of form and of scale. */
function everyForm() {
  const whole = kindsAgenda(),
    vote = (method, id = method, more = {}) => ({ ...whole.items.find((one) => one.id === method), id, ...more });
  const usual =
      'approval dots borda pairwise_comparison pb_greedy score agreement majority_judgment priority_matrix words',
    labels = { low: { ar: 'غير مفيد', en: 'Unnecessary' }, high: { ar: 'ضروري', en: 'Indispensable' } };
  const items = [
    ...usual.split(' ').map((method) => vote(method)),
    vote('plurality', 'named', { secrecy: 'named' }),
    vote('score', 'short', { params: { min: -2, max: 2 } }),
    vote('score', 'labelled', { params: { min: 1, max: 5, ...labels } }),
    vote('score', 'typed', { params: { min: 0, max: 100, ...labels } }),
    vote('plurality', 'sheets', { method: 'sheets', options: [{ id: '1', text: 'Tanning' }] }),
  ];
  return { ...whole, groups: [], settings: {}, items };
}

/** Runs in the page. @returns {string[]} */
function layoutFaults() {
  const faults = [],
    boxOf = (node) => node.getBoundingClientRect(),
    all = (selector) => [...document.querySelectorAll(selector)],
    { clientWidth, scrollWidth } = document.documentElement;
  if (scrollWidth > clientWidth) faults.push('the page scrolls sideways');
  for (const target of all('a, button, select, textarea, .tick, .cell, [type="text"], [type="tel"]')) {
    const { width, height } = boxOf(target);
    if (Math.min(width, height) < 47.9) faults.push(`${target.outerHTML.slice(0, 60)} is ${width} × ${height}`);
  }
  for (const set of all('fieldset:not(:has(fieldset, .tick))')) {
    const boxes = [...set.querySelectorAll('.cell:has([value]:not([value=""]))')].map(boxOf),
      share = (side) => boxes.every((box) => Math.abs(box[side] - boxes[0][side]) < 1);
    if (!share('top') && !share('left')) faults.push('a scale wraps');
  }
  // Apart from the margins of a card and a radio button, a word may use the whole screen.
  const line = clientWidth - 96,
    walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (walker.nextNode())
    for (const { 0: word, index } of walker.currentNode.data.matchAll(/[\p{L}\p{M}\p{N}_]{2,}/gu)) {
      const range = new Range();
      range.setStart(walker.currentNode, index);
      range.setEnd(walker.currentNode, index + word.length);
      const pieces = [...range.getClientRects()],
        is_broken = pieces.some(({ top, height }) => top - pieces[0].top > height / 2);
      if (is_broken && pieces.reduce((sum, { width }) => sum + width, 0) < line) faults.push(`"${word}" is broken`);
    }
  return [...new Set(faults)];
}

/** Runs in the page: enters something in the first control. @returns {boolean} whether Submit is then on the screen */
function showsSubmit() {
  const input = document.querySelector('form input:not([type="hidden"], [name="name"])');
  if (input.type === 'radio' || input.type === 'checkbox') input.checked = true;
  else input.value = '1';
  input.scrollIntoView({ block: 'center' });
  const { top, bottom } = document.querySelector('[value="send"]').getBoundingClientRect();
  return top >= 0 && bottom <= innerHeight;
}

inEachEngine(
  'the no-JavaScript forms',
  (place) => {
    for (const lang of ['ar', 'en'])
      test(`fit small screens with enlarged text (${lang})`, async (t) => {
        const plan = everyForm(),
          running = await server(t, plan),
          desk = await facilitator(t, running),
          page = await (await place.context(t)).page(),
          fonts = await page.raw.context().newCDPSession(page.raw),
          address = `http://127.0.0.1:${running.port}/plain/${running.code}?lang=${lang}`,
          faults = [];
        async function look(name, has_submit) {
          for (const [width, height] of SCREENS)
            for (const size of FONT_SIZES) {
              await page.viewport(width, height);
              await fonts.send('Page.setFontSizes', { fontSizes: { standard: size } });
              assert.equal(await page.eval(() => getComputedStyle(document.documentElement).fontSize), `${size}px`);
              const found = await page.eval(layoutFaults),
                where = `${name}-${lang}-${width}-${size}`;
              if (has_submit && !(await page.eval(showsSubmit))) found.push('Submit is out of sight');
              if (process.env.SAWT_SHOTS) await page.screenshot(join(process.env.SAWT_SHOTS, `${where}.png`));
              faults.push(...found.map((fault) => `${where}: ${fault}`));
            }
        }
        async function presses(value, view) {
          await page.click(`[value="${value}"]`);
          await page.raw.waitForSelector(`[data-view="${view}"]`);
          await page.raw.waitForLoadState();
        }
        await page.open(`${address}&still=1`);
        await look('front', false);
        await presses('join', 'wait');
        for (const { id } of plan.items) {
          await desk.act('open', { item: id });
          await page.open(`${address}&still=1&item=${id}&table=1&show=paper`);
          await look(id, true);
          if (id === 'priority_matrix') {
            await presses('abstain', 'discard');
            await look('discard', false);
            await presses('back', 'paper');
            await presses('send', 'receipt');
            await look('receipt', false);
          }
          await desk.act('close', { item: id });
        }
        assert.deepEqual(faults, []);
      });
  },
  ['chromium'],
);
