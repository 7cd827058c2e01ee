// Ids for options, groups and SWOT lines. A ballot names its options by id, so an id must never pass to a different option. The
// console cannot know which ids were used and removed earlier, so entries added to an existing list get a random suffix.

import { randomId } from '../../shared/random_id.js';
import { isCorrection, spellingOf } from '../paste/spelling.js';

export const randomSuffix = () => `_${randomId().slice(0, 8)}`;

/**
 * Plain numbers are safe in a vote that has never been open and has no options. Working groups keep them until the vote has been
 * open, because their ids are shown as table numbers.
 * @param {Item | null | undefined} item as it is saved
 */
export const suffixFor = (item) =>
  item?.settled || (item?.options?.length && item.form?.ballot !== 'sheets') ? randomSuffix() : '';

/**
 * Gives an id to each entry that has none.
 * @template {{id?: string}} Entry
 * @param {Entry[]} entries @param {readonly {id?: string}[]} old @param {string} prefix @param {string} suffix @returns {(Entry & {id: string})[]}
 */
export function withIds(entries, old, prefix, suffix) {
  const taken = new Set([...old, ...entries].map(({ id }) => id));
  let number = 0;
  function next() {
    do number += 1;
    while (taken.has(`${prefix}${number}${suffix}`));
    return `${prefix}${number}${suffix}`;
  }
  return entries.map((entry) => ({ ...entry, id: entry.id || next() }));
}

/**
 * The ids of working groups are shown as table numbers, so new groups continue after the highest one.
 * @template {{id?: string}} Table
 * @param {Table[]} tables @param {readonly {id?: string}[]} old @returns {(Table & {id: string})[]}
 */
export function withTableNumbers(tables, old) {
  let last = Math.max(0, ...[...old, ...tables].map(({ id }) => Number(id?.match(/\d+/u)?.[0] ?? 0)));
  return tables.map((table) => ({ ...table, id: table.id || String((last += 1)) }));
}

/** Whether some language now says something else. Adding or removing a translation does not count. @param {T} before @param {T} after */
export function changesMeaning(before, after) {
  /** @param {string} a @param {string} b */
  const differs = (a, b) => !isCorrection(spellingOf(a), spellingOf(b));
  /** @param {T} text @returns {Record<string, string>} */
  const byLanguage = (text) => /** @type {any} */ (typeof text === 'string' ? { '': text } : text);
  const old = byLanguage(before),
    now = byLanguage(after),
    shared = Object.keys(old).filter((lang) => lang in now);
  if (shared.length > 0) return shared.some((lang) => differs(old[lang], now[lang]));
  return Object.values(old).every((a) => Object.values(now).every((b) => differs(a, b)));
}

/** Whether the same marks on a ballot would now mean something else. @param {Record<string, any>} before @param {Record<string, any>} after */
function changesScale(before, after) {
  /** @param {Record<string, any>} vote @returns {T[]} */
  const labels = ({ params: { grades = [], axes = [], low, high } = {} }) => [
    ...grades,
    ...[low, high].filter(Boolean),
    ...axes.flatMap((/** @type {any} */ axis) => [axis.name ?? axis.id, `${axis.min}/${axis.max}`]),
  ];
  const old = labels(before),
    now = labels(after);
  return (
    before.method !== after.method || old.length !== now.length || old.some((text, at) => changesMeaning(text, now[at]))
  );
}

/**
 * The last step before a vote is replaced. Once it has been open, phones may still hold its old ballot, so every option whose meaning
 * has changed gets a new id, and the server refuses that ballot. Costs follow their options.
 * @param {Record<string, any>} what the new definition @param {Item} saved @returns {Record<string, any>}
 */
export function withSafeIds(what, saved) {
  if (!what.options) return what;
  const old = saved.options ?? [],
    renews_all = changesScale(saved, what);
  /** @type {Partial<import('../../shared/wire.js').Option>[]} */
  const cleared = what.options.map((/** @type {import('../../shared/wire.js').Option} */ option) => {
    const before = saved.settled ? old.find(({ id }) => id === option.id) : undefined;
    const has_other_image = before?.image !== undefined && before.image.full !== option.image?.full;
    return before && (renews_all || has_other_image || changesMeaning(before.text, option.text))
      ? { ...option, id: '' }
      : option;
  });
  const suffix = suffixFor(saved),
    numbered = what.method === 'sheets' ? withTableNumbers(cleared, old) : cleared,
    options = suffix ? withIds(numbered, old, 'o', suffix) : numbered, // otherwise the server numbers them
    costs = what.params?.costs;
  if (!costs || Array.isArray(costs)) return { ...what, options };
  const moved = options.map(({ id }, at) => [id, costs[what.options[at].id]]).filter(([, cost]) => cost !== undefined);
  return { ...what, options, params: { ...what.params, costs: Object.fromEntries(moved) } };
}
