// The chart on the screen as an SVG file that needs nothing else: with its question, its styles, its font and its pictures.

import { EMBEDDED_FONTS } from '../shared/chart_png.js';
import { LINE_HEIGHT, WEIGHT, wrap } from './charts/text_layout.js';
import { FONT_SCALE } from './portable_svg.js';
import { element, paintAttributes, styledCopy, textElement } from './svg_copy.js';

const MARGIN = 56;
const LEFT_TO_RIGHT_MARK = '\u200e';
const FALLBACK_FONTS = 'Arial, sans-serif';

/** @param {string} url @returns {Promise<string>} '' if the server has no such file; rejects on any other failure */
async function dataUrlOf(url) {
  const response = await fetch(url),
    reader = new FileReader();
  if (response.status === 404) return '';
  if (!response.ok) throw new Error(`status ${response.status} for ${url}`);
  reader.readAsDataURL(await response.blob());
  return new Promise((resolve) => (reader.onloadend = () => resolve(String(reader.result))));
}

/** Office programs try only the first font of a list. They skip an attribute selector, and so get the fallback. */
async function fontStyles() {
  const faces = EMBEDDED_FONTS.map(async ({ family, url }) => {
    const source = await dataUrlOf(url);
    return `@font-face{font-family:${family};font-weight:200 1000;unicode-range:U+0-6EF,U+6FA-FFFF;size-adjust:${(100 / FONT_SCALE).toFixed(2)}%;src:url(${source})}`;
  });
  const families = [...EMBEDDED_FONTS.map(({ family }) => family), FALLBACK_FONTS].join(', ');
  return `${(await Promise.all(faces)).join('')}[data-embedded-fonts]{font-family:${families}}`;
}

/** @param {Element} node @param {string} between replaces its line breaks */
function textOf(node, between) {
  const text = /** @type {HTMLElement} */ (node).innerText.trim().replace(/\s*\n\s*/g, between),
    code = node.querySelector('bdi.code')?.textContent;
  // After Arabic letters, the halves of a code that begins with digits would change places.
  return code ? text.replace(code, `${LEFT_TO_RIGHT_MARK}$&`) : text;
}

/** A copy of the chart once it has stopped changing: fonts load, and a word cloud is laid out in steps. */
async function settledChart() {
  for (let last = '', unchanged = 0, tries = 0; ; tries++) {
    await new Promise((resolve) => setTimeout(() => requestAnimationFrame(resolve), 30));
    await document.fonts.ready;
    const chart = document.querySelector('#scene svg.chart'),
      now = chart ? new XMLSerializer().serializeToString(chart) : '';
    unchanged = now === last && !document.querySelector('.chart-area:empty') ? unchanged + 1 : 0;
    last = now;
    if (unchanged >= 3 || tries > 200) return chart && styledCopy(chart);
  }
}

/**
 * A chart of several pages gets them one under the other.
 * @param {import('./context.js').Projector} projector @param {(page: number) => void} turnTo from 1
 * @returns {Promise<import('../shared/chart_images.js').ChartImage | null>} null if the view has no chart
 */
async function compose({ i18n, pager, measure }, turnTo) {
  const pages = [];
  for (let page = 1; page === 1 || page <= pager.pages; page++) {
    turnTo(page);
    const chart = await settledChart();
    if (chart) pages.push(chart);
  }
  if (pages.length === 0) return null;
  const sizeOf = (/** @type {Element} */ chart) =>
      (chart.getAttribute('viewBox') ?? '').split(' ').slice(2).map(Number),
    [width] = sizeOf(pages[0]),
    parts = /** @type {Element[]} */ ([]);
  let y = MARGIN;
  /** @param {string} selector @param {number} size @param {number} weight */
  function addTexts(selector, size, weight, between = ' ') {
    for (const node of document.querySelectorAll(selector)) {
      const { color, direction } = getComputedStyle(node.querySelector(':scope > [dir]') ?? node),
        look = {
          ...paintAttributes('fill', color),
          'font-weight': weight,
        },
        anchor = direction === i18n.dir ? 'start' : 'end',
        x = MARGIN + (i18n.dir === 'rtl' ? width : 0);
      for (const line of wrap(textOf(node, between), width, (text) => measure(text, size, weight))) {
        parts.push(textElement(line, { size, direction, anchor }, { ...look, x, y: y + size }));
        y += size * LINE_HEIGHT * 1.1;
      }
    }
  }
  addTexts('#scene .question', 56, WEIGHT.bold);
  addTexts('#scene .heading :is(.verdict, .verdict-detail, .annulled li)', 36, WEIGHT.medium);
  for (const chart of pages) {
    const [, height] = sizeOf(chart);
    for (const [name, value] of Object.entries({ x: MARGIN, y: y + 24, width, height, overflow: 'visible' }))
      chart.setAttribute(name, String(value));
    for (const image of chart.querySelectorAll('image')) {
      const url = await dataUrlOf(image.getAttribute('href') ?? '');
      if (url) image.setAttribute('href', url);
      else image.remove();
    }
    parts.push(chart);
    y += height + 40;
  }
  addTexts('#scene .status-line', 26, WEIGHT.regular, ' · ');

  const size = { width: width + 2 * MARGIN, height: Math.round(y + MARGIN / 2) };
  const root = element(
    'svg',
    { ...size, viewBox: `0 0 ${size.width} ${size.height}`, 'font-family': FALLBACK_FONTS, 'data-embedded-fonts': '' },
    element('font-faces', {}, await fontStyles()),
    element('rect', { ...size, fill: '#fff' }),
    ...parts,
  );
  // The page's policy would refuse a <style> element, even one that is never shown.
  return {
    ...size,
    svg: new XMLSerializer().serializeToString(root).replace(/(<\/?)font-faces>/g, '$1style>'),
  };
}

/**
 * @param {import('./context.js').Projector} projector @param {(page: number) => void} turnTo from 1
 * @returns {Promise<import('../shared/chart_images.js').Reply>}
 */
export function chartImage(projector, turnTo) {
  // The image has a white ground, whatever colours the system forces on pages.
  document.documentElement.style.setProperty('forced-color-adjust', 'none');
  return compose(projector, turnTo).catch(() => 'failed');
}
