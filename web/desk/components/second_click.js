// Recognises the second click of a double click or a double tap.

const DOUBLE_TAP_MS = 400;

let has_mouse = false,
  last_click_at = -Infinity;
/** @type {WeakSet<Event>} */
const second_taps = new WeakSet();

/**
 * Browsers count the clicks of a mouse, but iOS gives every tap a count of 1, so taps are timed. Only a mouse moves without
 * touching. Call once, before adding a listener that uses `isSecondClick`.
 */
export function watchTaps() {
  addEventListener('pointermove', ({ pointerType }) => (has_mouse = pointerType === 'mouse'), true);
  addEventListener('pointerdown', ({ pointerType }) => (has_mouse &&= pointerType === 'mouse'), true);
  /** @param {MouseEvent} event */
  function note(event) {
    if (event.detail === 0) return;
    if (!has_mouse && event.timeStamp - last_click_at < DOUBLE_TAP_MS) second_taps.add(event);
    if (event.type === 'click') last_click_at = event.timeStamp;
  }
  addEventListener('mousedown', note, true);
  addEventListener('click', note, true);
}

/** Keys and `element.click()` have a `detail` of 0, and never are one. @param {MouseEvent} event a `mousedown` or `click` */
export const isSecondClick = (event) => event.detail > 1 || second_taps.has(event);
