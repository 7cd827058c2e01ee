// The screen that asks for a voting card. A scanned card is only offered: a link preview must not claim it, so it takes a press.

import { rewrite } from '../../shared/caret.js';
import { el, setAttr, setShown, setText } from '../../shared/dom.js';
import { tablet } from '../identity.js';
import { CARD_DIGITS, cardDigits, grouped, numberOf } from './card_code.js';

/** @typedef {import('../phone.js').Context} Context */
/**
 * @typedef {object} Actions
 * @property {() => string} scanned the digits in the URL, if they are a whole code
 * @property {(digits: string) => void} claim
 * @property {() => void} watch goes on without a card
 */

/** By the welcome's `card_problem`. @type {Record<string, string>} */
const PROBLEMS = {
  'wrong-card': 'card_wrong',
  'card-used': 'card_used',
  'card-revoked': 'card_revoked',
  'too-many-cards': 'card_busy',
  'not-saving': 'card_not_saved',
};

/** A field that groups its digits as they are typed. @param {() => void} changed */
function createField(changed) {
  let before = '';
  const field = el('input', {
    class: 'input code card-input',
    id: 'card',
    inputmode: 'numeric',
    autocomplete: 'off',
    enterkeyhint: 'go',
    placeholder: '•••• •••• •••• ••••',
    'aria-describedby': 'card-problem',
    'data-card-code': '',
    onbeforeinput: () => (before = cardDigits(field.value)),
    oninput: (/** @type {InputEvent} */ { inputType }) => {
      // A barcode scanner types the whole URL, which must stay as it is until it is complete.
      if (inputType === 'insertFromPaste' || !/\p{L}/u.test(field.value)) regroup(inputType);
      changed();
    },
  });

  /** @param {string|undefined} inputType */
  function regroup(inputType) {
    let digits = cardDigits(field.value),
      ahead = cardDigits(field.value.slice(0, field.selectionEnd ?? undefined));
    // The spaces are not the user's, so a key that would delete only a space deletes the digit beyond it.
    if (inputType?.startsWith('deleteContent') && digits === before) {
      if (inputType.endsWith('Backward')) ahead = ahead.slice(0, -1);
      digits = ahead + digits.slice(ahead.length + 1);
    }
    rewrite(field, grouped(digits), grouped(ahead).length);
  }

  return field;
}

/** @param {Context} context @param {Actions} actions @param {string} entered what the field starts with */
export function createCardView(context, { scanned, claim, watch }, entered) {
  const { i18n, session, refresh } = context;
  /** Null: the server's last problem applies. Otherwise the field was edited since; a number is a wrong count of digits. */
  let own_problem = /** @type {number|'none'|null} */ (null);
  const languages = context.createLanguages(),
    title = el('h1', { tabindex: -1 }),
    hint = el('p', { class: 'soft' }),
    label = el('label', { for: 'card' }),
    offered = el('p', { class: 'card card-number num' }),
    problem = el('p', { class: 'card-problem', id: 'card-problem', role: 'alert' }),
    button = el('button', { class: 'button button-act', 'data-action': 'claim' }),
    skip = el('button', { class: 'button button-quiet', type: 'button', 'data-action': 'watch', onclick: watch });
  const field = createField(() => {
    own_problem = 'none';
    refresh();
  });
  field.value = grouped(entered);
  const isChecking = () => !!session.storage.get('claim');

  /** @param {Event} event */
  function submit(event) {
    event.preventDefault();
    if (isChecking()) return;
    const digits = scanned() || cardDigits(field.value);
    if (digits.length === CARD_DIGITS) return claim(digits);
    own_problem = digits.length;
    refresh();
    field.select();
  }

  function problemText() {
    if (typeof own_problem === 'number') return i18n.t('card_length', { count: own_problem, all: CARD_DIGITS });
    if (own_problem || isChecking() || scanned() || !session.card_problem) return '';
    if (session.card_problem === 'card-used' && session.state.workshop?.self_paced) return i18n.t('card_used_survey');
    return i18n.t(PROBLEMS[session.card_problem] ?? 'card_wrong');
  }

  const root = el(
    'section',
    { class: 'view', 'data-view': 'card' },
    languages.root,
    el('div', { class: 'question' }, title, hint),
    el('form', { class: 'stack', novalidate: true, onsubmit: submit }, offered, label, field, problem, button),
    !tablet && skip,
  );
  if (tablet) queueMicrotask(() => field.focus());
  return {
    root,
    update() {
      const code = scanned(),
        text = problemText();
      languages.update();
      setText(title, i18n.t('card_title'));
      setText(hint, i18n.t(tablet ? 'card_hint_tablet' : code ? 'card_hint_scanned' : 'card_hint'));
      setShown(offered, code !== '');
      setText(offered, i18n.t('card_number', { number: numberOf(code) }));
      for (const part of [label, field]) setShown(part, code === '');
      setText(label, i18n.t('card_label', { all: CARD_DIGITS }));
      setAttr(field, 'aria-invalid', text ? 'true' : null);
      setAttr(field, 'readonly', isChecking());
      // The next digits replace a refused code, or a typist would add to it.
      if (tablet && text && problem.hidden) field.select();
      const is_new = !!text && problem.hidden;
      setText(problem, text);
      setShown(problem, text !== '');
      if (is_new) requestAnimationFrame(() => problem.scrollIntoView({ block: 'center' }));
      setAttr(problem, 'data-problem', text && (own_problem === null ? session.card_problem : 'length'));
      setText(button, i18n.t(isChecking() ? 'card_checking' : 'card_use'));
      setAttr(button, 'aria-disabled', isChecking() ? 'true' : null);
      setText(skip, i18n.t('card_watch'));
    },
  };
}
