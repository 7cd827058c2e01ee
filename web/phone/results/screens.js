// What this module shows in place of the usual view: earlier results, or that a round is on paper only.

import { el, setShown, setText, setWords } from '../../shared/dom.js';
import { isPaperOnly } from '../../shared/paper.js';
import { tablet } from '../identity.js';
import { screenOf as historyScreen } from './history.js';

/** @param {import('../phone.js').Context} context @returns {import('../phone.js').Mounted} */
function createPaperOnlyView({ i18n, session }) {
  const title = el('h1', { tabindex: -1 }),
    refused = el('p', { class: 'notice', 'data-refusal': '' }),
    text = el('p');
  return {
    root: el('section', { class: 'view view-calm', 'data-view': 'paper-only' }, title, refused, text),
    update(state, { item }) {
      setWords(title, i18n.pick(item?.title));
      // The change to paper may have begun a new round while the ballot waited.
      const is_lost = [item.round - 1, item.round].some((round) => {
        const { refusal, touched, mine } = session.voting.standing(item, round, state.mine[item.id]);
        return refusal || (touched && !mine);
      });
      setShown(refused, is_lost);
      setText(refused, i18n.t('refused'));
      setText(text, i18n.t('notice_paper_only'));
    },
  };
}

/** @type {import('../extras.js').Extra['screenOf']} */
export const screenOf = (context, shown) =>
  shown.name === 'vote' && !tablet && isPaperOnly(shown.item)
    ? { name: 'paper-only', create: createPaperOnlyView }
    : historyScreen(context, shown);
