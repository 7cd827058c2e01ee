// Makes a double click or double tap on the main button one press.

import { isSecondClick } from '../components/second_click.js';

const MAIN_BUTTON = '.acts-main > .button';

/**
 * The first click changes the button's step, opens a dialog or changes the mode, so the second would press something that nobody
 * has read. It is dropped, whatever it hits.
 */
export function ignoreDoubleClicksOnMainButton() {
  let began_on_main = false;
  /** @param {MouseEvent} event */
  function guard(event) {
    const is_on_main = event.target instanceof Element && event.target.closest(MAIN_BUTTON) !== null;
    const is_second = isSecondClick(event);
    if (!is_second && event.detail > 0) began_on_main = is_on_main;
    if (!is_second || !(began_on_main || is_on_main)) return;
    event.preventDefault();
    event.stopPropagation();
  }
  // A mousedown is enough to move the focus, select text or open a list.
  addEventListener('mousedown', guard, true);
  addEventListener('click', guard, true);
}
