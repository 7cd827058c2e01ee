// The field for an exact cost, below the ranges.

import { isAmount, typedAmount } from '../../../shared/amount.js';
import { el, setAttr, setShown, setText } from '../../../shared/dom.js';

/** @param {import('../../../shared/i18n.js').I18n} i18n @param {string | undefined} money @param {(text: string) => void} type */
export function createAmountField(i18n, money, type) {
  const name = el('span'),
    problem = el('span', { class: 'small write-problem', role: 'status' }),
    input = el('input', {
      class: 'input',
      inputmode: 'numeric',
      dir: 'ltr',
      maxlength: 20,
      autocomplete: 'off',
      'data-field': 'amount',
      oninput: () => type(typedAmount(input.value)),
    });
  return {
    root: el('label', { class: 'stack' }, name, input, problem),
    /** @param {string} answer */
    update(answer) {
      // What is being typed stays as it is, with its separators, unless a range was chosen instead.
      const typed = typedAmount(input.value);
      if (answer !== typed && (answer !== '' || document.activeElement !== input))
        input.value = isAmount(answer) ? answer : '';
      const is_wrong = input.value.trim() !== '' && !typedAmount(input.value);
      setText(name, i18n.t('write_amount') + (money ? ` (${money})` : ''));
      setText(problem, i18n.t('write_amount_wrong'));
      setShown(problem, is_wrong);
      setAttr(input, 'aria-invalid', is_wrong ? 'true' : null);
    },
  };
}
