// Progress in the project grid: a project's status and latest news, its timeline, and the button that leads there.

import { dateText } from '../../shared/answers.js';
import { el, setAttr, setShown, setText } from '../../shared/dom.js';
import { localDay, showsAsAdopted } from '../../shared/project_progress.js';
import { selecting } from '../state/ui.js';
import { isOverdue, isTracked, latestNews, statusOf, statusText, trackableItem } from './progress.js';

/** @typedef {import('../state/context.js').Desk} Desk */
/** @typedef {import('./model.js').Project} Project */
/** @typedef {import('./progress.js').Update} Update */

/** @param {Desk['i18n']} i18n @param {Update} update */
const newsText = (i18n, { news = '', translations = {} }) => translations[i18n.lang] ?? news;

/** @param {Desk} desk @returns {import('../widgets/button.js').Button[]} none until group work has ended */
export function trackButtons(desk) {
  const item = trackableItem(desk.state);
  if (!item) return [];
  const run = () => desk.change({ ...selecting(desk.state, item), carry: null, hidden: false });
  return [
    { act: 'track-plan', label: desk.i18n.t('track_plan'), icon: 'clock', tone: 'quiet', run },
    ...adoptedButtons(desk),
  ];
}

/** Puts the plan on the projector without its progress, or with it again. @param {Desk} desk @returns {import('../widgets/button.js').Button[]} */
function adoptedButtons(desk) {
  const { stage, workshop } = desk.state,
    on = showsAsAdopted(stage);
  if (!isTracked(desk.state) || workshop?.archived) return [];
  const run = () => desk.perform({ do: 'show', view: 'plan', face: on ? 'picture' : 'adopted' });
  return [{ act: 'plan-as-adopted', label: desk.i18n.t('track_as_adopted'), tone: 'quiet', on, run }];
}

/** @param {Desk['i18n']} i18n @param {Project} project @returns {HTMLElement[]} list items, newest first */
export const timelineRows = (i18n, { timeline }) =>
  [...timeline]
    .reverse()
    .map((update) =>
      el(
        'li',
        null,
        el('p', { class: 'small soft' }, `${dateText(i18n, localDay(update.at))} · ${statusText(i18n, update.status)}`),
        update.news !== undefined && el('p', { class: 'project-text', dir: 'auto' }, newsText(i18n, update)),
      ),
    );

/** @param {Desk['i18n']} i18n */
export const createProgressRow = (i18n) =>
  el(
    'div',
    { class: 'project-head project-progress' },
    el('span', { class: 'chip' }),
    el('span', { class: 'chip chip-overdue' }, i18n.t('track_overdue')),
    el('bdi', { class: 'small project-text project-news' }),
    el('span', { class: 'row' }),
  );

/** @param {Element} node from `createProgressRow`; its last child takes the buttons @param {Desk} desk @param {Project} project */
export function drawProgressRow(node, { i18n, state, clock }, project) {
  const [status, overdue, news] = node.children,
    is_tracked = isTracked(state),
    latest = latestNews(project);
  setText(status, statusText(i18n, statusOf(project)));
  setAttr(status, 'data-progress', statusOf(project));
  setShown(status, is_tracked);
  setShown(overdue, is_tracked && isOverdue(project, localDay(clock())));
  setText(news, latest ? newsText(i18n, latest) : '');
}
