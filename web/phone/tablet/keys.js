// The keys of whoever types in paper slips: digits choose the group or the option of this number, Enter goes on. So a slip is three
// or four strokes, and what is written begins in its field. What has a use of its own for a key keeps it.

import { createKeyQueue } from './key_queue.js';

/** The options as the wall numbers them, which a shuffled paper and a ranking do not show in this order. @type {string[]} */
let options = [];
/** Digits that may still become a longer number. */
let typed = '';
/** Whether a key was used for the current slip. */
let is_typing = false;

export const isTyping = () => is_typing;

/** Says what lies before the typist; half a number does not outlive its paper. @param {string[]} ids of its options */
export function layPaper(ids) {
  if (ids.join() !== options.join()) typed = '';
  options = ids;
}

export function beginSlip() {
  [typed, is_typing] = ['', false];
  queue.wait();
}

/** Whether no further digit can follow: among twelve, 3, 01 and 12 are whole and 1 is not. No pause decides it. @param {string} digits @param {number} many */
export const isWhole = (digits, many) => digits.length >= String(many).length || Number(digits) * 10 > many;

/** @param {KeyboardEvent} event the digit of a key, whatever the keyboard writes with it */
const digitOf = ({ code }) => /^(?:Digit|Numpad)(\d)$/.exec(code)?.[1];

/** @param {string} selector */
const seen = (selector) =>
  /** @type {HTMLElement[]} */ ([...document.querySelectorAll(`main ${selector}`)]).filter((node) => node.offsetParent);

/** @param {Element | null} node */
const isField = (node) => !!node?.matches('textarea, input:not([type="radio"], [type="checkbox"])');
/** @param {Element} node */
const isControl = (node) => node.matches('button, a, select, summary');
/** @param {KeyboardEvent} event */
const isShortcut = (event) => event.ctrlKey || event.altKey || event.metaKey;

/** Acts on a key that had to wait. A browser does not type the character of a scripted event, so this does. @param {KeyboardEvent} event */
function replay({ key, code }) {
  const event = new KeyboardEvent('keydown', { key, code, bubbles: true, cancelable: true });
  if (!(document.activeElement ?? document.body).dispatchEvent(event) || key === 'Enter') return;
  const field = /** @type {HTMLInputElement} */ (document.activeElement);
  if (!isField(field)) return;
  const end = field.value.length;
  if (key === 'Backspace') field.setRangeText('', Math.max(0, end - 1), end, 'end');
  else field.setRangeText(key, end, end, 'end');
  field.dispatchEvent(new Event('input', { bubbles: true }));
}

export const queue = createKeyQueue(replay);

/** Keeps a key from the page while the page cannot act on it. @param {KeyboardEvent} event */
export function hold(event) {
  const { key } = event;
  if (queue.halted && key === 'Escape') return seen('[data-action="resume"]')[0]?.click();
  const is_for_control = (key === 'Enter' || key === ' ') && isControl(/** @type {Element} */ (event.target));
  const is_entry = key.length === 1 || key === 'Enter' || key === 'Backspace';
  if (!event.isTrusted || !is_entry || is_for_control || isShortcut(event) || event.repeat || !queue.take(event))
    return;
  event.preventDefault();
  event.stopPropagation();
}

/** @param {KeyboardEvent} event */
export function press(event) {
  const at = /** @type {HTMLElement} */ (event.target),
    writes = isField(at);
  if (isShortcut(event) || event.repeat) return;
  if (event.key === 'Enter') {
    if (typed) choose();
    // A field that has let go of the keyboard was the last one: there is nothing more to write.
    if (isControl(at) || (writes && document.activeElement !== document.body)) return;
    const [go] = seen('[data-action="next-person"], main [data-action="send"], main [data-action="survey-next"]');
    if (!go) return;
    event.preventDefault();
    go.click();
  } else if (!writes && event.key === 'Backspace') {
    // In the middle of a slip, it must not lead to the slip before.
    if (!is_typing || seen('[data-view="pass"]').length > 0) seen('[data-action="correct"]')[0]?.click();
    typed = '';
  } else if (!writes && event.key.length === 1 && event.key !== ' ') type(event);
}

/** @param {KeyboardEvent} event */
function type(event) {
  const digit = digitOf(event),
    [field] = seen(':is([data-word], [data-card-code])'),
    [next] = seen('.view [data-action="next-person"]');
  if (next && is_typing) {
    // The second Enter was left out, and this key begins the next slip.
    event.preventDefault();
    next.click();
    return queue.putFirst(event);
  }
  if (next || !(field || digit)) return;
  is_typing = true;
  if (field) return field.focus(); // where the letter of this key then goes
  event.preventDefault();
  typed += digit;
  if (isWhole(typed, seen('[data-group]').length || options.length)) choose();
}

function choose() {
  const at = Number(typed) - 1,
    chosen =
      seen('[data-group]')[at] ?? seen('.options [data-option]').find(({ dataset }) => dataset.option === options[at]);
  typed = '';
  const touch = chosen?.querySelector('input, [data-action="plus"], [data-action="rank"]') ?? chosen;
  if (touch instanceof HTMLElement) touch.click();
}
