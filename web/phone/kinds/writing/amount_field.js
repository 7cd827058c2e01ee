// The field for an exact cost, below the ranges.

import { isAmount } from '../../../shared/amount.js';
import { el, setAttr, setShown, setText } from '../../../shared/dom.js';
import { typedAmount } from '../../../shared/typed_amount.js';

/** @param {import('../../../shared/i18n.js').I18n} i18n @param {string | undefined} money @param {(text: string) => void} type */
export function createAmountField(i18n, money, type) {
  const read = () => typedAmount(i18n, input.value, money, i18n.t('write_amount_wrong'));
  const name = el('span'),
    understood = el('bdi', { class: 'small soft', dir: 'ltr', 'data-part': 'understood' }),
    problem = el('span', { class: 'small write-problem', role: 'status' }),
    input = el('input', {
      class: 'input',
      inputmode: 'numeric',
      dir: 'ltr',
      maxlength: 20,
      autocomplete: 'off',
      'data-field': 'amount',
      oninput: () => type(read().amount),
    });
  return {
    root: el('label', { class: 'stack' }, name, input, understood, problem),
    /** @param {string} answer */
    update(answer) {
      // What is being typed stays as it is, with its separators, unless a range was chosen instead.
      const typed = read().amount;
      if (answer !== typed && (answer !== '' || document.activeElement !== input))
        input.value = isAmount(answer) ? answer : '';
      const found = read(),
        is_wrong = found.problem !== '';
      setText(understood, found.understood);
      setText(name, i18n.t('write_amount') + (money ? ` (${money})` : ''));
      setText(problem, found.problem);
      setShown(problem, is_wrong);
      setAttr(input, 'aria-invalid', is_wrong ? 'true' : null);
    },
  };
}
