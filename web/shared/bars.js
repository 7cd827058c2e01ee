// The phone's bar list, and the model that it shares with the console's. Each row has the option's rank, its text, a bar, and count
// and share in cells of their own; what is adopted carries a sign and not only a colour. A table with the same numbers stands beside
// it for those who listen. Updates are drawn at most once a frame and touch only what changed.

import { adoptedMarkElement } from './adopted_mark.js';
import { el, keyed, setAttr, setShown, setText, setVar, setWords } from './dom.js';

/** @typedef {import('./dom.js').Words} Words */
/** @typedef {{side: 'low' | 'high', strength: number}} Shade of a class of ratings; `strength` in per cent */
/**
 * @typedef {object} Row
 * @property {string} id
 * @property {string} mark its rank or number; '' for none
 * @property {Words} label
 * @property {string} [count] the exact value, for `data-count`
 * @property {string} figure the value as it is printed
 * @property {string} share
 * @property {number} length as a share of the track; negative below zero
 * @property {import('./chart_model.js').Colour} colour
 * @property {(Shade & {text: string, from: number, to: number})[]} parts of a diverging bar
 * @property {boolean} [lead] is adopted
 * @property {boolean} [mine] I voted for it
 * @property {string} [note] stands under the label, e.g. "my vote"
 * @property {string} [why] what else is to be said of it, e.g. a tie that the rule parted
 */
/**
 * @typedef {object} Model
 * @property {Row[]} rows in the order they are shown
 * @property {import('./wire.js').ChartLayout['kind']} kind
 * @property {boolean} has_scale the track is a whole scale
 * @property {number} zero where bars start, as a share of the track
 * @property {string} caption what the table says, e.g. question and base
 * @property {string} unit heading of the scores, e.g. "Points"
 * @property {(Shade & {text: string})[]} legend the classes of a diverging chart
 * @property {string[]} remarks
 * @property {boolean} shown false keeps the bars at zero and the numbers away
 */

/** The custom properties of a list. All rows have equally wide figures, so that their bars have one scale. @param {Model} model */
export function listStyle({ rows, zero }) {
  const widest = (/** @type {'figure' | 'share'} */ cell) => Math.max(0, ...rows.map((row) => row[cell].length));
  return {
    '--zero': zero.toFixed(4),
    '--count-width': Math.max(2, widest('figure')),
    '--share-width': widest('share') && widest('share') + 0.5,
  };
}

/** The custom properties of a part of a diverging bar. @param {Row['parts'][0]} part */
export const partStyle = ({ from, to, strength }) => ({
  '--from': from.toFixed(4),
  '--wide': (to - from).toFixed(4),
  '--mix': `${strength}%`,
});

/** Whether a part has room for its number. @param {Row['parts'][0]} part */
export const fitsText = ({ from, to, text }) => to - from > 0.035 * text.length + 0.01;

/** @param {Element} node @param {Record<string, string | number>} style */
function setVars(node, style) {
  for (const [name, value] of Object.entries(style)) setVar(/** @type {HTMLElement} */ (node), name, value);
}

