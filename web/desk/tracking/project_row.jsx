// One project in the table, and under it the form that updates it.

import { useRef, useState } from 'preact/hooks';
import { costText, dateText } from '../../shared/answers.js';
import { latestNews } from '../../shared/project_progress.js';
import { openStorage } from '../../shared/storage.js';
import { Button, IconButton } from '../components/button.jsx';
import { useI18n } from '../components/context.js';
import { Chip, UserText } from '../components/text.jsx';
import { statusText } from '../projects/progress.js';
import { nameOfWorkspaceId } from '../workspaces/names.js';
import { ProjectForm, draftFor } from './project_form.jsx';
import { isOverCost, textOf, titleOf } from './project_rows.js';
import { Timeline } from './timeline.jsx';

/** @typedef {import('./project_rows.js').Row} Row */
/** @typedef {import('./project_form.jsx').Draft} Draft */
/** @typedef {{workspaces: import('../start/admin_api.js').Workspace[] | null, has_workshop: boolean}} Origin what a row says of where it comes from */

/** Open forms by row, so that a filter or a reload loses nothing that was typed. */
const drafts = openStorage('sawt.desk.project-draft.');

/** @param {{row: Row, origin: Origin, update?: import('./updates.js').Update, is_saved: boolean, onSaved: () => void}} props */
export function ProjectRow({ row, origin, update, is_saved, onSaved }) {
  const i18n = useI18n(),
    { t, lang } = i18n,
    { key, project, workshop, is_overdue, is_followed } = row,
    body = useRef(/** @type {HTMLTableSectionElement | null} */ (null));
  const [draft, setShownDraft] = useState(() => /** @type {Draft | undefined} */ (drafts.get(key) ?? undefined));
  /** @param {Draft | undefined} next */
  function setDraft(next) {
    if (next) drafts.set(key, next);
    else drafts.remove(key);
    setShownDraft(next);
  }
  /** The row may have moved, so the focus brings it back into view. @param {boolean} has_saved */
  function close(has_saved) {
    setDraft(undefined);
    if (has_saved) onSaved();
    requestAnimationFrame(() =>
      /** @type {HTMLElement | null | undefined} */ (
        body.current?.querySelector('[data-act="project-progress"]')
      )?.focus(),
    );
  }
  const news = latestNews(project, lang),
    may_update = update && project.base !== undefined,
    open = (/** @type {Draft['mode']} */ mode) => () => setDraft({ ...(draft ?? draftFor(project)), mode });
  return (
    <tbody ref={body} data-project={project.id} data-code={workshop.code} data-saved={is_saved ? '' : undefined}>
      <tr>
        <th scope="row">
          <bdi class="strong" data-part="title">
            {titleOf(project, lang)}
          </bdi>
          <bdi class="small soft">{textOf(project, 'objective', lang)}</bdi>
          <span class="small soft">
            {origin.workspaces && (
              <bdi data-part="workspace">{nameOfWorkspaceId(i18n, origin.workspaces, workshop.workspace)}</bdi>
            )}
            {origin.workspaces && origin.has_workshop && ' · '}
            {origin.has_workshop && <UserText text={workshop.title} />}{' '}
            {workshop.sample && <Chip class="chip-sample" text={t('sample')} />}
            {update && project.unrevealed && <Chip text={t('projects_unrevealed')} />}
          </span>
        </th>
        <td data-label={t('projects_lead')}>
          <bdi>{textOf(project, 'lead', lang) || '—'}</bdi>
        </td>
        <td data-label={t('projects_deadline')} data-part="deadline">
          <span>{project.by ? dateText(i18n, project.by) : '—'}</span>
          {is_overdue && <Chip data-progress="overdue" text={t('track_overdue')} />}
          {project.adopted_by && (
            <span class="small soft">{t('projects_moved_from', { date: dateText(i18n, project.adopted_by) })}</span>
          )}
        </td>
        <td data-label={t('track_state')}>
          {is_followed && <Chip data-progress={project.status} text={statusText(i18n, project.status)} />}
          {!project.selected && <Chip text={t('projects_not_selected')} />}
        </td>
        <Spending row={row} />
        <td data-label={t('projects_news')} data-part="news">
          {news ? <bdi class="project-news">{news.text}</bdi> : <span class="soft">{t('projects_no_news')}</span>}
          {news && <span class="small soft">{dateText(i18n, news.date)}</span>}
          {!update && project.timeline.length > 1 && <Timeline project={project} />}
        </td>
        {update && (
          <td class="tracking-actions">
            {may_update && (
              <Button act="project-progress" label={t('projects_update')} expanded={!!draft} run={open('progress')} />
            )}
            {may_update && news && (
              <IconButton act="project-news" label={t('track_latest')} icon="pencil" run={open('news')} />
            )}
          </td>
        )}
      </tr>
      {draft && update && (
        <tr class="tracking-edit">
          <td colSpan={7}>
            <ProjectForm key={draft.mode} {...{ row, draft, update }} onChange={setDraft} onClose={close} />
          </td>
        </tr>
      )}
    </tbody>
  );
}

/** @param {{row: Row}} props */
function Spending({ row: { project, workshop } }) {
  const i18n = useI18n(),
    { t } = i18n,
    { spent, cost, funding } = project;
  return (
    <td data-label={t('projects_spent')} data-part="spent">
      <span class="num">
        {spent === undefined ? '—' : costText(i18n, { above: spent, upto: spent }, workshop.money)}
      </span>
      <span class="small soft">
        {cost ? t('projects_cost', { cost: costText(i18n, cost, workshop.money) }) : t('projects_no_cost')}
      </span>
      {funding && (
        <span class="small soft" data-part="funding">
          {t('projects_funded', {
            amount: costText(i18n, { above: funding.amount, upto: funding.amount }, funding.money),
          })}
        </span>
      )}
      {isOverCost(project) && <Chip data-progress="over-cost" text={t('projects_over_cost')} />}
    </td>
  );
}
