// The keys of whoever types in paper slips: digits choose the group or the option of this number, Enter goes on. So a slip is three
// or four strokes, and what is written begins in its field. What has a use of its own for a key keeps it.

/** The options as the wall numbers them, which a shuffled paper and a ranking do not show in this order. @type {string[]} */
let options = [];
/** Digits that may still become a longer number. */
let typed = '';

/** Says what lies before the typist; half a number does not outlive its paper. @param {string[]} ids of its options */
export function layPaper(ids) {
  if (ids.join() !== options.join()) typed = '';
  options = ids;
}

/** Whether no further digit can follow: among twelve, 3, 01 and 12 are whole and 1 is not. No pause decides it. @param {string} digits @param {number} many */
export const isWhole = (digits, many) => digits.length >= String(many).length || Number(digits) * 10 > many;

/** @param {KeyboardEvent} event the digit of a key, whatever the keyboard writes with it */
const digitOf = ({ code }) => /^(?:Digit|Numpad)(\d)$/.exec(code)?.[1];

/** @param {string} selector */
const seen = (selector) =>
  /** @type {HTMLElement[]} */ ([...document.querySelectorAll(`main ${selector}`)]).filter((node) => node.offsetParent);

/** @param {KeyboardEvent} event */
export function press(event) {
  const at = /** @type {HTMLElement} */ (event.target),
    writes = at.matches('textarea, input:not([type="radio"], [type="checkbox"])');
  if (event.ctrlKey || event.altKey || event.metaKey || event.repeat) return;
  if (event.key === 'Enter') {
    if (typed) choose();
    // A field that has let go of the keyboard was the last one: there is nothing more to write.
    if (at.matches('button, a, select, summary') || (writes && document.activeElement !== document.body)) return;
    const [go] = seen('[data-action="next-person"], main [data-action="send"]');
    if (!go) return;
    event.preventDefault();
    go.click();
  } else if (!writes && event.key.length === 1 && event.key !== ' ') {
    const digit = digitOf(event),
      [field] = seen('[data-word]');
    if (field) return field.focus(); // where the letter of this key then goes
    if (!digit) return;
    event.preventDefault();
    typed += digit;
    if (isWhole(typed, seen('[data-group]').length || options.length)) choose();
  }
}

function choose() {
  const at = Number(typed) - 1,
    chosen =
      seen('[data-group]')[at] ?? seen('.options [data-option]').find(({ dataset }) => dataset.option === options[at]);
  typed = '';
  const touch = chosen?.querySelector('input, [data-action="plus"], [data-action="rank"]') ?? chosen;
  if (touch instanceof HTMLElement) touch.click();
}
