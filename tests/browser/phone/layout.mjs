// The sizes that the phone page is checked at, and what must hold at each.

import { settle } from '../room/settle.mjs';
import { readPage } from '../whole_workshop/page_probes.mjs';

const SIZES = { small: [320, 568], usual: [360, 640], landscape: [640, 360], keyboard: [360, 330] };

/** Every size with every text size, and every other pair of size, text size, language and theme at least once. */
export const VIEWS = Object.entries(SIZES).flatMap(([size, [width, height]], row) =>
  [100, 130, 200].map((percent, column) => {
    const lang = (row + column) % 2 ? 'en' : 'ar',
      theme = (Math.floor(row / 2) + (column === 1 ? 1 : 0)) % 2 ? 'dark' : 'light';
    return { name: `${size}-${percent}-${lang}-${theme}`, width, height, percent, lang, theme };
  }),
);

/** Only Chromium can set the text size. @param {import('../room/phone.mjs').Phone} phone @param {(typeof VIEWS)[0]} view */
export async function applyView(phone, { width, height, percent, lang, theme }) {
  const { page } = phone;
  await page.viewport(width, height);
  await page.raw.emulateMedia({ colorScheme: theme });
  await phone.setsLanguage(lang);
  await page.protocol.send('Page.setFontSizes', { fontSizes: { standard: Math.round(0.16 * percent) } });
  await phone.sees('the buttons take taps', () => !document.querySelector('.resting'));
  await settle(page);
  await page.eval(() => {
    scrollTo(0, 0);
    dispatchEvent(new Event('resize')); // a browser sends none for another text size
  });
}

/** In the page. @param {{is_entered?: boolean, least_options?: number}} expected */
function phoneFaults({ is_entered, least_options }) {
  const faults = [],
    shown = (selector) =>
      [...document.querySelectorAll(selector)].filter((each) => each.checkVisibility({ visibilityProperty: true })),
    boxOf = (element) => element.getBoundingClientRect(),
    nameOf = (element) => `${element.localName}.${element.classList[0] ?? ''} "${element.textContent.slice(0, 24)}"`;
  const isOnTop = (element) => {
    const { left, right, top, bottom } = boxOf(element);
    return [top + 3, bottom - 3].every((y) => element.contains(document.elementFromPoint((left + right) / 2, y)));
  };
  if (document.documentElement.scrollWidth > innerWidth) faults.push('the page scrolls sideways');

  const main_buttons = shown('.dock .button-act');
  if (is_entered && (main_buttons.length !== 1 || !isOnTop(main_buttons[0])))
    faults.push('no single main button is in view');

  for (const target of shown(
    'button, a, select, textarea, summary, label.option, label.cell, .slider-marks, .handle, [data-more], input:not(.visually-hidden)',
  )) {
    const { width, height } = boxOf(target);
    if (Math.min(width, height) < 47.5)
      faults.push(`${nameOf(target)} is ${Math.round(width)} by ${Math.round(height)}`);
  }
  for (const icon of shown('.step svg')) if (boxOf(icon).width < 16) faults.push('a button has no icon');

  for (const scale of shown('.scale')) {
    const boxes = [...scale.querySelectorAll('[data-value]')].map(boxOf),
      rows = new Set(boxes.map(({ top }) => Math.round(top))).size;
    if (rows !== 1 && rows !== boxes.length) faults.push('a scale wraps');
  }

  // A line is the page's width without its margins and the padding of one row.
  const line = Math.min(innerWidth, boxOf(document.querySelector('main')).width) - 50,
    walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const node = walker.currentNode;
    if (node.parentElement.closest('.visually-hidden, script, style')) continue;
    for (const { 0: word, index } of node.data.matchAll(/[\p{L}\p{M}]{2,}/gu)) {
      const range = document.createRange();
      range.setStart(node, index);
      range.setEnd(node, index + word.length);
      const parts = [...range.getClientRects()].filter(({ width }) => width > 0.5);
      if (
        new Set(parts.map(({ top }) => Math.round(top))).size > 1 &&
        parts.reduce((sum, { width }) => sum + width, 0) < line
      )
        faults.push(`"${word}" is broken`);
    }
  }

  const options = shown('.view-vote :is(.option, .rating)'),
    whole = options.filter(isOnTop),
    end = Math.min(innerHeight, ...shown('.dock').map((dock) => boxOf(dock).top));
  if (whole.length < least_options) faults.push(`only ${whole.length} whole options are in view`);
  if (
    options.some((option) => boxOf(option).bottom > end + 4) &&
    !shown('[data-more]').length &&
    !document.activeElement.matches('.input')
  )
    faults.push('nothing says that more options follow');
  return faults;
}

/** @param {any} page @param {Parameters<typeof phoneFaults>[0]} expected @returns {Promise<string[]>} */
export async function faultsOf(page, expected) {
  const { faults, placeholders } = await page.eval(readPage, { address: '://', is_fixed: false, changing: 'time' });
  // With text at 200%, a whole line has room for little more than a word.
  const is_largest = await page.eval(() => getComputedStyle(document.documentElement).fontSize === '32px'),
    overlaps = faults.filter((fault) => !(is_largest && fault.includes('has one word per line')));
  return [...overlaps, ...placeholders, ...(await page.eval(phoneFaults, expected)), ...page.errors];
}
