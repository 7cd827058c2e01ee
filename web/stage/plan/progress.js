// The line under a project of a tracked plan: its status, whether it is overdue, and its latest news.

import { dateText } from '../../shared/answers.js';
import { el } from '../../shared/dom.js';
import { isOverdue, latestNews } from '../../shared/project_progress.js';

/**
 * @param {import('../../shared/i18n.js').I18n} i18n
 * @param {import('../../shared/wire.js').PlanProject} project
 * @param {number} now the server's time
 */
export function createProgress(i18n, project, now) {
  const status = project.status ?? 'not-started',
    news = latestNews(project, i18n.lang);
  return el(
    'p',
    { class: 'project-progress' },
    el('b', { class: 'tag', 'data-progress': status }, i18n.t(`progress_${status.replace('-', '_')}`)),
    isOverdue(project, now) && el('b', { class: 'tag', 'data-progress': 'overdue' }, i18n.t('progress_overdue')),
    news && el('span', { class: 'project-news' }, `${dateText(i18n, news.date)} · `, el('bdi', null, news.text)),
  );
}
