// Turns an edit of one answer into `project` commands. Pure.

import { oneLine } from '../editor/revision.js';

/** @typedef {import('./model.js').Answer} Answer */
/** @typedef {{text: string, translations: Record<string, string>, hidden: boolean}} Draft */
/** @typedef {{text?: string, translations?: Record<string, string>, hidden?: boolean}} Changes */

/** The server takes 720 bytes, and a UTF-16 unit needs at most three. */
export const LENGTH_MAX = 240;

/** @param {import('./model.js').Place} place @param {object} members @returns {Act} */
export const projectCommand = ({ item, round, project }, members) => ({
  do: 'project',
  item,
  round,
  option: project,
  ...members,
});

/** Only what the facilitator changed, so that the rest is left as others have set it. @param {Answer} opened as the editor first showed it @param {Draft} draft @returns {Changes} */
export function changesOf(opened, draft) {
  const text = oneLine(draft.text);
  const translations = Object.entries(draft.translations)
    .map(([lang, typed]) => [lang, oneLine(typed)])
    .filter(([lang, typed]) => typed !== oneLine(opened.translations[lang] ?? ''));
  return {
    ...(text !== oneLine(opened.text) && { text }),
    ...(translations.length > 0 && { translations: Object.fromEntries(translations) }),
    ...(draft.hidden !== opened.hidden && { hidden: draft.hidden }),
  };
}

/** The languages whose translation was left as it is, although the answer changed. @param {Answer} opened @param {Draft} draft */
export function outdatedIn(opened, draft) {
  const { text, translations = {} } = changesOf(opened, draft);
  return text === undefined ? [] : Object.keys(opened.translations).filter((lang) => !(lang in translations));
}

/** Whether somebody else changed what these changes replace or translate. @param {Answer} seen @param {Answer} now @param {Changes} changes */
export function conflicts(seen, now, { text, translations }) {
  if (text === undefined && translations === undefined) return false;
  return (
    seen.text !== now.text ||
    seen.written !== now.written ||
    Object.keys(translations ?? {}).some((lang) => seen.translations[lang] !== now.translations[lang])
  );
}

/**
 * The members of the next command. One command cannot both correct and translate an answer, so translations may be left for a second one.
 * @param {import('./model.js').Project} project @param {Answer} answer @param {Changes} changes
 * @returns {{members: Record<string, unknown>, rest: Changes | null}}
 */
export function commandFor(project, { name, written }, { text, translations, hidden }) {
  const value = text === undefined ? translations : text === oneLine(written) ? null : text;
  const others = project.answers.filter((other) => other.hidden && other.name !== name).map((other) => other.name);
  return {
    members: {
      base: project.base,
      set: {
        ...(value !== undefined && { [name]: value }),
        ...(hidden !== undefined && !project.hidden && { hidden: hidden ? [...others, name] : others }),
      },
      was: value === undefined ? {} : { [name]: written },
    },
    rest: text !== undefined && translations ? { translations } : null,
  };
}
