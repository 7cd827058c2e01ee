// The languages that Settings offers by name. The names are the browser's, so the console carries no list. Pure.

import { nameIn } from '../../shared/language_choice.js';
import { LANGS } from '../../shared/languages.js';

const LETTERS = [...'abcdefghijklmnopqrstuvwxyz'];

/** Widely used languages whose tag is not two letters. Any other can be typed. */
const LONGER_TAGS =
  'zh-Hans zh-Hant yue pt-BR pt-PT fa-AF sr-Latn fil ckb ceb bal bho mai sat zgh kab tet tpi quc'.split(' ');

const TAG_LENGTH_MAX = 35;

/** @param {string} typed @returns {string | undefined} the tag as the server wants it, if it is well formed */
export function tagOf(typed) {
  try {
    const [tag] = Intl.getCanonicalLocales(typed.replace(/[\s\p{Cf}]/gu, '').replace(/_/g, '-'));
    return /^[a-z]{2,3}(-|$)/.test(tag) && tag.length <= TAG_LENGTH_MAX ? tag : undefined;
  } catch {
    return undefined;
  }
}

/** @param {string} reader @returns {[string, string][]} tags with their names in the reader's language, in alphabetical order */
export function namedLanguages(reader) {
  // A code that has been replaced, such as "iw", is not its own canonical form. Chinese is listed by script.
  const codes = LETTERS.flatMap((first) => LETTERS.map((second) => first + second)).filter(
    (code) => code !== 'zh' && !LANGS.includes(code) && tagOf(code) === code,
  );
  const { compare } = new Intl.Collator(reader);
  // Of two tags with one name, such as "ak" and "tw", or "bh" and "bho", the usual one is the last here.
  return [...codes.reverse(), ...LONGER_TAGS]
    .map((tag) => /** @type {[string, string]} */ ([tag, nameIn(tag, reader) ?? '']))
    .filter(([, name], at, all) => name !== '' && at === all.map(([, other]) => other).lastIndexOf(name))
    .sort((a, b) => compare(a[1], b[1]));
}

/** The entry of the list that asks for a tag. */
export const BY_TAG = 'tag';

/**
 * The draft with the language that is chosen under "Another language".
 * @template {Pick<import('../editor/head_draft.js').HeadDraft, 'languages' | 'chosen' | 'another' | 'tag'>} Draft
 * @param {Draft} draft @returns {Draft | undefined} nothing if a typed tag is malformed
 */
export function withAnotherLanguage(draft) {
  const { languages, chosen, another, tag = '' } = draft;
  if (!another) return draft;
  const added = another === BY_TAG ? tagOf(tag) : another;
  if (!added) return undefined;
  // Nobody has chosen the language of a new workshop, so it will be held in the added one.
  const is_default = !chosen && languages.length <= 1;
  const all = is_default ? [added] : [...new Set([...languages, added])];
  return { ...draft, languages: all, chosen: chosen || is_default, another: undefined, tag: undefined };
}
