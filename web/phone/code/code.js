// The six digits of the workshop, typed by those who did not scan the picture: in whatever numerals, and entered as soon as
// the last one is there.

import { rewrite } from '../../shared/caret.js';
import { el, setAttr, setShown, setText } from '../../shared/dom.js';
import { westernDigits } from '../../shared/numbers.js';
import { cleanPasted } from '../../shared/text_input.js';

export { words } from '#words/phone/code';

/** The digits in what a person typed, whatever the numerals, spaces and marks. Of a pasted join address, only the code counts. @param {string} typed */
export function codeDigits(typed) {
  const text = westernDigits(cleanPasted(typed));
  return /\/(\d{6})(?!\d)/.exec(text)?.[1] ?? text.replace(/\D/g, '').slice(0, 6);
}

/** As the wall groups them. @param {string} digits */
function grouped(digits) {
  return digits.length > 3 ? `${digits.slice(0, 3)} ${digits.slice(3)}` : digits;
}

/** @param {{i18n: import('../../shared/i18n.js').I18n, createLanguages: import('../phone.js').Context['createLanguages'], enter: (code: string) => void}} context */
export function createCodeForm({ i18n, createLanguages, enter }) {
  const languages = createLanguages();
  const title = el('h1', { tabindex: -1 }),
    hint = el('p', { class: 'soft', id: 'code-hint' });
  const label = el('label', { class: 'visually-hidden', for: 'code' });
  const input = el('input', {
    class: 'input code code-input',
    id: 'code',
    inputmode: 'numeric',
    autocomplete: 'off',
    enterkeyhint: 'go',
    placeholder: '••• •••',
    'aria-describedby': 'code-hint code-problem',
    'data-code': '',
    value: grouped(codeDigits(location.hash)), // what was typed into the address and is no code
  });
  const problem = el('p', { class: 'problem', id: 'code-problem', role: 'alert' });
  const button = el('button', { class: 'button button-act', 'data-action': 'join' });
  const form = el('form', { class: 'stack', novalidate: true, onsubmit: submit }, label, input, problem, button);
  const lost = el('p', { class: 'notice', 'data-lost': '' }),
    facilitator = el('a', { class: 'soft small', href: '/desk', 'data-action': 'start-page' });
  const root = el(
    'section',
    { class: 'view view-join', 'data-view': 'join' },
    languages.root,
    lost,
    el('div', { class: 'question' }, title, hint),
    form,
    facilitator,
  );
  let shown = input.value,
    short = shown !== '',
    wrong = '';

  input.addEventListener('input', (event) => {
    let digits = codeDigits(input.value),
      ahead = codeDigits(input.value.slice(0, input.selectionEnd ?? undefined));
    // The space is not the user's, so a key that would delete only the space deletes the digit beyond it.
    const direction = /^deleteContent(Backward|Forward)$/.exec(/** @type {InputEvent} */ (event).inputType)?.[1];
    if (direction && digits === codeDigits(shown)) {
      if (direction === 'Backward') ahead = ahead.slice(0, -1);
      digits = ahead + digits.slice(ahead.length + 1);
    }
    shown = grouped(digits);
    rewrite(input, shown, grouped(ahead).length);
    short = false;
    wrong = '';
    update();
    if (digits.length === 6) enter(digits);
  });

  /** @param {Event} event */
  function submit(event) {
    event.preventDefault();
    const digits = codeDigits(input.value);
    short = digits.length < 6;
    if (!short) enter(digits);
    update();
  }

  function update() {
    languages.update();
    setText(title, i18n.t('code_title'));
    setText(hint, i18n.t('code_hint'));
    setText(label, i18n.t('code_label'));
    setText(lost, i18n.t('code_lost'));
    setShown(lost, !/^\/(\d{6}\/?)?$/.test(location.pathname));
    setText(facilitator, i18n.t('code_facilitator'));
    setText(button, i18n.t('code_go'));
    setText(problem, wrong ? i18n.t('code_unknown', { code: wrong }) : short ? i18n.t('code_short') : '');
    setShown(problem, short || !!wrong);
    setAttr(input, 'aria-invalid', short || wrong ? 'true' : null);
  }

  return {
    root,
    /** @param {string} unknown a code that no workshop has */
    update(unknown) {
      if (unknown && unknown !== wrong) {
        wrong = unknown;
        input.value = shown = '';
      }
      update();
    },
  };
}
