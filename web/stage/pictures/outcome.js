// The outcome of a vote, in rows: what each option came to, in words and one figure, and what is drawn of it. There is one such picture
// for every form of result; how a form came about is told by its working (index.js) and its tables.

import { el, setAttr } from '../../shared/dom.js';
import { imageUrl } from '../../shared/images.js';
import { cellText } from '../../shared/sheet.js';
import { fitRows } from '../rows_fit.js';
import { pagesOf } from '../scale.js';
import { slide } from '../slide.js';
import { createBars, valueOf } from './bars.js';
import { createFund } from './budget.js';
import { createAxes, createDots, createSpots, createWords } from './marks.js';
import { createRanges } from './ranges.js';
import { createRows } from './rows.js';
import { createStacks } from './stacks.js';
import { percentOf } from './told.js';

/** @typedef {import('./told.js').Told} Told */
/** @typedef {import('../../shared/i18n.js').I18n} I18n */
/**
 * @typedef {object} Drawing what is drawn of each option
 * @property {HTMLElement} [above] stands above all rows
 * @property {(told: Told, before: Told|null) => void} [measure] is called before the rows are drawn: what they share
 * @property {(place: HTMLElement, told: Told) => boolean} [head] fills the head of what is drawn; whether it says anything
 * @property {(place: HTMLElement, told: Told, id: string, before: Told|null) => void} draw
 */
/**
 * @typedef {object} Form
 * @property {(i18n: I18n) => Drawing} drawing
 * @property {boolean} [placed] rows begin with the place, and not with the number on the ballot paper
 * @property {(told: Told, id: string) => string} [figure]
 * @property {(told: Told, id: string) => string} [beside]
 * @property {(told: Told, id: string) => string} [compared] what stands for the round before; the figure if absent
 * @property {string[]} [heads] of figure and beside: keys of the words `sheet`; none says so
 */

/** Up to this many options, there is room for each label above its bar. */
const FEW = 5;

const score = (/** @type {Told} */ told, /** @type {string} */ id) => told.short(valueOf(told, id));
const value = (/** @type {Told} */ told, /** @type {string} */ id) => {
  const cell = told.line(id)?.value;
  return typeof cell === 'object' || cell === undefined ? cellText(told.i18n, told.item, cell) : told.short(cell);
};
const share = (/** @type {Told} */ told, /** @type {string} */ id) =>
  told.item.form?.shares ? percentOf(told.i18n, told.result.scores[id] ?? 0, told.result.base.value) : '';
const noted = (/** @type {Told} */ told, /** @type {string} */ id) => told.noted(id).join(' · ');
const place = (/** @type {Told} */ told, /** @type {string} */ id) =>
  told.i18n.number(told.line(id)?.place ?? told.options.length);

/** @type {Record<Exclude<import('../../shared/wire.js').ResultForm, 'words' | 'sheets'>, Form>} */
const FORMS = {
  sums: {
    drawing: createBars,
    figure: score,
    beside: share,
    compared: (told, id) => share(told, id) || score(told, id),
  },
  ratings: { drawing: createStacks, figure: value, beside: noted, heads: ['mean'] },
  grades: { drawing: createStacks, figure: value, beside: noted, heads: ['grade'] },
  estimates: { drawing: createRanges, figure: value, beside: noted, heads: ['median'] },
  matrix: { drawing: createAxes, heads: [] },
  duels: { drawing: createDots, placed: true, compared: place, heads: [] },
  rounds: { drawing: createBars, placed: true, figure: score, beside: noted, compared: place },
  budget: {
    drawing: createFund,
    figure: ({ i18n, params }, id) => i18n.number(params.costs?.[id] ?? 0),
    beside: score,
    heads: ['cost', 'votes'],
  },
  committee: { drawing: createWords, heads: [] },
  concordance: { drawing: createSpots, placed: true, figure: value, heads: ['mean_rank'] },
};

/** @param {import('../stage.js').Wall} wall @param {HTMLElement} view @param {keyof typeof FORMS} of */
export function createOutcome({ i18n, pager, code }, view, of) {
  const form = FORMS[of];
  const drawing = form.drawing(i18n),
    rows = createRows(of);
  const frame = el('div', { class: 'picture-rows' }, rows.root);
  const root = el('div', { class: 'picture', 'aria-hidden': 'true' }, drawing.above, frame);
  let per_page = 12,
    order_was = '',
    has_head = false;

  /** @param {Told} told @param {Told|null} before */
  function draw(told, before) {
    const pages = pagesOf(told.order, per_page);
    pager.set(pages.length);
    const order = told.order.join(),
      settle = order_was !== '' && order_was !== order ? slide(rows.list) : null;
    order_was = order;
    if (form.drawing === createBars) setAttr(rows.root, 'data-labels', told.order.length > FEW ? 'inside' : 'above');
    // A label cannot be read on several colours or on a scale, so in a long list it stays beside them.
    if (form.drawing === createStacks || form.drawing === createRanges)
      setAttr(rows.root, 'data-labels', told.order.length > FEW ? null : 'above');
    drawing.measure?.(told, before);
    const drawn = drawing.head?.(rows.head, told) ?? false;
    has_head = drawn;
    // A number that is no share of the votes says what it counts.
    const [figure, beside] = form.heads ?? (told.item.form?.shares ? [] : [told.item.form?.unit]);
    const is_empty = told.final && told.counted === 0;
    const pictures = new Map(
      told.item.options?.flatMap(({ id, image }) => (image ? [[id, imageUrl(code, image.small)]] : [])),
    );
    setAttr(rows.root, 'data-pictures', pictures.size > 0);
    rows.draw(
      pages[pager.page].map((id) => ({
        id,
        mark: form.placed ? place(told, id) : i18n.number(told.number(id)),
        label: told.label(id),
        picture: pictures.get(id),
        tie: told.tie(id),
        lead: told.adopted.has(id),
        count: valueOf(told, id),
        figure: is_empty ? '' : form.figure?.(told, id),
        beside: is_empty || (before && !told.item.form?.shares) ? '' : form.beside?.(told, id),
        before: before ? (form.compared ?? form.figure)?.(before, id) : undefined,
      })),
      (node, { id }) => drawing.draw(node, told, id, before),
      {
        drawn,
        // Two rounds side by side: each number says of which it is.
        figure: before ? i18n.t('round', { n: told.round }) : figure && i18n.t(figure),
        beside: beside && !before ? i18n.t(beside) : undefined,
        before: before ? i18n.t('round', { n: before.round }) : undefined,
      },
    );
    if (settle) queueMicrotask(settle); // after all fitting, and before the new order is painted
  }

  return {
    root,
    /** @param {Told} told @param {boolean} refit @param {Told|null} before of the round before, where it can be compared */
    update(told, refit, before) {
      const had_head = has_head;
      if (!refit) draw(told, before);
      // The majority line appears with the first live vote, and its label takes height from the rows.
      if (!refit && has_head === had_head) return;
      fitRows({
        view,
        pager,
        list: rows.root,
        place: frame,
        count: told.options.length,
        draw(per) {
          per_page = per;
          draw(told, before);
        },
      });
      draw(told, before);
    },
  };
}
