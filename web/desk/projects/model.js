// The projects of a round as the facilitator sees them: the groups' own words, corrections, translations and gaps. Pure.

import { isByTables, questionsOf } from '../../shared/projects.js';

/**
 * @typedef {object} Answer
 * @property {string} name
 * @property {string} text the correction if there is one, otherwise what the group wrote
 * @property {string} written by the group
 * @property {boolean} corrected
 * @property {Record<string, string>} translations
 * @property {boolean} hidden on its own, not as part of a hidden project
 */
/** @typedef {{id: string, number: number, base: number, hidden: boolean, answers: Answer[], gaps: number, timeline: import('./progress.js').Update[]}} Project */
/** @typedef {{id: string, theme: T, annulled: boolean, projects: Project[], next: string | null}} Table `next`: the id of one more project, if there is room */
/** @typedef {{item: string, round: number, project: string}} Place */

const DEFAULT_PROJECTS_PER_TABLE = 3;
/** @type {import('../../shared/wire.js').EditableProject} */
const UNWRITTEN = { base: 0, written: {} };

/** A project that nobody has written yet has empty answers. @param {State} state @param {Place} place @returns {Project} */
export function projectAt(state, { item, round, project: id }) {
  const {
    base,
    written,
    corrected = {},
    translations = {},
    hidden,
    timeline = [],
  } = state.projects[`${item}/${round}`]?.[id] ?? UNWRITTEN;
  const answers = questionsOf(state.items[item]).map((name) => ({
    name,
    text: corrected[name] ?? written[name] ?? '',
    written: written[name] ?? '',
    corrected: corrected[name] !== undefined,
    translations: translations[name] ?? {},
    hidden: Array.isArray(hidden) && hidden.includes(name),
  }));
  return {
    id,
    number: Number(id.slice(id.lastIndexOf('-') + 1)),
    base,
    hidden: hidden === true,
    answers,
    gaps: answers.filter(({ text }) => text === '').length,
    timeline,
  };
}

/** Every table has at least its first project, so that it can be filled in. @param {State} state @param {Item} item @param {number} round @returns {Table[]} */
export function tablesOf(state, item, round) {
  const annulled = item.rounds?.find((each) => each.round === round)?.void_options ?? {};
  return (item.options ?? []).map(({ id, text }) => {
    const all = Array.from({ length: item.params?.each ?? DEFAULT_PROJECTS_PER_TABLE }, (_, at) =>
      projectAt(state, { item: item.id, round, project: `${id}-${at + 1}` }),
    );
    const started = all.filter(({ hidden, answers }) => hidden || answers.some((one) => one.text || one.written));
    return {
      id,
      theme: text,
      annulled: annulled[id] !== undefined,
      projects: started.length > 0 ? started : all.slice(0, 1),
      next: started.length > 0 ? (all.find((project) => !started.includes(project))?.id ?? null) : null,
    };
  });
}

/** Annulled tables and hidden projects need no more work and are left out. @param {State} state @param {Item} item @param {number} round */
export function progressOf(state, item, round) {
  const projects = (isByTables(item) ? tablesOf(state, item, round) : [])
    .flatMap((table) => (table.annulled ? [] : table.projects))
    .filter(({ hidden }) => !hidden);
  return { all: projects.length, incomplete: projects.filter(({ gaps }) => gaps > 0).length };
}
