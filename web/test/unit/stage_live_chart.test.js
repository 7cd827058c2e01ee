// What the next tally changes in a chart that stays on the projector.

import { words } from '#words/core+result+swot+pages+phone/scores+sheet+pictures+wall+stage';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { compileFunction } from 'node:vm';

import { build } from 'esbuild';
import { parseHTML } from 'linkedom';

import { pageWords } from '../../build/words.mjs';
import { createI18n } from '../../shared/i18n.js';
import { liveScaleEnd } from '../../stage/charts/live_scale.js';
import { tell } from '../../stage/pictures/told.js';
import { closedVote } from './forms.js';

const { outputFiles } = await build({
  stdin: {
    contents: `export { h, options, render } from 'preact';
      export { ProjectorContext } from './context.js';
      export { BarChart } from './charts/bar_chart.jsx';
      export { ColumnChart } from './charts/column_chart.jsx';`,
    resolveDir: fileURLToPath(new URL('../../stage', import.meta.url)),
  },
  bundle: true,
  write: false,
  format: 'iife',
  globalName: 'page',
  jsx: 'automatic',
  jsxImportSource: 'preact',
  plugins: [pageWords()],
});
const page = compileFunction(`${outputFiles[0].text}; return page;`)();

const { document } = parseHTML('<html><body></body></html>');
globalThis.document = document;
const i18n = createI18n(words);
i18n.setLang('en');

const IDS = ['A', 'B', 'C'];
const POINTS = { dots: 5, cap: 3 };

/** A vote whose options have these scores. */
function toldOf(method, params, values, { final = false, decision } = {}) {
  const total = values.reduce((sum, value) => sum + value, 0),
    result = {
      scores: Object.fromEntries(IDS.map((id, at) => [id, values[at]])),
      base: { value: total },
      ranking: IDS,
      winners: [],
      turnout: { counted: total },
      decision,
    };
  return tell({ item: closedVote(method, { params }), tally: { round: 1, result }, final }, i18n);
}

/** @returns {(told: object) => Element} draws each result over the last one */
function openChart(Chart) {
  const root = document.createElement('div'),
    pager = { set() {}, page: 0 },
    projector = { i18n, pager, pagesChanged() {}, still: true, measure: (text, size) => (text.length * size) / 2 },
    labels = { size: 40, pitch: 500, lines: IDS.map((id) => [id]) };
  return (told) => {
    const chart = page.h(Chart, { told, before: null, box: { width: 1728, height: 720 }, labels });
    page.render(page.h(page.ProjectorContext.Provider, { value: projector }, chart), root);
    return root;
  };
}

const lengthsIn = (root) =>
  [...root.querySelectorAll('.fill')].map((bar) => Number(/[\d.]+/.exec(bar.parentNode.style.transform)));

for (const name of ['BarChart', 'ColumnChart'])
  for (const [method, params] of [
    ['dots', POINTS],
    ['plurality', {}],
  ])
    test(`the first ballots add to their own bars, and the final result fills the track (${name}, ${method})`, () => {
      const draw = openChart(page[name]),
        [first, second] = [
          [2, 1, 0],
          [10, 1, 3],
        ].map((values) => lengthsIn(draw(toldOf(method, params, values)))),
        final = lengthsIn(draw(toldOf(method, params, [2, 1, 0], { final: true })));
      assert.equal(second[1], first[1]);
      assert.ok(first[0] > 50 && Math.abs(second[0] - 5 * first[0]) < 1, `from ${first} to ${second}`);
      assert.ok(final[0] > 4 * first[0], `from ${first} to ${final}`);
    });

test('a ballot renders only the rows that it changes', (t) => {
  const draw = openChart(page.BarChart),
    { diffed } = page.options,
    rendered = [];
  draw(toldOf('dots', POINTS, [7, 1, 3]));
  t.after(() => (page.options.diffed = diffed));
  page.options.diffed = (node) => {
    if (node.props?.['data-option']) rendered.push(node.props['data-option']);
    diffed(node);
  };
  for (let points = 2; points <= 12; points++) {
    const root = draw(toldOf('dots', POINTS, [7, points, 3]));
    assert.deepEqual(rendered.splice(0), ['B']);
    assert.equal(root.querySelector('[data-option="B"] .figure').textContent, String(points));
  }
  draw(toldOf('dots', POINTS, [7, 16, 3]));
  assert.deepEqual(rendered, IDS, 'a new scale changes all');
});

test('the first scale holds five ballots that all favour one option', () => {
  const endOf = (method, params) => liveScaleEnd(toldOf(method, params, [1, 0, 0]));
  assert.equal(endOf('dots', POINTS), 15);
  assert.equal(endOf('dots', { dots: 5 }), 25);
  assert.equal(endOf('allocation', { total: 100 }), 500);
  assert.equal(endOf('quadratic', { credits: 99 }), 45);
  assert.equal(endOf('star', { max: 5 }), 25);
  assert.equal(endOf('borda', {}), 15);
  assert.equal(endOf('approval', {}), 10);
});

test('the scale then rises in few steps, and the longest bar keeps about two thirds of it', () => {
  const ends = new Set();
  for (let highest = 15; highest <= 1000; highest++) {
    const end = liveScaleEnd(toldOf('dots', POINTS, [1, highest, 0]));
    assert.ok(highest <= end && highest > 0.65 * end, `${highest} of ${end}`);
    ends.add(end);
  }
  assert.ok(ends.size <= 12, `${ends.size} steps`);
});

test('values that do not add up, and votes beside a required majority, get no room', () => {
  assert.equal(liveScaleEnd(toldOf('schulze', {}, [2, 1, 0])), null);
  assert.equal(liveScaleEnd(toldOf('plurality', {}, [2, 1, 0], { decision: { is: 'adopted', needed: 2 } })), null);
});
