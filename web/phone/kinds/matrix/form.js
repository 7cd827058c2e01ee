// A priority matrix: one option at a time, rated on each of its scales.

import { el, keyed, setWords } from '../../../shared/dom.js';
import { createPager } from '../../controls/pager.js';
import { linesOf } from '../../paper.js';
import { axesOf, done, fitting, put } from './places.js';

/** @typedef {import('../../kinds.js').I18n} I18n */
/** @typedef {import('../../kinds.js').Item} Item */
/** @typedef {import('../../kinds.js').Ballot} Ballot */
/** @typedef {import('../../../shared/wire.js').Axis} Axis */

/** @param {I18n} i18n @param {Axis} axis */
const nameOf = (i18n, { name, id }) => i18n.pick(name ?? id);

/** @param {I18n} i18n @param {Axis} axis @returns {import('../../controls/scale.js').Scale} */
const scaleOf = (i18n, { min, max, low, high }) => ({
  min,
  max,
  low: i18n.pick(low ?? i18n.t('end_low')),
  high: i18n.pick(high ?? i18n.t('end_high')),
});

/** @param {I18n} i18n @param {Item} item @param {Record<string, number>} marks */
const marksText = (i18n, item, marks) =>
  axesOf(item)
    .map((axis) => `${nameOf(i18n, axis).text} ${axis.id in marks ? i18n.number(marks[axis.id]) : '–'}`)
    .join(' · ');

/** @param {(axis: Axis) => import('../../controls/scale.js').CreateScale} controlFor @returns {import('../../kinds.js').Kind} */
export const matrixWith = (controlFor) => ({
  fitting,
  lack: (_, ballot) => (Object.keys(ballot.scores ?? {}).length ? null : ['need_place']),
  isComplete: (item, ballot) => (item.options ?? []).every(({ id }) => done(item, ballot, id)),
  rule: () => '',
  left: () => null,
  lines: (i18n, item, ballot) =>
    linesOf(i18n, item, (id) => ballot.scores?.[id] && marksText(i18n, item, ballot.scores[id])),
  createPaper: (i18n, item, hand) => createPaper(i18n, item, hand, controlFor),
  verbs: { abstain: 'abstain_all' },
});

/** @param {I18n} i18n @param {Item} first @param {import('../../kinds.js').Hand} hand @param {Parameters<typeof matrixWith>[0]} controlFor @returns {import('../../kinds.js').Paper} */
function createPaper(i18n, first, hand, controlFor) {
  /** The element that has an option's scales. @type {Map<string, Element>} */
  const lists = new Map();
  /** @type {WeakMap<Element, import('../../controls/scale.js').ScaleControl>} */
  const scales = new WeakMap();

  /** @param {string} id @param {Axis} axis */
  function createAxis(id, axis) {
    const scale = controlFor(axis)(
      i18n,
      (value) => hand.touch((ballot) => ({ ballot: put(ballot, id, axis.id, value) })),
      `${first.id}/${id}/${axis.id}`,
    );
    const node = el('div', { class: 'axis', 'data-axis': axis.id }, el('p', { class: 'axis-name' }), scale.root);
    scales.set(node, scale);
    return node;
  }

  return createPager(i18n, hand, {
    create(id) {
      const list = el('div', { class: 'stack' });
      lists.set(id, list);
      return list;
    },
    show: ({ option: { id } }, item, ballot) =>
      keyed(
        /** @type {Element} */ (lists.get(id)),
        axesOf(item),
        (axis) => axis.id,
        (axis) => createAxis(id, axis),
        (node, axis) => {
          const name = nameOf(i18n, axis);
          setWords(node.children[0], name);
          scales.get(node)?.update(scaleOf(i18n, axis), { label: name.text, picked: ballot.scores?.[id]?.[axis.id] });
        },
      ),
    isDone: done,
    summary: (item, { scores }, id) => (scores?.[id] ? marksText(i18n, item, scores[id]) : i18n.t('no_opinion')),
    early: () => i18n.t('early'),
    skip: () => i18n.t('no_opinion'),
  });
}
