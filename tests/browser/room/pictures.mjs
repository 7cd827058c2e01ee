// How the tests of the wall's pictures turn them, wait for them, and see whether they fit.

import { readPage } from '../whole_workshop/page_probes.mjs';
import { settle } from './settle.mjs';

/** A key as the board sends it, whatever its layout makes of it. */
export const press = (stage, key, code = key) =>
  stage.page.eval(
    (init) =>
      void document.body.dispatchEvent(new KeyboardEvent('keydown', { ...init, bubbles: true, cancelable: true })),
    { key, code },
  );

export const face = (stage, wanted) =>
  stage.sees(
    `the stage shows the ${wanted}`,
    (name) => document.querySelector('.results')?.dataset.face === name,
    wanted,
  );

/** The texts that are clipped or covered, once the page is drawn. */
export async function outside(stage) {
  await settle(stage.page);
  return (await stage.page.eval(readPage, { address: 'no address', is_fixed: true, changing: 'time' })).faults;
}

/**
 * The chart's rows from first to last, once the numbers have counted up. `length` is the visible part of a bar and `size` that of the
 * label, in pixels.
 */
export async function chartRows(stage) {
  await settle(stage.page);
  return stage.page.eval(() =>
    [...document.querySelectorAll('.chart [data-option]')]
      .sort((a, b) => a.dataset.position - b.dataset.position)
      .map((row) => {
        const label = row.querySelector('.row-label'),
          bar = row.querySelector('.fill'),
          scale = Math.abs(label.getScreenCTM().d);
        return {
          id: row.dataset.option,
          outcome: row.dataset.outcome,
          rank: row.querySelector('.rank')?.textContent,
          values: [...row.querySelectorAll('.value-label text')].map(({ textContent }) => textContent),
          size: parseFloat(getComputedStyle(label).fontSize) * scale,
          length: bar && new DOMMatrix(getComputedStyle(bar.parentNode).transform).e * scale,
        };
      }),
  );
}
