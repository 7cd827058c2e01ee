// Into which options of a vote the phone's own texts went: an option says which earlier texts or options it came from. Pure.

import { bareForm } from '../../shared/same_form.js';
import { SOURCES_MAX } from '../../shared/wire.js';

/** @typedef {import('../../shared/wire.js').Ballot} Ballot */
/** @typedef {import('../../shared/wire.js').Item} Item */
/** @typedef {import('../../shared/wire.js').Source} Source */

/** What this phone wrote, by item and round: as it was counted, in whatever visit. @param {Record<string, Ballot>} sent @param {Record<string, import('../../shared/wire.js').Mine>} mine */
export function textsOf(sent, mine) {
  const ballots = new Map(Object.entries(sent));
  for (const [item, { round, ballot }] of Object.entries(mine)) ballots.set(`${item}/${round}`, ballot);
  return new Map(
    [...ballots]
      .map(([key, { words = [] }]) => /** @type {const} */ ([key, new Set(words.map(bareForm).filter(Boolean))]))
      .filter(([, words]) => words.size > 0),
  );
}

/**
 * @param {Item} item @param {Record<string, Item>} items @param {ReturnType<typeof textsOf>} own
 * @returns {Set<string>|null} ids of options; null where none of them came from a round in which this phone wrote something
 */
export function ownIn(item, items, own) {
  let asked = false;
  /** Options that were carried on twice lead back through the vote between. @param {Source} source @param {number} depth @returns {boolean} */
  function leadsToMe({ item: id, round, options }, depth) {
    const words = own.get(`${id}/${round}`);
    if (words) {
      asked = true;
      return options.some((text) => words.has(bareForm(text)));
    }
    return (
      depth > 0 &&
      (items[id]?.options ?? [])
        .filter((option) => options.includes(option.id))
        .flatMap(({ from = [] }) => from)
        .map((source) => leadsToMe(source, depth - 1))
        .includes(true)
    );
  }
  const found = (item.options ?? []).filter(({ from = [] }) =>
    from.map((source) => leadsToMe(source, 3)).includes(true),
  );
  // At the limit, topics name only some of their ideas, so finding none proves nothing.
  const sources = (item.options ?? []).flatMap(({ from = [] }) => from.flatMap(({ options }) => options));
  return asked && (found.length > 0 || sources.length < SOURCES_MAX) ? new Set(found.map(({ id }) => id)) : null;
}
