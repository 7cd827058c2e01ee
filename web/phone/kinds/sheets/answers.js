// What a table has written: up to three projects with seven short answers each, and how two who write at once are joined. Pure.

import { QUESTIONS } from '../../../shared/projects.js';

/** @typedef {import('../../../shared/wire.js').Project} Project */
/** @typedef {import('../../../shared/wire.js').Mine} Mine */
/** @typedef {NonNullable<Mine['edits']>} Edits */
/**
 * @typedef {object} Draft
 * @property {number} after the entry of the table's ballot that this is based on
 * @property {Project[]} [stored] what that ballot says
 * @property {Edits} [edits] the facilitator's, as far as known
 * @property {Project[]} base that ballot with the edits applied
 * @property {Project[]} sheets `base` with what was typed here
 * @property {number[]} [base_ids] the ids that the ballot gives its projects
 * @property {number[]} [ids] the same as chosen here
 * @property {Record<string, string>} others text typed here that newer text came before, by place; not sent until its owner says so
 * @property {string} [sent] the id of the ballot that is waiting for an answer, and
 * @property {Project[]} [sending] `sheets` when it was sent
 * @property {number} [typed] when the oldest unsent change was made
 * @property {true} [late] the rest came after the close
 */

/** @type {Draft} */
export const BLANK = { after: 0, base: [], sheets: [], others: {} };

/** @param {number} project @param {string} name */
export const placeOf = (project, name) => `${project}.${name}`;

/** What is really there. @param {Project[]} sheets @returns {Project[]} */
export function written(sheets) {
  const all = sheets.map((sheet = {}) =>
    Object.fromEntries(QUESTIONS.flatMap((name) => (sheet[name]?.trim() ? [[name, sheet[name].trim()]] : []))),
  );
  while (all.length && !Object.keys(all[all.length - 1]).length) all.pop();
  return all;
}

/** A project keeps its id, and so its votes, until the table says that it is another one. @param {Draft} draft */
export const idsOf = ({ ids, base_ids }) => ids ?? base_ids ?? [1, 1, 1];

/** @param {Draft} draft */
export const isUnsent = ({ base, sheets, ids, base_ids = [1, 1, 1] }) =>
  JSON.stringify([written(sheets), ids ?? base_ids]) !== JSON.stringify([written(base), base_ids]);

/** @param {Draft} draft @param {number} project @param {keyof Project} name @param {string} text @returns {Draft} */
export function withAnswer(draft, project, name, text) {
  const sheets = Array.from({ length: Math.max(draft.sheets.length, project + 1) }, (_, i) => draft.sheets[i] ?? {});
  sheets[project] = { ...sheets[project], [name]: text };
  return { ...draft, sheets };
}

/** @param {Draft} draft @param {string} place */
export function withoutOther(draft, place) {
  return { ...draft, others: Object.fromEntries(Object.entries(draft.others).filter(([key]) => key !== place)) };
}

/** @param {number} count @param {(project: number, name: keyof Project) => string} answer @returns {Project[]} */
const sheetsOf = (count, answer) =>
  Array.from({ length: count }, (_, project) =>
    Object.fromEntries(QUESTIONS.map((name) => [name, answer(project, name)])),
  );

/** @param {Project[]|undefined} sheets @param {number} project @param {keyof Project} name */
const answerIn = (sheets, project, name) => sheets?.[project]?.[name]?.trim() ?? '';

/** @param {Edits|undefined} edits @param {number} project @param {keyof Project} name */
export function isHidden(edits, project, name) {
  const hidden = edits?.projects[project]?.hidden;
  return hidden === true || !!hidden?.includes(name);
}

/** A table's sheets as they are shown: corrected, and with "…" for hidden text. @param {Project[]} stored @param {Edits} [edits] */
export const edited = (stored, edits) =>
  written(
    sheetsOf(Math.max(stored.length, edits?.projects.length ?? 0), (project, name) => {
      const edit = edits?.projects[project];
      if (!isHidden(edits, project, name)) return edit?.corrected?.[name] ?? answerIn(stored, project, name);
      // The server leaves hidden answers out, so nothing says which ones a hidden project has besides its title.
      return (edit?.hidden === true ? name === 'what' : name !== 'by' && name !== 'cost') ? '…' : '';
    }),
  );

/** What to send: the table's own words, changed only where this phone changed something. @param {Draft} draft */
export const toSend = ({ base, stored = base, sheets }) =>
  written(
    sheetsOf(Math.max(stored.length, sheets.length), (project, name) => {
      const text = answerIn(sheets, project, name);
      return text === answerIn(base, project, name) ? answerIn(stored, project, name) : text;
    }),
  );

/** @param {Draft} draft @param {Mine} told */
export const isNewer = ({ after, edits }, { entry = 0, edits: theirs }) =>
  entry > after || (entry === after && (theirs?.seen ?? 0) > (edits?.seen ?? 0));

/** A receipt does not repeat the edits. As on the server, an answer that was rewritten loses its correction. @param {Draft} draft @param {Project[]} stored */
function remainingEdits({ edits, stored: before }, stored) {
  if (!edits) return undefined;
  const projects = edits.projects.map((edit, project) => {
    const isKept = (/** @type {keyof Project} */ name) =>
      edit?.corrected?.[name] !== undefined && answerIn(before, project, name) === answerIn(stored, project, name);
    const corrected = Object.fromEntries(QUESTIONS.filter(isKept).map((name) => [name, edit?.corrected?.[name]]));
    return { ...edit, corrected };
  });
  return { ...edits, projects };
}

/**
 * Rebases a draft on a newer version of the sheet. An answer that only one side changed is kept. Where both changed it, the saved
 * text stays, and this phone's text is set aside for its owner to decide.
 * @param {Draft} draft @param {Mine} newest @returns {Draft}
 */
export function joined(draft, { entry = 0, ballot, edits: told }) {
  const stored = ballot.sheets ?? [],
    edits = told ?? remainingEdits(draft, stored),
    base = edited(stored, edits),
    others = { ...draft.others };
  const sheets = sheetsOf(Math.max(draft.sheets.length, base.length), (project, name) => {
    const [was, mine, theirs] = [draft.base, draft.sheets, base].map((all) => answerIn(all, project, name));
    if (theirs === was || theirs === mine) return draft.sheets[project]?.[name] ?? '';
    if (mine !== was && !theirs.includes(mine)) others[placeOf(project, name)] = mine;
    return theirs;
  });
  const ids = String(draft.ids) === String(ballot.ids) ? undefined : draft.ids;
  return {
    ...draft,
    after: entry,
    stored,
    edits,
    base,
    sheets,
    others,
    ...(ballot.ids && { base_ids: ballot.ids, ids }),
  };
}
