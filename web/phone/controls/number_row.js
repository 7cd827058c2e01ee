// A short scale of numbers or stars: one row of buttons, which becomes one column where it does not fit.

import { el, keyed, setAttr, setShown, setText, setVar, setWords } from '../../shared/dom.js';
import { valuesOf } from './scale.js';

/** The width that a button needs for its label's longest word, estimated from above. @param {import('./scale.js').Words} [label] */
const widthOf = (label) =>
  `max(48px, ${0.5 * Math.max(...(label?.text ?? '').split(/\s/).map(({ length }) => length))}rem + 16px)`;

/** @type {import('./scale.js').CreateScale} */
export function createNumberRow(i18n, onPick, name) {
  const root = el('div', { class: 'scale cells', role: 'radiogroup' });
  return {
    root,
    update(scale, { label, picked, former }) {
      const values = valuesOf(scale),
        labelOf = (/** @type {number} */ value) =>
          value === scale.min ? scale.low : value === scale.max ? scale.high : undefined;
      setAttr(root, 'aria-label', label);
      setVar(root, '--row', values.map((value) => widthOf(labelOf(value))).join(' + '));
      keyed(
        root,
        values,
        String,
        (value) =>
          el(
            'label',
            { class: 'cell', 'data-value': value },
            el('input', { class: 'visually-hidden', type: 'radio', name, onchange: () => onPick(value) }),
            el('span', { class: 'cell-box' }, el('b', { class: 'num' }), el('bdi')),
          ),
        (node, value) => {
          const [input, box] = node.children,
            [number, end] = box.children;
          /** @type {HTMLInputElement} */ (input).checked = value === picked;
          setAttr(node, 'data-picked', value === picked);
          setAttr(node, 'data-former', value === former);
          setAttr(node, 'data-star', !!scale.stars && value > 0 && (value <= (picked ?? 0) ? 'full' : 'empty'));
          setVar(node, '--width', widthOf(labelOf(value)));
          setText(number, i18n.number(value));
          setWords(end, labelOf(value));
          setShown(end, !!labelOf(value)?.text);
        },
      );
    },
  };
}
