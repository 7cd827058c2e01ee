// What an Office program draws from a chart's XML: the labels, each bar's length and fill, and the numbers as formatted.

/** @typedef {import('./compare.mjs').DrawnRow} DrawnRow */
/** @typedef {(reference: string) => (string | number | null)[]} Cells the values of a range, from the XML that refers to it */

const ENTITIES = { amp: '&', lt: '<', gt: '>', quot: '"', '#39': "'", apos: "'" };

/** Without the characters that only set the direction. */
export const plain = (text) => String(text ?? '').replace(/[\u200e\u200f\u202a-\u202e\u2066-\u2069]/gu, '');
export const decoded = (xml) => plain(xml).replace(/&(amp|lt|gt|quot|#39|apos);/g, (_, name) => ENTITIES[name]);

/** The content of each element with this name. */
export const elements = (xml, tag) =>
  [...String(xml ?? '').matchAll(new RegExp(`<${tag}(?: [^>]*)?(?<!/)>(.*?)</${tag}>`, 'gs'))].map(
    ([, inner]) => inner,
  );
const element = (xml, tag) => elements(xml, tag)[0];
const without = (xml, ...tags) =>
  tags.reduce((rest, tag) => rest.replace(new RegExp(`<${tag}>.*?</${tag}>`, 'gs'), ''), xml);
const setting = (xml, tag) => new RegExp(`<${tag} val="([^"]*)"`).exec(xml ?? '')?.[1];
const numberIn = (xml, tag) => (setting(xml, tag) === undefined ? undefined : Number(setting(xml, tag)));

/** The values that a chart stores in itself. @type {Cells} */
export function cachedCells(reference) {
  const cells = Array(numberIn(reference, 'c:ptCount') ?? 0).fill(null);
  for (const [, at, value] of reference.matchAll(/<c:pt idx="(\d+)"[^>]*><c:v>(.*?)<\/c:v>/gs))
    cells[at] = decoded(value);
  return cells;
}

/** Undefined for no fill. */
function fillOf(xml) {
  const colour = setting(without(element(xml, 'c:spPr') ?? '', 'a:ln'), 'a:srgbClr');
  return colour && `#${colour}`;
}

/** The number as a format such as `#,##0.0#` prints it. Office keeps the point even if no digit follows. */
function formatted(value, code = 'General') {
  if (code === 'General') return String(Number(value.toPrecision(10)));
  const [pattern] = decoded(code).split(';'),
    is_percentage = /(?<!["\\])%/.test(pattern),
    [, point = '', required = '', optional = ''] = /(\.)(0*)(#*)/.exec(pattern) ?? [];
  const text = (is_percentage ? 100 * value : value).toLocaleString('en', {
    useGrouping: pattern.includes(','),
    minimumFractionDigits: required.length,
    maximumFractionDigits: required.length + optional.length,
  });
  return text + (text.includes('.') ? '' : point) + (is_percentage ? '%' : '');
}

/** @param {string} xml of a series @param {Cells} cells */
function readSeries(xml, cells) {
  const own = without(xml, 'c:dPt', 'c:dLbls'),
    labels = element(xml, 'c:dLbls') ?? '',
    common = without(labels, 'c:dLbl'),
    forPoint = (tag, at) => elements(xml, tag).find((each) => numberIn(each, 'c:idx') === at),
    range = (tag) => (element(own, tag) === undefined ? [] : cells(element(own, tag))),
    numbers = (tag) => range(tag).map((value) => (value === null || value === '' ? null : Number(value))),
    formatIn = (label) => /<c:numFmt formatCode="([^"]*)"/.exec(label ?? '')?.[1];
  const values = numbers('c:val');
  return {
    name: plain(range('c:tx')[0] ?? decoded(element(element(own, 'c:tx'), 'c:v'))),
    categories: range('c:cat').map(plain),
    values,
    point: { x: numbers('c:xVal'), y: numbers('c:yVal') },
    fill: (at) => fillOf(forPoint('c:dPt', at) ?? element(own, 'c:marker') ?? own),
    label(at) {
      const label = forPoint('c:dLbl', at);
      if (setting(label, 'c:delete') === '1' || (values[at] ?? null) === null) return '';
      if (label?.includes('<a:t>')) return decoded(elements(label, 'a:t').join(''));
      return setting(label ?? common, 'c:showVal') === '1'
        ? formatted(values[at], formatIn(label) ?? formatIn(common))
        : '';
    },
  };
}

/** Splits "[rank. ][★ ]Name[ (notes)]". @param {string} label @param {{id: string, text: {en: string}}[]} options */
function readLabel(label, options) {
  const [, number, star, rest] = /^(?:(\d+)\. )?(★ )?(.*)$/s.exec(label),
    option = options.find(({ text }) => rest === text.en || rest.startsWith(`${text.en} (`));
  return { id: option?.id ?? label, number, is_marked: star !== undefined, text: rest.slice(option?.text.en.length) };
}

const limitsOf = (axis) => ({ min: numberIn(axis, 'c:min'), max: numberIn(axis, 'c:max') });

function readPlane(xml, series, options) {
  const [along, up] = elements(xml, 'c:valAx').map(limitsOf),
    shareOf = (value, { min, max }) => (value - min) / (max - min);
  return series
    .filter(({ point }) => point.x.length <= 1)
    .map(({ name, point: { x, y }, fill }) => ({
      ...readLabel(name, options),
      colour: fill(0),
      point: (x[0] ?? null) === null ? undefined : { x: shareOf(x[0], along), y: shareOf(y[0], up) },
    }));
}

function readStacks(series, options) {
  return series[0].categories.map((category, at) => {
    const row = readLabel(category, options);
    let end = 0;
    const parts = series.map(({ values, fill }) => ({ from: end, to: (end += values[at] ?? 0), colour: fill(at) }));
    return {
      ...row,
      cells: row.text.replace(/^ \(|\)$/g, '').split(/, | · /),
      parts: parts.filter(({ colour }) => colour),
    };
  });
}

/** Bars grow from where the category axis crosses. An axis without a maximum ends near the chart's own longest bar. */
function readBars(xml, [series], options) {
  const axis = element(xml, 'c:valAx'),
    categories = element(xml, 'c:catAx'),
    limits = limitsOf(axis),
    { min = 0, max = Math.max(...series.values) } = limits,
    base = numberIn(categories, 'c:crossesAt') ?? { max, min }[setting(categories, 'c:crosses')] ?? Math.max(0, min),
    sign = setting(axis, 'c:orientation') === 'maxMin' ? -1 : 1;
  return series.categories.map((category, at) => {
    const value = series.values[at] ?? null,
      length = value === null ? undefined : (sign * (value - base)) / (max - min || 1);
    return {
      ...readLabel(category, options),
      ...{ figure: series.label(at), length, share: length, colour: series.fill(at) },
    };
  });
}

/**
 * @param {string} xml of a chart in a left-to-right document @param {Cells} cells @param {{id: string, text: {en: string}}[]} options
 * @returns {{rows: DrawnRow[], text: string}} `text`: its titles
 */
export function readChart(xml, cells, options) {
  const series = elements(xml, 'c:ser').map((each) => readSeries(each, cells)),
    text = elements(xml, 'c:title')
      .map((title) => decoded(elements(title, 'a:t').join('')))
      .join('\n');
  if (xml.includes('<c:scatterChart>')) return { rows: readPlane(xml, series, options), text };
  const rows = series.length > 1 ? readStacks(series, options) : readBars(xml, series, options),
    is_upwards = setting(xml, 'c:barDir') === 'bar' && setting(element(xml, 'c:catAx'), 'c:orientation') !== 'maxMin';
  return { rows: is_upwards ? rows.reverse() : rows, text };
}
