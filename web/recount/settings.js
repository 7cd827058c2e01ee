// Groups and settings of a workshop as its log tells them, and what may not change of them once people have chosen or voted. Pure.

import { votersOf } from './sealed.js';

/** @typedef {import('../shared/wire.js').T} T */
/** @typedef {import('./replay.js').Item} Item */
/**
 * @typedef {object} Head
 * @property {Map<string, T>} groups with their names
 * @property {Record<string, string>} weights
 * @property {string[]} languages
 * @property {boolean} group_required
 * @property {boolean} has_cards only holders of voting cards may vote
 * @property {boolean} is_survey
 * @property {number} [head_count]
 * @property {import('../shared/wire.js').Meeting} [meeting]
 * @property {number} limit smallest group that is told on its own
 */

/** @param {any} agenda whole, or the members that are other now @param {Head} [before] @returns {Head} */
export function headOf({ groups, settings, languages, meeting, head_count }, before) {
  /** @type {{id: string, name: T, weight?: string}[]} */
  const all = groups ?? [];
  const of_groups = {
    groups: new Map(all.map(({ id, name }) => [id, name])),
    weights: Object.fromEntries(all.flatMap(({ id, weight }) => (weight === undefined ? [] : [[id, weight]]))),
  };
  const of_settings = {
    group_required: settings?.group_required !== false,
    limit: settings?.group_limit ?? 5,
    is_survey: settings?.self_paced ?? before?.is_survey ?? false,
    has_cards: settings?.admission === undefined ? (before?.has_cards ?? false) : settings.admission === 'cards',
  };
  return {
    languages: languages ?? before?.languages ?? [],
    meeting: meeting ?? before?.meeting,
    head_count: head_count ?? before?.head_count,
    ...of_groups,
    ...of_settings,
    ...(before && !groups ? { groups: before.groups, weights: before.weights } : {}),
    ...(before && !settings ? { group_required: before.group_required, limit: before.limit } : {}),
  };
}

/**
 * @param {Head & {participants: Map<string, {group: string}>, has_opened: boolean, cards: import('./cards.js').Cards}} old @param {Head} next @param {Item[]} items @param {Map<string, unknown>} settled
 * @param {Item[]} [fresh] all items anew
 * @returns {boolean} whether people would lose what they were promised
 */
export function headFault(old, next, items, settled, fresh) {
  const rounds = items.flatMap((item) => item.rounds),
    voted = rounds.some((round) => votersOf(round).size + round.hands.size > 0);
  if (next.limit < old.limit && voted) return true;
  if (next.has_cards !== old.has_cards && (old.participants.size + old.cards.all.length > 0 || voted)) return true;
  if (old.cards.all.some(({ group }) => group !== '' && !next.groups.has(group))) return true;
  if (next.is_survey !== old.is_survey && (old.participants.size > 0 || old.has_opened)) return true;
  const weigh = Object.keys(next.weights).length > 0;
  if (weigh && next.meeting?.secrecy === 'secret') return true;
  if (fresh) return old.participants.size > 0 || voted || rounds.some(({ status }) => status === 'open');
  // Someone who lost their card, and a ballot that is excluded, no longer count for a group.
  const members = [...old.participants].filter(([id]) => !old.has_cards || old.cards.held.has(id)),
    counted = rounds.flatMap((round) => [...votersOf(round)].filter(([voter]) => !round.excluded.has(voter))),
    chosen = new Set([...members, ...counted].map(([, { group }]) => group));
  if ([...old.groups].some(([id, name]) => chosen.has(id) && !keepsWords(next.groups.get(id), name))) return true;
  return (
    weigh && items.some(({ id, agenda, own }) => agenda.secrecy === 'secret' && !settled.has(id) && !own.group_weights)
  );
}

/** @param {T | undefined} now @param {T} before */
function keepsWords(now, before) {
  const texts = (/** @type {T | undefined} */ text) =>
    Object.entries(typeof text === 'string' ? { '': text } : (text ?? {}));
  return texts(before).every(([lang, text]) => texts(now).some(([other, same]) => other === lang && same === text));
}

/** The default of the parameter `languages`, for an item of a whole agenda. @param {any} what @param {Head} head */
export function withWordLanguages(what, { languages }) {
  const has_default = what.method === 'words' && languages.some((tag) => !/^(ar|en|fr|es)$/.test(tag));
  return has_default ? { ...what, params: { ...what.params, languages: what.params?.languages ?? languages } } : what;
}
