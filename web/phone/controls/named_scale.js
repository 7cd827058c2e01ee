// A scale whose values have names, as a column with the best one first.

import { el, keyed, setAttr, setClass, setWords } from '../../shared/dom.js';
import { choiceRow, setChecked } from './choice_row.js';
import { valuesOf } from './scale.js';

/** @type {import('./scale.js').CreateScale} */
export function createNamedScale(_, onPick, name) {
  const root = el('div', { class: 'scale options', role: 'radiogroup' });
  return {
    root,
    update(scale, { label, picked }) {
      setAttr(root, 'aria-label', label);
      keyed(
        root,
        valuesOf(scale).reverse(),
        String,
        (value) =>
          choiceRow(
            { 'data-value': value },
            { type: 'radio', name, onchange: () => onPick(value) },
            el('bdi', { class: 'option-name' }),
          ),
        (node, value) => {
          setChecked(node, value === picked);
          setAttr(node, 'data-picked', value === picked);
          setClass(node, 'mine', value === picked);
          setWords(node.children[1].children[0], scale.names?.[value - scale.min]);
        },
      );
    },
  };
}
