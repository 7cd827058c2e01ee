// Ratings and grades as stacked bars, best first, and a legend in words that says what the ends of the scale mean. In grades the middle
// line is where half of the room is better and half is worse, so what stands on it is the majority grade.

import { el, keyed, setAttr, setShown, setText, setVar } from '../../shared/dom.js';
import { classesOf, partsOf } from './spread.js';

/** @typedef {import('./told.js').Told} Told */

const STEPS_NAMED = 5; // a scale of agreement with so many values has a word for each

/** The scale, and its grades in words where it has them. @param {Told} told @returns {{min: number, max: number, words: string[]|null}} */
export function scaleOf({ params, i18n }) {
  if (!params.grades) return { min: params.min ?? 0, max: params.max ?? 10, words: null };
  return {
    min: 0,
    max: Math.max(0, params.grades.length - 1),
    words: params.grades.map((grade) => i18n.pick(grade).text),
  };
}

/** What the classes of a scale are called, worst first. @param {Told} told @returns {string[]} */
export function classNames(told) {
  const { i18n, item } = told,
    { min, max, words } = scaleOf(told);
  const classes = classesOf(min, max);
  const asks_agreement = item.form?.unit === 'agreement';
  return classes.map((values, index) => {
    if (words) return words[values[0]] ?? '';
    const range = [...new Set([values[0], values[values.length - 1]])].map(i18n.number).join('–');
    const ends = asks_agreement ? ['agree_0', 'agree_4'] : ['score_low', 'score_high'];
    const name =
      asks_agreement && classes.length === STEPS_NAMED
        ? `agree_${index}`
        : index === 0
          ? ends[0]
          : index === classes.length - 1
            ? ends[1]
            : null;
    return name === null ? range : `${range} ${i18n.t(name)}`;
  });
}

/** @returns {import('./outcome.js').Drawing} */
export function createStacks() {
  const legend = el('ul', { class: 'legend' });
  return {
    above: legend,
    measure(told) {
      const names = classNames(told);
      keyed(
        legend,
        names.map((name, index) => ({ name, index, at: names.length > 1 ? index / (names.length - 1) : 1 })).reverse(),
        ({ index }) => String(index),
        () => el('li', { class: 'legend-part' }, el('span', { class: 'swatch' }), el('bdi')),
        (node, { name, at }) => {
          tint(/** @type {HTMLElement} */ (node.children[0]), at);
          setText(node.children[1], name);
        },
      );
    },
    draw(place, told, id, before) {
      const { min, max, words } = scaleOf(told);
      setAttr(place, 'data-middle', words !== null);
      const stacks = before ? [told, before] : [told];
      keyed(
        place,
        stacks,
        (each) => String(stacks.indexOf(each)),
        () => el('span', { class: 'stack' }),
        (stack, each) =>
          keyed(
            stack,
            partsOf(each.result.stats?.[id]?.distribution, min, max),
            ({ values }) => String(values[0]),
            () => el('span', { class: 'part' }),
            (node, { from, to, at }) => {
              setShown(node, to > from);
              setVar(node, '--from', from.toFixed(3));
              tint(node, at);
            },
          ),
      );
    },
  };
}

/** Two ramps that meet in the middle: CSS mixes them. @param {HTMLElement} node @param {number} at 0 the worst, 1 the best */
function tint(node, at) {
  setAttr(node, 'data-side', at < 0.5 ? 'low' : 'high');
  setVar(node, '--mix', `${Math.round(Math.abs(at - 0.5) * 200)}%`);
}
