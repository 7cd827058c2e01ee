// The results that were revealed earlier: their list, and each one again. The URL's fragment says which, so that the browser's Back
// button and a reload work.

import { isAnnounced } from '../../shared/announced.js';
import { el, keyed, setShown, setText, setWords } from '../../shared/dom.js';
import { currentRound } from '../../shared/current_round.js';
import { buttonElement } from '../dock.js';
import { tablet } from '../identity.js';
import { createResultsView } from './view.js';

/** @typedef {import('../phone.js').Context} Context */

export const FRAGMENT = '#results';

/** The number of results that the list was last asked for; null while it is not shown. @type {number|null} */
let asked_for = null;

/** @param {Context} context @param {string} fragment none for what the room sees */
export function goTo({ refresh }, fragment) {
  if (location.hash !== fragment) history.pushState(null, '', location.pathname + location.search + fragment);
  refresh();
}

/** Whether a ballot form waits for this participant. @param {Context} context @param {import('../extras.js').Shown} shown */
export const isVoting = ({ session: { voting, state } }, { name, item }) =>
  name === 'vote' && !!item && voting.standing(item, item.round, state.mine[item.id]).name !== 'counted';

/** @param {Context} context @returns {import('../phone.js').Mounted} */
function createList(context) {
  const { i18n, session } = context,
    title = el('h1', { tabindex: -1 }),
    list = el('ol', { class: 'options' }),
    note = el('p', { class: 'soft' });
  return {
    root: el('section', { class: 'view', 'data-view': 'history' }, title, list, note),
    update() {
      const { history: all } = session.state;
      setText(title, i18n.t('history_title'));
      setText(note, i18n.t(all ? 'history_empty' : 'late'));
      setShown(note, !all?.length);
      keyed(
        list,
        all ?? [],
        ({ id }) => id,
        ({ id }) =>
          el(
            'li',
            null,
            el(
              'button',
              {
                class: 'option-box',
                type: 'button',
                'data-item': id,
                onclick: () => goTo(context, `${FRAGMENT}/${id}`),
              },
              el('bdi', { class: 'option-name' }),
            ),
          ),
        (node, entry) => setWords(node.children[0].children[0], i18n.pick(entry.title)),
      );
    },
  };
}

/** @param {Context} context @param {string} id @returns {import('../phone.js').Mounted} */
function createEarlierResult(context, id) {
  const { i18n, session } = context,
    back = buttonElement('history', 'button-quiet history-back'),
    note = el('p', { class: 'soft history-note' }),
    result = createResultsView({ ...context, i18n: context.wordsFor(id) }, session.voting);
  back.onclick = () => goTo(context, FRAGMENT);
  return {
    root: el('div', { class: 'later' }, back, note, result.root),
    /** @param {import('../../shared/store.js').State} state @param {unknown} _ @param {{now: number, local: number}} clock */
    update(state, _, clock) {
      const item = state.items[id],
        is_shown = !!item && isAnnounced(item);
      setText(back, i18n.t('history_all'));
      setText(note, i18n.t(item || !session.asks ? 'history_hidden' : 'late'));
      setShown(note, !is_shown);
      setShown(result.root, is_shown);
      if (is_shown) result.update(state, { name: 'results', item, round: currentRound(item) }, clock);
    },
  };
}

/** @type {import('../extras.js').Extra['screenOf']} */
export function screenOf(context, shown) {
  const { session } = context,
    [fragment, id] = location.hash.split('/'),
    count = session.state.stage.results ?? 0;
  // A vote that opens takes the screen.
  if (fragment === FRAGMENT && isVoting(context, shown))
    history.replaceState(null, '', location.pathname + location.search);
  const is_shown = location.hash.startsWith(FRAGMENT) && session.heard && !tablet && shown.name !== 'group',
    wanted = is_shown && !id ? count : null;
  if (wanted !== asked_for) session.askForHistory(wanted !== null);
  asked_for = wanted;
  if (!is_shown) return null;
  return id
    ? { name: 'history', items: [id], create: () => createEarlierResult(context, id) }
    : { name: 'history', create: createList };
}
