// Minus, a number, plus. The buttons are never disabled: pressed in vain, they let the form explain why.

import { el, setAttr } from '../../shared/dom.js';
import { iconElement } from '../paper.js';

export const PLUS = 'M6 12h12M12 6v12';
const MINUS = 'M6 12h12';

/** A round button with an icon. @param {string} action @param {string} path of the icon @param {() => void} onclick */
export const stepButton = (action, path, onclick) =>
  el('button', { class: 'step', type: 'button', 'data-action': action, onclick }, iconElement(path));

/** @param {(step: 1|-1) => void} onStep @param {HTMLElement} [middle] */
export const createStepper = (onStep, middle = el('span', { class: 'points num', 'data-points': '' })) =>
  el(
    'span',
    { class: 'stepper' },
    stepButton('minus', MINUS, () => onStep(-1)),
    middle,
    stepButton('plus', PLUS, () => onStep(1)),
  );

/**
 * Names the buttons for screen readers, and dims one that would change nothing.
 * @param {Element} node has the two buttons inside
 * @param {{less: string, more: string, least: boolean, most: boolean}} state
 */
export function showStepper(node, { less, more, least, most }) {
  const [minus, plus] = ['minus', 'plus'].map(
    (action) => /** @type {Element} */ (node.querySelector(`[data-action="${action}"]`)),
  );
  setAttr(minus, 'aria-label', less);
  setAttr(plus, 'aria-label', more);
  setAttr(minus, 'aria-disabled', least ? 'true' : null);
  setAttr(plus, 'data-spent', most);
}
