// Fits HTML text to the screen by measuring it, because only the browser knows where a line breaks.
//
// The element with the hook's `ref` gets the layout's CSS variables. It is, or contains, boxes of class "fit" whose size does not depend
// on their content. Each box has one child. The children of a "fit-items" element inside it may be spread over pages. Text of
// class "fit-exempt" clips itself and is not measured. Clamped text of class "fit-lines" is shortened only in the smallest type.

import { useLayoutEffect, useRef, useState } from 'preact/hooks';

import { useProjector } from './context.js';
import { bestLayout, isLegible, pageStarts, unit } from './fit.js';

/** @typedef {import('./fit.js').Layout} Layout */
/** @typedef {ReturnType<typeof useFit>} Fit */

/** The classes of what is on another page. Screen readers still have it. */
export const OFF_PAGE = 'off-page visually-hidden';

const TEXT_BLOCKS = ':is(li, p, h1, h2, dt, dd, .clamped):not(.fit-exempt)';

/** The classes of a list's item. @param {number[]} starts @param {number} page @param {number} index of the item */
export const pageClass = (starts, page, index) =>
  index >= starts[page] && index < (starts[page + 1] ?? Infinity) ? '' : OFF_PAGE;

/** Whether a word is wider than its line, or a text has more lines than it may. @param {Element} box */
const losesText = (box) =>
  [...box.querySelectorAll(TEXT_BLOCKS)].some(
    (node) =>
      node.scrollWidth > node.clientWidth + 1 ||
      (node.matches('.fit-lines') &&
        node.scrollHeight > node.clientHeight + parseFloat(getComputedStyle(node).fontSize)),
  );

/** Compares boxes, because Cairo's glyphs reach far out of their lines and count as overflow. @param {Element} box */
function paginate(box) {
  const content = /** @type {HTMLElement} */ (box.firstElementChild),
    excess = content.offsetHeight - box.clientHeight - 1, // a pixel for rounding
    loses_text = content.scrollWidth > box.clientWidth + 1 || losesText(box);
  const items = /** @type {HTMLElement[]} */ ([...box.querySelectorAll('.fit-items > *')]);
  if (excess <= 0 || items.length === 0) return { starts: [0], is_cut: loses_text || excess > 0 };
  const extents = items.map(({ offsetTop, offsetHeight }) => ({ top: offsetTop, bottom: offsetTop + offsetHeight })),
    height = Math.max(...extents.map(({ bottom }) => bottom)) - extents[0].top - excess - 1;
  return {
    starts: pageStarts(extents, height),
    is_cut: loses_text || extents.some(({ top, bottom }) => bottom - top > height),
  };
}

/** Applies the best layout. @param {HTMLElement} root @param {Layout[]} layouts @param {boolean} is_whole */
function fit(root, layouts, is_whole) {
  const boxes = root.matches('.fit') ? [root] : [...root.querySelectorAll('.fit')],
    hidden = [...root.querySelectorAll('.off-page')];
  const apply = (/** @type {Layout} */ layout) => {
    for (const [name, value] of Object.entries(layout)) root.style.setProperty(`--${name}`, String(value));
    return boxes.map(paginate);
  };
  const pagesWith = (/** @type {Layout} */ layout) =>
    apply(layout).reduce((pages, { starts, is_cut }) => (is_cut ? Infinity : pages + starts.length - 1), 1);
  root.toggleAttribute('data-measuring', true);
  for (const node of hidden) node.classList.remove('visually-hidden');
  // A word is broken only if it is too long even in the smallest legible type.
  root.toggleAttribute('data-whole-words', true);
  root.toggleAttribute('data-whole-words', pagesWith(layouts.filter(isLegible).reverse()[0]) < Infinity);
  const starts = apply(bestLayout(layouts, pagesWith, is_whole)).map((box) => box.starts);
  for (const node of hidden) node.classList.add('visually-hidden');
  root.toggleAttribute('data-measuring', false);
  return starts;
}

/**
 * Measures again only when the content, the language, the size or the fonts have changed, and never starts from an earlier result.
 * @param {unknown} content everything that affects the layout; compared as JSON
 * @param {Layout[]} layouts from the roomiest to the most compact
 * @param {boolean} [is_whole] small type is better than a second page
 */
export function useFit(content, layouts, is_whole = false) {
  const { i18n, measure } = useProjector();
  const ref = useRef(/** @type {HTMLDivElement | null} */ (null)),
    key = JSON.stringify([layouts, is_whole, i18n.lang, i18n.digits, content]);
  const [fitted, setFitted] = useState({ key: '', starts: [[0]], width: Infinity });
  useLayoutEffect(() => {
    const root = ref.current,
      [choices, whole] = JSON.parse(key);
    if (!root) return undefined;
    let size = '';
    const run = () => {
      const now = [root.clientWidth, root.clientHeight, innerWidth, innerHeight].join();
      if (now === size) return;
      size = now;
      setFitted({ key, starts: fit(root, choices, whole), width: root.clientWidth / unit() });
    };
    run();
    const observer = new ResizeObserver(run);
    observer.observe(root);
    return () => observer.disconnect();
  }, [key, measure]);
  return {
    ref,
    /** Of the content that was fitted last. */
    key: fitted.key,
    is_current: fitted.key === key,
    /** In units of --u. */
    width: fitted.width,
    /** Of the box that has the most. */
    pages: Math.max(1, ...fitted.starts.map(({ length }) => length)),
    /** The first item of each page of a box. @param {number} [box] */
    startsOf: (box = 0) => fitted.starts[box] ?? [0],
  };
}
