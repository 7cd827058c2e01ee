// Where Present already shows a vote's question, so that it is not repeated. Pure.

import { isShown } from '../state/steps.js';

/** The start page names a workshop after its vote. @param {Pick<Desk, 'i18n' | 'state'>} desk @param {Item | null} item */
export const isWorkshopTitle = ({ i18n, state }, item) =>
  item?.kind === 'vote' && i18n.pick(item.title).text === i18n.pick(state.workshop?.title).text;

/** The join screen shows the workshop's title. @param {Pick<Desk, 'i18n' | 'state'>} desk @param {Item} item */
export const isQuestionProjected = (desk, item) =>
  isShown(item, desk.state.stage) || (desk.state.stage.view === 'join' && isWorkshopTitle(desk, item));