/** @param {import('./i18n.js').I18n} i18n */
export function createBars(i18n) {
  const list = el('ol', { class: 'bars', 'aria-hidden': 'true' });
  const caption = el('caption'),
    head = el('tr'),
    body = el('tbody');
  const table = el('table', null, caption, el('thead', null, head), body);
  // A table cannot be made smaller than its content, so a box around it does the hiding.
  const root = el('div', { class: 'bars-figure' }, list, el('div', { class: 'visually-hidden' }, table));
  let model = /** @type {Model|null} */ (null),
    due = false,
    was_shown = false,
    rising = false;

  function draw() {
    due = false;
    if (!model) return;
    const { rows, shown, kind, has_scale, zero } = model;
    setAttr(list, 'data-shown', shown);
    setAttr(list, 'data-kind', kind);
    setAttr(list, 'data-scale', has_scale);
    setAttr(list, 'data-below', zero > 0);
    setVars(list, listStyle(model));
    keyed(
      list,
      rows,
      (row) => row.id,
      createRow,
      (node, row) => {
        const cell = parts(node);
        setAttr(node, 'data-lead', shown && !!row.lead);
        setAttr(node, 'data-mine', !!row.mine);
        setAttr(node, 'data-count', shown ? row.count : null);
        setAttr(node, 'data-colour', row.colour);
        setText(cell.number, row.mark);
        setWords(cell.label, row.label);
        setText(cell.note, row.note ?? '');
        setShown(cell.note, !!row.note);
        setText(cell.why, row.why ?? '');
        setShown(cell.why, !!row.why);
        setText(cell.count, shown ? row.figure : '');
        setText(cell.share, shown ? row.share : '');
        // A bar below zero is the same bar turned about the zero of the scale.
        setVar(cell.fill, '--v', shown ? row.length.toFixed(4) : '0');
        setAttr(node, 'data-below', shown && row.length < 0);
        keyed(
          cell.segments,
          shown ? row.parts : [],
          ({ side, strength }) => side + strength,
          () => el('span', { class: 'bar-part num' }),
          (segment, part) => {
            setAttr(segment, 'data-side', part.side);
            setAttr(segment, 'data-dark', part.strength > 80);
            setVars(segment, partStyle(part));
            setText(segment, fitsText(part) ? part.text : '');
          },
        );
      },
    );
    drawTable();
    was_shown = shown;
  }

  function drawTable() {
    if (!model) return;
    const { rows, shown, unit } = model,
      percents = rows.some(({ share }) => share);
    setShown(table, shown);
    setText(caption, model.caption);
    keyed(
      head,
      [i18n.t('option'), unit, ...(percents ? [i18n.t('share')] : [])],
      (text) => text,
      (text) => el('th', { scope: 'col' }, text),
    );
    keyed(
      body,
      rows,
      (row) => row.id,
      () => el('tr', null, el('th', { scope: 'row' }, el('span'), ' ', el('bdi'), ' ', el('span')), el('td'), el('td')),
      (node, row) => {
        const [name, count, share] = node.children,
          [number, text, sign] = name.children;
        setText(number, row.mark);
        setWords(text, row.label);
        const signs = [row.lead ? i18n.t('is_adopted') : '', row.note, row.why].filter(Boolean).join(' · ');
        setText(sign, signs && `(${signs})`);
        setText(count, shown ? row.figure : '');
        setText(share, shown ? row.share : '');
        setShown(share, percents);
      },
    );
  }

  return {
    root,
    /** @param {Model} next */
    update(next) {
      const appears = next.shown && !was_shown;
      model = next;
      if (due) return;
      due = true;
      if (appears) draw_from_zero();
      else requestAnimationFrame(draw);
    },
    /** Draws what waits for the next frame at once, for a page that measures its rows; a reveal keeps its start at zero. */
    flush() {
      if (due) (rising ? draw_zero : draw)();
    },
  };

  /** A reveal: the rows are there with empty bars for one frame, so that they grow from zero. */
  function draw_from_zero() {
    rising = true;
    draw_zero();
    requestAnimationFrame(() =>
      requestAnimationFrame(() => {
        rising = false;
        draw();
      }),
    );
  }

  function draw_zero() {
    if (!model) return;
    const real = model;
    model = { ...real, shown: false };
    draw();
    due = true;
    was_shown = true;
    model = real;
  }
}

/** @typedef {{number:Element, label:Element, segments:Element, note:Element, why:Element, count:Element, share:Element, fill:HTMLElement}} Parts */
/** @type {WeakMap<Element, Parts>} */
const made = new WeakMap();

/** @param {Element} node @returns {Parts} */
function parts(node) {
  return /** @type {Parts} */ (made.get(node));
}

/** @param {Row} row */
function createRow(row) {
  const cell = {
    number: el('span', { class: 'bar-number num' }),
    label: el('bdi', { class: 'bar-label' }),
    segments: el('span'),
    note: el('span', { class: 'bar-note' }),
    why: el('span', { class: 'bar-why' }),
    fill: el('span', { class: 'bar-fill' }),
    count: el('span', { class: 'bar-count num' }),
    share: el('span', { class: 'bar-share num' }),
  };
  const node = el(
    'li',
    { class: 'bar', 'data-option': row.id },
    cell.number,
    el('span', { class: 'bar-text' }, cell.label, cell.note, cell.why),
    el('span', { class: 'bar-track' }, cell.fill, cell.segments),
    cell.count,
    cell.share,
    adoptedMarkElement(),
  );
  made.set(node, cell);
  return node;
}
