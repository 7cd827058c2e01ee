// Covers the ballot when a second card is scanned on a phone, so that a borrower does not vote in the owner's place.

import { el, setText } from '../../shared/dom.js';

/** The storage key of the second card's number. The warning survives a reload, until the owner dismisses it. */
export const OTHER_CARD = 'other_card';

/** @param {import('../phone.js').Context} context */
export function createOtherCardView({ i18n, session, refresh }) {
  function dismiss() {
    session.storage.remove(OTHER_CARD);
    refresh();
  }
  const title = el('h1', { tabindex: -1 }),
    warning = el('p', { class: 'card-problem', role: 'alert', 'data-notice': 'card_other' }),
    button = el('button', { class: 'button', type: 'button', 'data-action': 'keep-card', onclick: dismiss });
  return {
    root: el('section', { class: 'view', 'data-view': 'card' }, title, warning, button),
    update() {
      const number = session.state.you?.card ?? 0,
        other = session.storage.get(OTHER_CARD) ?? 0;
      setText(title, i18n.t('card_number', { number: other }));
      setText(warning, i18n.t('card_other', { number, other }));
      setText(button, i18n.t('card_keep', { number }));
    },
  };
}
