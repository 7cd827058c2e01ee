// The workshop itself while it is being written: title, languages, groups and the few settings, from what the server tells to the
// fields of the form, and back to the members of an agenda file that are other now. Pure.

import { LANGS } from '../../shared/i18n.js';
import { westernDigits } from '../../shared/numbers.js';

/** @typedef {import('../../shared/wire.js').Lang} Lang */
/** @typedef {import('../../shared/wire.js').T} T */
/** @typedef {import('../../shared/wire.js').Group} Group */
/** @typedef {import('../../shared/wire.js').Letterhead} Letterhead */
/** @typedef {Omit<import('../../shared/wire.js').Workshop, 'items'|'stage'>} Head */
/** @typedef {{id: string, name: string, weight: string}} GroupDraft `id`: '' for a new one */
/**
 * @typedef {object} HeadDraft
 * @property {string} title
 * @property {Lang[]} languages the first is that of the wall
 * @property {boolean} chosen that first one was chosen; else it is the one of the desk that makes the workshop
 * @property {GroupDraft[]} groups
 * @property {boolean} weigh
 * @property {string} digits
 * @property {boolean} required nobody votes without a group
 * @property {string} limit smallest group that is shown on its own
 * @property {string} [host] who invites, as papers say it
 * @property {string} [place]
 * @property {string} [signs] who signs, one a line
 * @property {string} [logo] a PNG as a data address
 */
/** @typedef {{at: string, key: string}} Wrong */

/** As the server takes them where nothing is said. */
const LIMIT = 5;
const SIGNS = 6; // beside each other on a page

/** A workshop that is not there yet. @returns {HeadDraft} */
export function newHead() {
  const settings = { weigh: false, digits: 'latn', required: true, limit: String(LIMIT) };
  return { title: '', languages: [...LANGS], chosen: false, groups: [], ...settings };
}

/** @param {Lang} lang @param {Lang[]} languages */
export const withFirst = (lang, languages) => [lang, ...languages.filter((other) => other !== lang)];

/** @param {Head} head @param {(text: T | undefined) => string} pick @returns {HeadDraft} */
export function headDraft(head, pick) {
  const groups = head.groups.map(({ id, name, weight }) => ({ id, name: pick(name), weight: String(weight ?? '') }));
  return {
    title: pick(head.title),
    languages: [...head.languages],
    chosen: true,
    groups,
    weigh: groups.some(({ weight }) => weight !== ''),
    digits: head.digits,
    required: head.group_required !== false,
    limit: String(head.group_limit ?? LIMIT),
    host: pick(head.letterhead?.host),
    place: pick(head.letterhead?.place),
    signs: (head.letterhead?.signs ?? []).map(pick).join('\n'),
    logo: head.letterhead?.logo ?? '',
  };
}

/**
 * @param {HeadDraft} draft @param {Head | null} old null for a new workshop @param {(text: T | undefined) => import('../../shared/dom.js').Words} pick
 * @returns {{what: Record<string, unknown>, wrong: Wrong[]}} the members of an agenda file that are other than before
 */
export function headOf(draft, old, pick) {
  const groups = groupsOf(draft, old?.groups ?? [], pick),
    limit = Number(westernDigits(draft.limit.trim()));
  /** @type {Wrong[]} */
  const wrong = [];
  if (draft.title.trim() === '') wrong.push({ at: 'title', key: 'wrong_title' });
  if (new Set(groups.map(({ name }) => pick(name).text)).size < groups.length)
    wrong.push({ at: 'group', key: 'wrong_groups' });
  if (groups.some(({ weight }) => weight !== undefined && !/^\d{1,6}([./]\d{1,6})?$/u.test(String(weight))))
    wrong.push({ at: 'weight', key: 'wrong_weight' });
  if (!(Number.isInteger(limit) && limit >= 1 && limit <= 1000)) wrong.push({ at: 'limit', key: 'wrong_limit' });
  const letterhead = letterheadOf(draft, old?.letterhead ?? {}, pick);
  if ((letterhead.signs ?? []).length > SIGNS) wrong.push({ at: 'signs', key: 'wrong_signs' });
  const settings = { digits: draft.digits, group_limit: limit, group_required: draft.required };
  const before = {
    title: old?.title,
    languages: old?.languages,
    groups: old?.groups ?? [],
    settings: {
      digits: old?.digits ?? 'latn',
      group_limit: old?.group_limit ?? LIMIT,
      group_required: old?.group_required !== false,
    },
    letterhead: old?.letterhead ?? {},
  };
  const title = renamed(old?.title, draft.title, pick),
    now = { title, languages: draft.languages, groups, settings, letterhead };
  const changed = Object.entries(now).filter(
    ([name, value]) => JSON.stringify(value) !== JSON.stringify(before[/** @type {keyof typeof now} */ (name)]),
  );
  return { what: Object.fromEntries(changed), wrong };
}

/** The words of one language are others now; those of the other languages stay. @param {T | undefined} old @param {string} now @param {(text: T | undefined) => import('../../shared/dom.js').Words} pick @returns {T} */
export function renamed(old, now, pick) {
  const text = now.trim();
  if (old === undefined || typeof old === 'string') return text;
  const { text: before, lang } = pick(old);
  return text === before || lang === '' ? old : { ...old, [lang]: text };
}

/** What is empty is left out. @param {HeadDraft} draft @param {Letterhead} old @param {(text: T | undefined) => import('../../shared/dom.js').Words} pick @returns {Letterhead} */
function letterheadOf({ host = '', place = '', signs = '', logo = '' }, old, pick) {
  const all = signs
    .split('\n')
    .filter((line) => line.trim() !== '')
    .map((line) => old.signs?.find((one) => pick(one).text === line) ?? line.trim());
  return {
    ...(host.trim() ? { host: renamed(old.host, host, pick) } : {}),
    ...(logo ? { logo } : {}),
    ...(place.trim() ? { place: renamed(old.place, place, pick) } : {}),
    ...(all.length > 0 ? { signs: all } : {}),
  };
}

/** Rows without a name are none. @param {HeadDraft} draft @param {Group[]} old @param {(text: T | undefined) => import('../../shared/dom.js').Words} pick @returns {Group[]} */
function groupsOf({ groups, weigh }, old, pick) {
  const taken = new Set(old.map(({ id }) => id));
  let next = 0;
  return groups
    .filter(({ name }) => name.trim() !== '')
    .map(({ id, name, weight }) => {
      if (id === '') {
        do next += 1;
        while (taken.has(`g${next}`));
        id = `g${next}`;
      }
      const was = old.find((group) => group.id === id),
        number = westernDigits(weight.trim()).replace(/[,٫]/u, '.');
      return { id, name: renamed(was?.name, name, pick), ...(weigh && number !== '' ? { weight: number } : {}) };
    });
}
