// How a vote hangs together with its neighbours: the texts that people write stand as cards or as a cloud, and the options of another vote
// may come from them.

import { el, setAttr, setShown } from '../../shared/dom.js';
import { hasOptions, kindOf } from './catalogue.js';

/** @param {import('../../shared/i18n.js').I18n} i18n @param {import('./draft.js').Draft} draft @param {import('../../shared/wire.js').Item[]} votes whose outcome can be waited for @param {() => void} onChange */
export function createThreadFields(i18n, draft, votes, onChange) {
  const looks = /** @type {const} */ (['', 'cards']).map((as) =>
    el(
      'button',
      {
        type: 'button',
        class: 'button',
        'data-act': as ? 'as-cards' : 'as-cloud',
        onclick: () => {
          draft.as = as;
          onChange();
        },
      },
      i18n.t(as ? 'as_cards' : 'as_cloud'),
    ),
  );
  const as = el('div', { class: 'segments', role: 'group', 'aria-label': i18n.t('as_is') }, ...looks);
  const source = el(
    'select',
    {
      class: 'language',
      'data-field': 'carries',
      onchange: () => {
        draft.carries = source.value;
        onChange();
      },
    },
    el('option', { value: '' }, i18n.t('carries_none')),
    ...votes.map(({ id, title }) => el('option', { value: id }, i18n.pick(title).text)),
  );
  const carries = el('label', { class: 'number-field' }, el('span', null, i18n.t('carries_is')), source);
  return {
    as,
    carries,
    update() {
      const has = hasOptions(kindOf(draft.method));
      setShown(as, !has && !draft.rules[draft.method]?.categories?.length);
      setShown(carries, has && votes.length > 0);
      for (const [index, value] of ['', 'cards'].entries())
        setAttr(looks[index], 'aria-pressed', String(draft.as === value));
      source.value = draft.carries;
    },
  };
}
