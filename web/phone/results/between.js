// What a person should know between two votes. A choice that was made and never sent: once its vote has closed the phone says so on one
// screen, unless the vote's own view has. Unsent text stays until it is dismissed, so that it can be copied. The way to the plan, once
// it was on the wall. And a browser that keeps nothing.

import { el, keyed, setAttr, setShown, setText, setWords } from '../../shared/dom.js';
import { keyOf } from '../drafts.js';
import { missedOf } from './ballot_status.js';

/** @typedef {import('../../shared/store.js').State} State */

const TOLD = 'missed_told'; // by item and round: the item on whose screen the phone said so

/** @param {import('../../shared/wire.js').Ballot} draft */
const writtenIn = ({ words = [], sheets = [] }) =>
  [...words, ...sheets.flatMap((sheet) => Object.values(sheet))].filter(Boolean).join('\n');

/** At most one, so that they never pile up. @param {import('../session.js').Session} session @param {State} state @param {string} shown the item */
function missedToTell({ voting, storage }, state, shown) {
  const told = storage.get(TOLD) ?? {},
    due = missedOf(state, voting).filter(
      ({ item, draft }) => (told[keyOf(item, item.round)] ?? shown) === shown || writtenIn(draft),
    ),
    newest = due.filter(({ item }) => item.id !== shown).slice(-1);
  for (const { item } of [...newest, ...due.filter((one) => one.item.id === shown)])
    told[keyOf(item, item.round)] ??= shown;
  if (due.length > 0) storage.set(TOLD, told);
  return newest;
}

/**
 * @param {HTMLElement} place @param {import('../phone.js').Context} context @param {State} state
 * @param {{quiet: boolean, shown: string|undefined, name: string}} view `quiet`: nothing may disturb it; `shown`: the item that speaks for itself
 */
export function showBetween(place, { i18n, wordsFor, session, refresh, durable }, state, { quiet, shown, name }) {
  const { code, long_code, voting } = session,
    item = state.items[shown ?? ''],
    // Above a ballot that is being filled in, a notice would move the buttons.
    has_voted = name === 'vote' && !!item && voting.standing(item, item.round, state.mine[item.id]).name === 'counted',
    all = quiet && !has_voted ? [] : missedToTell(session, state, shown ?? ''),
    notes = [!quiet && state.stage.plan && 'plan_read', !durable && !quiet && !shown && 'memory'].filter(Boolean),
    entries = /** @type {(typeof all[0]|string)[]} */ ([...all, ...notes]);
  setShown(place, entries.length > 0);
  keyed(
    place,
    entries,
    (one) => (typeof one === 'string' ? ` ${one}` : one.item.id),
    (one) =>
      typeof one !== 'string'
        ? el(
            'div',
            { class: 'card', 'data-missed': one.item.id },
            el('p', null, el('bdi', { class: 'missed-title' }), el('br'), el('span')),
            el('p', { class: 'missed-text', dir: 'auto' }),
            el('button', {
              class: 'button',
              type: 'button',
              onclick: () => {
                voting.leave(one.item);
                refresh();
              },
            }),
          )
        : one === 'memory'
          ? el('p', { class: 'notice', 'data-notice': one })
          : el('a', { class: 'button button-act', target: '_blank', 'data-action': 'plan' }),
    (node, one) => {
      if (typeof one === 'string') {
        if (one !== 'memory') setAttr(node, 'href', `/plan/${code}?lang=${i18n.lang}${long_code}`);
        return setText(node, i18n.t(one));
      }
      const [told, text, button] = node.children,
        { t } = wordsFor(one.item.id);
      setWords(told.children[0], i18n.pick(one.item.title));
      setText(told.children[2], t(one.changed ? 'closed_unsent_change' : 'missed'));
      // What somebody wrote can still be read and copied.
      const written = writtenIn(one.draft);
      setText(text, written);
      setShown(text, !!written);
      setText(button, i18n.t('missed_ok'));
    },
  );
}
