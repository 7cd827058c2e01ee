// Raised hands: a number beside each option of a single choice, for whoever has no phone. It goes out when its field is left, and can be
// corrected until the vote is closed.

import { el, keyed, setAttr, setShown, setText, setWords } from '../../shared/dom.js';
import { westernDigits } from '../../shared/numbers.js';
import { currentItem, roundOf } from '../state/ui.js';

/** @typedef {import('../../shared/wire.js').Item} Item */

/** Whether hands can be counted for it now. @param {import('../../shared/store.js').State} state @param {Item | null} item */
export const takesHands = ({ workshop }, item) =>
  item?.method === 'plurality' && item.status === 'open' && workshop?.admission !== 'cards';

/** @param {import('../state/context.js').Desk} desk @returns {import('../state/context.js').Part} */
export function createHands(desk) {
  const { i18n } = desk;
  const list = el('ol', { class: 'hands-list' }),
    wrong = el('p', { class: 'wrong small', role: 'alert', hidden: true });
  const root = el(
    'section',
    { class: 'panel hands', 'aria-label': i18n.t('act_hands'), hidden: true },
    el('p', { class: 'small soft' }, i18n.t('hands_is')),
    list,
    wrong,
  );
  let was_on = false;

  /** @param {Item} item @param {string} option */
  const keptOf = (item, option) => roundOf(item, item.round)?.hands?.[option] ?? 0;

  /** @param {string} item_id @param {string} option @param {HTMLInputElement} input */
  async function send(item_id, option, input) {
    const digits = westernDigits(input.value.trim()),
      is_right = /^\d{0,6}$/u.test(digits);
    setAttr(input, 'aria-invalid', is_right ? null : 'true');
    const is_all_right = list.querySelector('[aria-invalid]') === null;
    setText(wrong, is_all_right ? '' : i18n.t('hands_wrong'));
    setShown(wrong, !is_all_right);
    const item = desk.state.items[item_id],
      count = Number(digits);
    if (!is_right || !item || count === keptOf(item, option)) return;
    setAttr(input, 'data-unsent', true);
    const answer = await desk.perform({ do: 'hands', item: item_id, option, count });
    setAttr(input, 'data-unsent', !answer.done);
  }

  /** @param {Item} item @param {string} option */
  function createRow(item, option) {
    const input = el('input', {
      class: 'input input-short num',
      inputmode: 'numeric',
      autocomplete: 'off',
      dir: 'ltr',
      size: 4,
      'data-field': `hands-${option}`,
      onchange: () => send(item.id, option, input),
      onkeydown: (/** @type {KeyboardEvent} */ event) => {
        // No number has a use for these, and the large button still says Space.
        if (event.key === ' ' || event.key === 'PageDown') {
          event.preventDefault();
          input.blur();
          desk.commands.run('step');
        }
        if (event.key !== 'Enter') return;
        // To the next option: leaving the field sends it.
        const fields = [...list.querySelectorAll('input')];
        (fields[fields.indexOf(input) + 1] ?? fields[0]).focus();
      },
    });
    return el(
      'li',
      { 'data-option': option },
      el('label', null, el('span', { class: 'bar-number num' }), el('bdi', { class: 'hands-words' }), input),
      el('span', { class: 'small hands-kept', role: 'status' }),
    );
  }

  function update() {
    const item = currentItem(desk.state, desk.ui),
      is_on = desk.ui.counting && takesHands(desk.state, item);
    setShown(root, is_on);
    if (!item || !is_on) {
      was_on = false;
      return;
    }
    keyed(
      list,
      item.options ?? [],
      ({ id }) => `${item.id} ${item.round} ${id}`,
      ({ id }) => createRow(item, id),
      (node, { id, text }, index) => {
        const [label, kept] = node.children,
          [number, words, field] = label.children,
          input = /** @type {HTMLInputElement} */ (field),
          count = keptOf(item, id);
        setText(number, i18n.number(index + 1));
        setWords(words, i18n.pick(text));
        // What is being typed, was not understood or did not arrive stays.
        if (document.activeElement !== input && !input.matches('[aria-invalid], [data-unsent]'))
          input.value = count > 0 ? i18n.number(count) : '';
        const is_kept = count > 0 && Number(westernDigits(input.value)) === count;
        setText(kept, is_kept ? `✓ ${i18n.t('hands_kept')}` : '');
      },
    );
    if (!was_on) list.querySelector('input')?.focus();
    was_on = true;
  }
  return { root, update };
}
