// Points, given one by one: an option's plus button or a tap on its text gives one, and its minus button takes one back.

import { setText } from '../../../shared/dom.js';
import { createStepper, showStepper } from '../../controls/stepper.js';
import { createRows, linesOf, rowElement } from '../../paper.js';

/** @typedef {import('../../kinds.js').Item} Item */
/** @typedef {import('../../kinds.js').Ballot} Ballot */
/** @typedef {import('../../kinds.js').Touched} Touched */

/** @param {Ballot} ballot @param {string} option */
export const pointsOf = ({ points }, option) => points?.[option] ?? 0;

/** Sets the points of one option. @param {Ballot} ballot @param {string} option @param {number} count @returns {Ballot} */
export function withPoints(ballot, option, count) {
  const points = { ...ballot.points, [option]: count };
  if (!count) delete points[option];
  return { points };
}

/** @param {Item} item @param {Ballot|null|undefined} ballot */
export const fittingPoints = (item, ballot) => ({
  points: Object.fromEntries(
    Object.entries(ballot?.points ?? {}).filter(
      ([id, count]) => count && (item.options ?? []).some((option) => option.id === id),
    ),
  ),
});

/** Points not yet given. @param {Item} item @param {Ballot} ballot */
export const left = (item, ballot) =>
  (item.params?.dots ?? 0) - Object.values(ballot.points ?? {}).reduce((a, b) => a + b, 0);

/** Gives or takes one point. @param {Item} item @param {Ballot} ballot @param {string} option @param {number} step @returns {Touched} */
export function point(item, ballot, option, step) {
  const now = pointsOf(ballot, option);
  if (step < 0 && now === 0) return { ballot };
  if (step > 0 && now >= (item.params?.cap ?? Infinity)) return { ballot, limit: ['full_cap'] };
  if (step > 0 && left(item, ballot) <= 0) return { ballot, limit: ['full_points'] };
  return { ballot: withPoints(ballot, option, now + step) };
}

/** @param {import('../../kinds.js').I18n} i18n @param {import('../../paper.js').Row} row @param {string} [unit] goes into the keys */
export function stepLabels(i18n, { option }, unit = 'point') {
  const name = { option: i18n.pick(option.text).text };
  return { less: i18n.t(`take_${unit}`, name), more: i18n.t(`add_${unit}`, name) };
}

/**
 * Adds what a screen reader says after a step: what the option has now, then what is left.
 * @param {import('../../kinds.js').I18n} i18n @param {import('../../kinds.js').Kind} kind @param {Item} item @param {string} id
 * @param {Touched} touched @returns {Touched}
 */
export function withSpeech(i18n, kind, item, id, touched) {
  const line = kind.lines(i18n, item, touched.ballot).find((one) => one.id === id);
  return { ...touched, said: `${line?.mark ?? i18n.number(0)}. ${kind.left(i18n, item, touched.ballot)?.text}` };
}

/** The row of every form with points. @param {string} id of the option @param {HTMLElement} stepper */
export function createCard(id, stepper) {
  const card = rowElement(id, stepper);
  card.classList.add('point-card');
  return card;
}

/** @param {Item} item @param {Ballot} ballot */
const canGive = (item, ballot) => item.options?.some(({ id }) => !point(item, ballot, id, 1).limit);

/** @type {import('../../kinds.js').Kind} */
export const dots = {
  fitting: fittingPoints,
  lack: (item, ballot) =>
    !Object.keys(ballot.points ?? {}).length
      ? ['need_tap']
      : item.params?.use_all && left(item, ballot) > 0
        ? ['need_points']
        : null,
  rule(i18n, { params = {} }) {
    const { dots: all = 0, cap = Infinity, use_all } = params;
    return [i18n.t('rule_dots', { n: all }), cap < all && i18n.t('rule_cap', { n: cap }), use_all && i18n.t('rule_all')]
      .filter(Boolean)
      .join(' ');
  },
  left(i18n, item, ballot) {
    const all = item.params?.dots ?? 0,
      still = left(item, ballot);
    return { text: i18n.t('left_points', { n: Math.max(0, still) }), given: all - still, all, counts_down: true };
  },
  isComplete: (item, ballot) => !canGive(item, ballot),
  reminder: (i18n, item, ballot) => (canGive(item, ballot) ? i18n.t('ask_points', { n: left(item, ballot) }) : ''),
  unused: (i18n, item, ballot) =>
    left(item, ballot) > 0 ? i18n.t('points_unused', { count: left(item, ballot) }) : '',
  lines: (i18n, item, ballot) =>
    linesOf(i18n, item, (id) => pointsOf(ballot, id) > 0 && i18n.t('points_n', { n: pointsOf(ballot, id) })),
  createPaper(i18n, _, hand) {
    return createRows(
      i18n,
      'ol',
      (id) =>
        createCard(
          id,
          createStepper((step) =>
            hand.touch((ballot, now) => withSpeech(i18n, dots, now, id, point(now, ballot, id, step))),
          ),
        ),
      (node, row, item, ballot) => {
        const given = pointsOf(ballot, row.option.id),
          count = /** @type {HTMLElement} */ (node.querySelector('[data-points]'));
        setText(count, i18n.number(given));
        showStepper(node, {
          ...stepLabels(i18n, row),
          least: given === 0,
          most: left(item, ballot) <= 0 || given >= (item.params?.cap ?? Infinity),
        });
        return given > 0;
      },
    );
  },
};

export const kindOf = () => dots;
