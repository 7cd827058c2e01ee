// The chart on the screen as an SVG file that needs nothing else: with its question, its styles, its font and its pictures.

import { LINE_HEIGHT, WEIGHT, wrap } from './charts/text_layout.js';

const SVG = 'http://www.w3.org/2000/svg';
const MARGIN = 56;
const INHERITED = [
  'fill',
  'stroke',
  'stroke-width',
  'stroke-dasharray',
  'stroke-linecap',
  'stroke-linejoin',
  'fill-opacity',
  'font-size',
  'font-weight',
  'paint-order',
];
const FONTS = ['/fonts/cairo-latin.woff2', '/fonts/cairo-arabic.woff2'];

/** @param {string} url @returns {Promise<string>} */
async function dataUrlOf(url) {
  const reader = new FileReader();
  reader.readAsDataURL(await (await fetch(url)).blob());
  return new Promise((resolve) => (reader.onloadend = () => resolve(String(reader.result))));
}

/** @param {string} tag @param {Record<string, string | number>} attributes @param {...(Node | string)} children */
function element(tag, attributes, ...children) {
  const node = document.createElementNS(SVG, tag);
  for (const [name, value] of Object.entries(attributes)) node.setAttribute(name, String(value));
  node.append(...children);
  return node;
}

/** Office and most editors know neither style sheets nor colour functions, so styles become plain attributes. @param {string} value */
const portable = (value) =>
  value
    .replace(/url\("?.*#(\w+)"?\)/, 'url(#$1)')
    .replace(
      /color\(srgb ([\d. e-]+)\)/,
      (_, parts) => `rgb(${parts.split(' ').map((/** @type {string} */ part) => Math.round(255 * Number(part)))})`,
    );

/** @param {Element} node @param {CSSStyleDeclaration} [around] the parent's style @returns {Element} */
function styledCopy(node, around) {
  const style = getComputedStyle(node),
    own = [...node.attributes].filter(({ name }) => !/^(class|style|role|aria-.*)$/.test(name));
  const copy = element(node.tagName, Object.fromEntries(own.map(({ name, value }) => [name, value])));
  for (const name of INHERITED)
    if (style.getPropertyValue(name) !== around?.getPropertyValue(name))
      copy.setAttribute(name, portable(style.getPropertyValue(name)));
  if (style.opacity !== '1') copy.setAttribute('opacity', style.opacity);
  if (style.textDecorationLine !== 'none') copy.setAttribute('text-decoration', style.textDecorationLine);
  if (/** @type {SVGElement} */ (node).style.transform) copy.setAttribute('transform', style.transform);
  for (const child of node.childNodes)
    copy.append(child instanceof Element ? styledCopy(child, style) : child.cloneNode());
  return copy;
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
export async function chartImage({ i18n, pager, measure }, turnTo) {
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
          direction,
          fill: portable(color),
          'font-size': size,
          'font-weight': weight,
          'text-anchor': direction === i18n.dir ? 'start' : 'end',
        };
      for (const line of wrap(
        /** @type {HTMLElement} */ (node).innerText.replace(/\s*\n\s*/g, between),
        width,
        (text) => measure(text, size, weight),
      )) {
        parts.push(element('text', { ...look, x: MARGIN + (i18n.dir === 'rtl' ? width : 0), y: y + size }, line));
        y += size * LINE_HEIGHT * 1.1;
      }
    }
  }
  addTexts('#scene .question', 56, WEIGHT.bold);
  addTexts('#scene .heading :is(.verdict, .annulled li)', 36, WEIGHT.medium);
  for (const chart of pages) {
    const [, height] = sizeOf(chart);
    for (const [name, value] of Object.entries({ x: MARGIN, y: y + 24, width, height, overflow: 'visible' }))
      chart.setAttribute(name, String(value));
    for (const image of chart.querySelectorAll('image'))
      image.setAttribute('href', await dataUrlOf(image.getAttribute('href') ?? ''));
    parts.push(chart);
    y += height + 40;
  }
  addTexts('#scene .status-line', 26, WEIGHT.regular, ' · ');

  const size = { width: width + 2 * MARGIN, height: Math.round(y + MARGIN / 2) },
    fonts = await Promise.all(FONTS.map(dataUrlOf)),
    faces = fonts.map((url, at) => `@font-face{font-family:Cairo${at};font-weight:200 1000;src:url(${url})}`);
  const root = element(
    'svg',
    { ...size, viewBox: `0 0 ${size.width} ${size.height}`, 'font-family': 'Cairo0, Cairo1, Cairo, Arial, sans-serif' },
    element('font-faces', {}, ...faces),
    element('rect', { ...size, fill: '#fff' }),
    ...parts,
  );
  // The page's policy would refuse a <style> element, even one that is never shown.
  return {
    ...size,
    svg: new XMLSerializer().serializeToString(root).replace(/(<\/?)font-faces>/g, '$1style>'),
  };
}
