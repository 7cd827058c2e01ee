// The workshop itself while it is being written: title, languages, groups and the few settings, from what the server tells to the
// fields of the form, and back to the members of an agenda file that are other now. Pure.

import { westernDigits } from '../../shared/numbers.js';
import { imageDraft, imageOf } from '../images/image_draft.js';
import { withAnotherLanguage } from '../settings/language_list.js';
import { randomSuffix, withIds } from './ids.js';
import { isEqual } from './merge_edit.js';
import { createReviser, oneLine } from './revision.js';

/** @typedef {import('../../shared/wire.js').Lang} Lang */
/** @typedef {import('../../shared/wire.js').Group} Group */
/** @typedef {import('../../shared/wire.js').Letterhead} Letterhead */
/** @typedef {Omit<import('../../shared/wire.js').Workshop, 'items'|'stage'>} Head */
/** @typedef {{id: string, name: string, weight: string}} GroupDraft `id`: '' for a new one */
/**
 * @typedef {object} HeadDraft
 * @property {string} title
 * @property {Lang[]} languages the first is that of the wall
 * @property {boolean} chosen that first one was chosen; else it is the one of the desk that makes the workshop
 * @property {string} [another] a language that is chosen in the list but not added yet; saving adds it
 * @property {string} [tag] as typed, for one that is not listed
 * @property {GroupDraft[]} groups
 * @property {boolean} weigh
 * @property {string} digits
 * @property {boolean} required nobody votes without a group
 * @property {string} limit smallest group that is shown on its own
 * @property {string} [host] who invites, as papers say it
 * @property {string} [place]
 * @property {string} [signs] who signs, one a line
 * @property {string} [logo] a PNG as a data address
 * @property {import('../images/image_draft.js').ImageDraft[]} logos
 * @property {boolean} [self_paced] it is a survey
 * @property {string} accent as typed; empty for the default colour
 */
/** @typedef {import('./revision.js').Reviser} Reviser */
/** @typedef {{at: string, key: string}} Wrong */

/** As the server takes them where nothing is said. */
const LIMIT = 5;
const SIGNS = 6; // beside each other on a page

/** A workshop that is not there yet. @returns {HeadDraft} */
export function newHead() {
  const settings = { weigh: false, digits: 'latn', required: true, limit: String(LIMIT) };
  return { title: '', languages: [], chosen: false, groups: [], logos: [], accent: '', ...settings };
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
    signs: (head.letterhead?.signs ?? []).map((sign) => oneLine(pick(sign))).join('\n'),
    logo: head.letterhead?.logo ?? '',
    logos: (head.branding?.logos ?? []).map((logo) => imageDraft(logo, pick)),
    self_paced: head.self_paced === true,
    accent: head.branding?.accent ?? '',
  };
}

/** The workshop's own fields as an agenda file has them. @param {Head | null} head @returns {Record<string, any>} */
export const agendaFields = (head) => ({
  title: head?.title,
  languages: head?.languages,
  groups: head?.groups ?? [],
  settings: {
    digits: head?.digits ?? 'latn',
    group_limit: head?.group_limit ?? LIMIT,
    group_required: head?.group_required !== false,
    ...(head ? { self_paced: head.self_paced === true } : {}),
    ...(head?.admission === 'cards' ? { admission: head.admission } : {}),
  },
  letterhead: head?.letterhead ?? {},
  branding: brandingOf(head?.branding?.accent, head?.branding?.logos ?? []),
});

/** @param {string | undefined} accent @param {import('../../shared/wire.js').Image[]} logos */
const brandingOf = (accent, logos) => ({ ...(accent ? { accent } : {}), ...(logos.length > 0 ? { logos } : {}) });

/** @param {string} typed three or six hex digits, with or without # @returns {string | undefined} #rrggbb, if it is a colour */
export function accentOf(typed) {
  const digits = /^#?([0-9a-f]{3}|[0-9a-f]{6})$/.exec(westernDigits(typed.trim()).toLowerCase())?.[1];
  return digits && `#${digits.length === 3 ? digits.replace(/./g, '$&$&') : digits}`;
}

