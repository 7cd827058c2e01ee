// Finds workshops by words of their title, in any of its languages, or by their code. Pure.

import { bareForm } from '../../shared/same_form.js';

/** Without accents or hamza, which people often leave out. @param {string} text */
const looseForm = (text) => bareForm(text.normalize('NFD').replace(/\p{M}/gu, ''));

/** @param {string} query every word must occur @returns {(texts: unknown[]) => boolean} */
export function matcherFor(query) {
  // The Arabic article is optional.
  const wanted = query.split(/\s+/u).map((word) => looseForm(word).replace(/^\u0627\u0644(?=...)/u, ''));
  return (texts) => {
    const forms = texts.map((text) => looseForm(String(text)));
    return wanted.every((word) => forms.some((form) => form.includes(word)));
  };
}

/**
 * @template {{title: T, code: string}} Workshop
 * @param {Workshop[]} workshops @param {string} query @returns {Workshop[]}
 */
export function searchWorkshops(workshops, query) {
  const matches = matcherFor(query);
  return workshops.filter(({ title, code }) =>
    matches([code, ...(typeof title === 'string' ? [title] : Object.values(title))]),
  );
}
