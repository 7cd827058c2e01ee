// A scale that is too long for a row of buttons. The whole scale is one track to tap or drag along, with the end labels inside it, and
// a stepper corrects the value. Keyboards and screen readers use a range input.

import { el, keyed, setAttr, setText, setVar, setWords } from '../../shared/dom.js';
import { valuesOf } from './scale.js';
import { createStepper, showStepper } from './stepper.js';

/** Up to this many values, each is printed on the track. */
const MARKS_MAX = 11;

/** @type {import('./scale.js').CreateScale} */
export function createSlider(i18n, onPick) {
  let [min, max] = [0, 0],
    value = /** @type {number|undefined} */ (undefined);
  const pick = (/** @type {number} */ wanted) => onPick(Math.max(min, Math.min(max, wanted))),
    middle = () => Math.round((min + max) / 2);

  /** @param {MouseEvent} event */
  function pickAt({ clientX }) {
    const { left, width } = marks.getBoundingClientRect(),
      share = (clientX - left) / width;
    pick(min + Math.floor((i18n.dir === 'rtl' ? 1 - share : share) * (max - min + 1)));
  }

  const input = el('input', { class: 'visually-hidden', type: 'range', oninput: () => pick(Number(input.value)) });
  // The browser cancels the pointer once it scrolls the page, but may report a few moves first, so only a sideways drag picks.
  let start = 0,
    dragged = false;
  const marks = el('div', {
    class: 'slider-marks num',
    onpointerdown: (/** @type {PointerEvent} */ event) => ([start, dragged] = [event.clientX, false]),
    onpointermove(/** @type {PointerEvent} */ event) {
      if (event.buttons && (dragged ||= Math.abs(event.clientX - start) > 16)) pickAt(event);
    },
    onclick(/** @type {MouseEvent} */ event) {
      const tapped = /** @type {HTMLElement} */ (event.target).dataset.value;
      if (tapped) pick(Number(tapped));
      else pickAt(event);
    },
  });
  const low = el('bdi', { onclick: () => pick(min) }),
    high = el('bdi', { onclick: () => pick(max) }),
    number = el('span', { class: 'points num' });
  const root = el(
    'div',
    { class: 'scale slider', role: 'group' },
    input,
    el('div', { class: 'slider-track', 'aria-hidden': 'true' }, marks, el('div', { class: 'slider-ends' }, low, high)),
    createStepper((step) => pick(value === undefined ? middle() : value + step), number),
  );

  return {
    root,
    update(scale, { label, picked, former }) {
      [min, max, value] = [scale.min, scale.max, picked];
      const is_marked = max - min < MARKS_MAX,
        ends = `${i18n.number(min)} ${scale.low?.text ?? ''}, ${i18n.number(max)} ${scale.high?.text ?? ''}`;
      setAttr(root, 'aria-label', label);
      for (const [name, to] of Object.entries({ min, max, 'aria-label': ends })) setAttr(input, name, to);
      setAttr(input, 'aria-valuetext', picked === undefined ? i18n.t('not_rated') : null);
      if (Number(input.value) !== (picked ?? middle())) input.value = String(picked ?? middle());
      setAttr(marks, 'data-continuous', !is_marked);
      setVar(marks, '--filled', picked === undefined ? 0 : (picked - min + 1) / (max - min + 1));
      keyed(
        marks,
        is_marked ? valuesOf(scale) : [min, max],
        String,
        (each) => el('span', { 'data-value': each }),
        (node, each) => {
          setText(node, i18n.number(each));
          setAttr(node, 'data-picked', each === picked);
          setAttr(node, 'data-former', each === former);
        },
      );
      setWords(low, scale.low);
      setWords(high, scale.high);
      setText(number, picked === undefined ? '' : i18n.number(picked));
      showStepper(root, { less: i18n.t('lower'), more: i18n.t('higher'), least: picked === min, most: picked === max });
    },
  };
}
