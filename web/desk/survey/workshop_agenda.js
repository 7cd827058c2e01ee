// Turns a survey's results into the agenda of a new workshop. The options have no `from`, because their source is another log. Pure.

import { currentRound } from '../../shared/current_round.js';
import { isWithheld } from '../../shared/result_status.js';
import { tallyOf } from '../../shared/store.js';
import { agendaFields } from '../editor/head_draft.js';
import { seatsFor } from '../ideas/carry.js';
import { outcomesOf } from '../ideas/outcomes.js';
import { surveyQuestions } from './survey.js';

/** @typedef {{item: Item, outcomes: import('../ideas/outcomes.js').Outcome[]}} Source */

/** The questions that give at least two options or ideas, best first. @param {State} state @returns {Source[]} */
export const surveySources = (state) =>
  surveyQuestions(state)
    .filter((item) => !isWithheld(tallyOf(state, item.id, currentRound(item))))
    .map((item) => ({ item, outcomes: outcomesOf(state, item, currentRound(item)).outcomes }))
    .filter(({ outcomes }) => outcomes.length >= 2);

/**
 * Each question becomes a vote with five points to spread.
 * @param {State['workshop']} survey @param {T} title @param {Source[]} chosen
 * @returns {Record<string, any>}
 */
export function workshopAgenda(survey, title, chosen) {
  const { languages, groups, letterhead, branding, settings } = agendaFields(survey);
  const { digits, group_limit, group_required } = settings;
  const items = chosen.map(({ item, outcomes }) => ({
    id: item.id,
    kind: 'vote',
    title: item.title,
    method: 'dots',
    role: 'priorities',
    params: { dots: 5, seats: seatsFor(outcomes.length) },
    options: outcomes.map(({ option: { text, detail, image } }, at) => ({
      id: `o${at + 1}`,
      text,
      ...(detail && { detail }),
      ...(image && { image }),
    })),
  }));
  return {
    sawt: 1,
    title,
    ...(survey?.sample && { sample: true }),
    languages,
    groups,
    settings: { digits, group_limit, group_required },
    ...(Object.keys(letterhead).length > 0 && { letterhead }),
    ...(Object.keys(branding).length > 0 && { branding }),
    items,
  };
}