/** @param {Record<string, any>} now @param {Record<string, any>} before */
export const changedFields = (now, before) =>
  Object.fromEntries(Object.entries(now).filter(([name, value]) => !isEqual(value, before[name])));

/**
 * @param {HeadDraft} draft @param {Head | null} old null for a new workshop @param {(text: T | undefined) => import('../../shared/i18n.js').Words} pick
 * @param {string} [suffix] of new groups' ids
 * @returns {{what: Record<string, unknown>, wrong: Wrong[]}} `what`: the members of an agenda file that are other than before
 */
export function headOf(draft, old, pick, suffix = old ? randomSuffix() : '') {
  const reviser = createReviser((text) => pick(text).text);
  const title = draft.title.trim() && reviser.text(old?.title, draft.title),
    groups = groupsOf(draft, old?.groups ?? [], reviser, suffix),
    limit = Number(westernDigits(draft.limit.trim()));
  /** @type {Wrong[]} */
  const wrong = [];
  if (draft.title.trim() === '') wrong.push({ at: 'title', key: 'wrong_title' });
  if (new Set(groups.map(({ name }) => pick(name).text)).size < groups.length)
    wrong.push({ at: 'group', key: 'wrong_groups' });
  if (groups.some(({ weight }) => weight !== undefined && !/^\d{1,6}([./]\d{1,6})?$/u.test(String(weight))))
    wrong.push({ at: 'weight', key: 'wrong_weight' });
  if (!(Number.isInteger(limit) && limit >= 1 && limit <= 1000)) wrong.push({ at: 'limit', key: 'wrong_limit' });
  const letterhead = letterheadOf(draft, old?.letterhead ?? {}, reviser);
  if ((letterhead.signs ?? []).length > SIGNS) wrong.push({ at: 'signs', key: 'wrong_signs' });
  const accent = accentOf(draft.accent);
  if (!accent && draft.accent.trim() !== '') wrong.push({ at: 'accent', key: 'wrong_accent' });
  const branding = brandingOf(
    accent,
    draft.logos.flatMap((logo) => imageOf(logo, reviser) ?? []),
  );
  const settings = {
    ...agendaFields(old).settings,
    digits: draft.digits,
    group_limit: limit,
    group_required: draft.required,
    ...(old ? { self_paced: draft.self_paced === true } : {}),
  };
  const languages = withAnotherLanguage(draft)?.languages;
  if (!languages) wrong.push({ at: 'language-tag', key: 'wrong_language_tag' });
  const now = { title, languages: languages ?? draft.languages, groups, settings, letterhead, branding };
  return { what: changedFields(now, agendaFields(old)), wrong };
}

/** What is empty is left out. @param {HeadDraft} draft @param {Letterhead} old @param {Reviser} reviser @returns {Letterhead} */
function letterheadOf(draft, old, reviser) {
  const host = reviser.text(old.host, draft.host ?? ''),
    place = reviser.text(old.place, draft.place ?? ''),
    signs = reviser.texts(old.signs ?? [], (draft.signs ?? '').split('\n').map(oneLine).filter(Boolean));
  return {
    ...(host ? { host } : {}),
    ...(draft.logo ? { logo: draft.logo } : {}),
    ...(place ? { place } : {}),
    ...(signs.length > 0 ? { signs } : {}),
  };
}

/** Rows without a name are none. @param {HeadDraft} draft @param {Group[]} old @param {Reviser} reviser @param {string} suffix @returns {Group[]} */
function groupsOf({ groups, weigh }, old, reviser, suffix) {
  const named = groups.filter(({ name }) => name.trim() !== '');
  return withIds(named, old, 'g', suffix).map(({ id, name, weight }) => {
    const was = old.find((group) => group.id === id),
      number = westernDigits(weight.trim()).replace(/[,٫]/u, '.');
    return { id, name: reviser.text(was?.name, name), ...(weigh && number !== '' ? { weight: number } : {}) };
  });
}
