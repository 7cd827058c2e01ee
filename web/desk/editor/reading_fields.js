// Below the list in the form of a vote: how its lines were read. One switch takes them as they are; and where amounts could be thousands
// or fractions, the facilitator says which.

import { el, setAttr, setShown, setText } from '../../shared/dom.js';
import { isOpen } from '../paste/costs.js';

/** @param {import('../../shared/i18n.js').I18n} i18n @param {import('./draft.js').Draft} draft @param {() => void} onChange */
export function createReadingFields(i18n, draft, onChange) {
  const input = el('input', {
    type: 'checkbox',
    'data-act': 'toggle-plain',
    onchange: () => {
      draft.plain = input.checked;
      onChange();
    },
  });
  const plain = el('label', { class: 'check' }, input, el('span', null, i18n.t('list_plain')));
  const asks = el('span'),
    answers = /** @type {const} */ (['thousands', 'fraction']).map((act) =>
      el('button', { type: 'button', class: 'button', 'data-act': act }, i18n.t(`point_${act}`)),
    );
  const points = el(
    'div',
    { class: 'row point-field', role: 'group' },
    asks,
    el('span', { class: 'segments' }, ...answers),
  );
  const root = el('div', { class: 'reading' }, plain, points);

  /** @param {import('../paste/paste.js').Pasted & {changed: boolean}} pasted */
  function update({ lines, changed }) {
    input.checked = draft.plain;
    setShown(plain, changed || draft.plain);
    const amount = lines.find((line) => line.open || (draft.point !== '' && isOpen(line.amount ?? '')))?.amount ?? '';
    setShown(points, amount !== '');
    // An answer belongs to the list that it was given for.
    if (amount === '') draft.point = '';
    setText(asks, i18n.t('which_point', { amount }));
    const sign = amount.includes(',') ? ',' : '.',
      other = sign === ',' ? '.' : ',';
    for (const [button, point] of /** @type {const} */ ([
      [answers[0], other],
      [answers[1], sign],
    ])) {
      setAttr(button, 'aria-pressed', String(draft.point === point));
      button.onclick = () => {
        draft.point = point;
        onChange();
      };
    }
  }
  return { root, update };
}
