// The cards of all rounds on the results page. After Verify now, it labels the parts that the recount does not prove.

import { el, keyed, setAttr } from '../shared/dom.js';
import { itemsInOrder, tallyOf } from '../shared/store.js';

/** @typedef {import('../shared/i18n.js').I18n} I18n */
/** @typedef {import('./checker.js').Check} Check */
/** @typedef {ReturnType<typeof import('./round_card.js').createRoundCard>} Card */

/**
 * The value of `data-unverified`, which the style sheet prints.
 * @param {I18n} i18n @param {Check} check @param {string | false} message that names the part; false if it is verified
 */
export const unverifiedLabel = (i18n, { status }, message) =>
  (status === 'right' || status === 'wrong') && message && i18n.t(message);

/**
 * @param {import('../shared/wire.js').Item} item @param {import('../shared/wire.js').Tally | null} tally
 * @param {Check['verdicts'][0]} [verdict] @returns {Record<string, string | false>} by selector, the message of an unverified part
 */
const unverifiedParts = (item, tally, verdict) => ({
  '.why, .chart-note, .bar-why': 'unverified_explanation',
  '.written': !!verdict?.has_edited_projects && 'unverified_projects',
  '.chart-figure': !!(item.previous || tally?.sheet?.notes || tally?.result?.decision?.ties) && 'unverified_chart',
});

/** @param {I18n} i18n @param {() => Card} createCard */
export function createRoundList(i18n, createCard) {
  const root = el('div', { class: 'votes' });
  /** @type {WeakMap<Element, Card>} */
  const cards = new WeakMap();

  /** @param {import('../shared/store.js').State} state @param {Check} check */
  function update(state, check) {
    keyed(
      root,
      itemsInOrder(state)
        .filter(({ kind }) => kind === 'vote')
        .flatMap((item) => (item.rounds ?? []).map(({ round, status }) => ({ item, round, status }))),
      ({ item, round }) => `${item.id}/${round}`,
      () => {
        const card = createCard();
        cards.set(card.root, card);
        return card.root;
      },
      (node, { item, round, status }) => {
        cards.get(node)?.update(state, item, round, check);
        const verdict = check.verdicts.find((one) => one.item === item.id && one.round === round),
          parts = unverifiedParts(item, tallyOf(state, item.id, round), verdict);
        setAttr(node, 'data-unverified', unverifiedLabel(i18n, check, status !== 'closed' && 'unverified_round'));
        for (const [selector, message] of Object.entries(parts))
          for (const part of node.querySelectorAll(selector))
            setAttr(part, 'data-unverified', unverifiedLabel(i18n, check, status === 'closed' && message));
      },
    );
  }
  return { root, update };
}
