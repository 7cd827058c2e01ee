// What this module shows in place of the usual view: earlier results, or that a round is on paper only.

import { el, setText, setWords } from '../../shared/dom.js';
import { isPaperOnly } from '../../shared/paper.js';
import { tablet } from '../identity.js';
import { screenOf as historyScreen } from './history.js';

/** @param {import('../phone.js').Context} context @returns {import('../phone.js').Mounted} */
function createPaperOnlyView({ i18n }) {
  const title = el('h1', { tabindex: -1 }),
    text = el('p');
  return {
    root: el('section', { class: 'view view-calm', 'data-view': 'paper-only' }, title, text),
    update(_, { item }) {
      setWords(title, i18n.pick(item?.title));
      setText(text, i18n.t('notice_paper_only'));
    },
  };
}

/** @type {import('../extras.js').Extra['screenOf']} */
export const screenOf = (context, shown) =>
  shown.name === 'vote' && !tablet && isPaperOnly(shown.item)
    ? { name: 'paper-only', create: createPaperOnlyView }
    : historyScreen(context, shown);
