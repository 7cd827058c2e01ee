// One workshop on the start page: its state and date, one main action, and a menu with the rest.

import { useMemo, useState } from 'preact/hooks';
import { dateText } from '../../shared/answers.js';
import { formatDate } from '../../shared/dates.js';
import { randomId } from '../../shared/random_id.js';
import { openWatchDialog } from '../access/watch_dialog.jsx';
import { Button, ExternalLink } from '../components/button.jsx';
import { joinCode, joinFacts } from '../components/format.js';
import { Menu } from '../components/menu.jsx';
import { Chip, ErrorText, UserText } from '../components/text.jsx';
import { endButtons } from '../rehearsal/dialogs.jsx';
import { nameOfWorkspaceId } from '../workspaces/names.js';
import { openWorkshop, pageAddress, prepareWorkshop } from './admin_api.js';
import { openDateDialog, openMoveDialog } from './details_dialogs.jsx';
import { openAgendaDialog, openDeleteDialog, openDuplicateDialog } from './lifecycle_dialogs.jsx';
import { OnlineChip, openOnlineDialog } from './online_dialog.jsx';
import { openSaveDialog, openTemplateDialog } from './save_file.jsx';
import { openViewerResults } from './viewer_results.jsx';

/** @typedef {[act: string, label: string, run: () => unknown]} Action */

const STATE_CLASS = { draft: '', running: 'chip-kept', held: 'chip-counted' };
const PAGES = /** @type {const} */ (['stage', 'records']);

/** The ways into a workshop, the likeliest first. @param {StartPage} page @param {Listed} workshop @returns {Action[]} */
function waysInto(page, workshop) {
  const { t } = page,
    { code, state, group_work, rehearsal_of } = workshop;
  const showProjects = () => page.go({ view: 'projects', workspace: page.state.place.workspace, workshop: code });
  /** @type {Action[]} */
  const projects = group_work && !rehearsal_of ? [['open-projects', t('projects'), showProjects]] : [];
  if (page.state.role === 'viewer')
    return state === 'draft'
      ? []
      : [['open-results', t('mode_results'), () => openViewerResults(page, workshop)], ...projects];
  if (state === 'draft' && !rehearsal_of) return [['open-prepare', t('mode_prepare'), () => prepareWorkshop(workshop)]];
  if (state !== 'held')
    return [['open-present', t('mode_present'), () => openWorkshop(workshop, '?mode=present')], ...projects];
  return [...projects, ['open-results', t('mode_results'), () => openWorkshop(workshop, '?mode=results')]];
}

/** @param {StartPage} page @param {Listed} workshop @param {string} id of the rehearsal that would be created @returns {Action[]} */
function actionsFor(page, workshop, id) {
  const { t, i18n, api, load } = page,
    { code, archived, sample, state } = workshop;
  if (workshop.rehearsal_of) return endButtons(i18n, api, code, load).map(({ act, label, run }) => [act, label, run]);
  /** @type {(Action | false)[]} */
  const actions = [
    ['rehearse', t('rehearse'), () => api.copy({ copy: code, id, rehearsal: true }).then(openWorkshop)],
    ['duplicate', t('duplicate'), () => openDuplicateDialog(page, workshop)],
    state === 'draft' && ['set-date', t('start_set_date'), () => openDateDialog(page, workshop)],
    page.state.workspaces.length > 1 && ['move-workshop', t('workspace_move'), () => openMoveDialog(page, workshop)],
    ['watch-links', t('watch_links'), () => openWatchDialog(page, api, code)],
    !!page.state.online && ['online', t('online_access'), () => openOnlineDialog(page, workshop)],
    ['download-agenda', t('agenda_download'), () => openAgendaDialog(page, workshop)],
    ['save-file', t('file_save'), () => openSaveDialog(page, workshop)],
    ['share-template', t('file_template'), () => openTemplateDialog(page, workshop)],
    archived
      ? ['unarchive', t('unarchive'), () => api.setArchived(workshop, false).then(load)]
      : ['archive', t('archive'), () => api.setArchived(workshop, true).then(load)],
    (archived || sample) && ['delete', t('delete'), () => openDeleteDialog(page, workshop)],
  ];
  return actions.filter((action) => action !== false);
}

/** @param {I18n} i18n @param {Listed} workshop */
function dateOf(i18n, { held, planned, created }) {
  if (held) return formatDate(i18n, held, { dateStyle: 'long' });
  if (planned) return i18n.t('start_planned_for', { date: dateText(i18n, planned) });
  return i18n.t('start_created', { date: formatDate(i18n, created, { dateStyle: 'long', timeStyle: 'short' }) });
}

/** @param {{page: StartPage, workshop: Listed}} props */
export function WorkshopRow({ page, workshop }) {
  const { t, i18n } = page,
    { workspaces, place, role } = page.state,
    { code, state, participants } = workshop,
    may_manage = role !== 'viewer';
  const [problem, setProblem] = useState('');
  // One for each version of the list, so that a double click creates one rehearsal.
  const id = useMemo(() => workshop && randomId(), [workshop]);
  /** @param {Action} action @returns {ButtonProps} */
  const button = ([act, label, run]) => ({
    act,
    label,
    run: () => (setProblem(''), Promise.resolve(run()).catch(({ message }) => setProblem(message))),
  });
  const [main, ...others] = waysInto(page, workshop).map(button),
    title = <UserText text={workshop.title} />;
  return (
    <li class="card start-workshop start-row" data-code={code} data-state={state}>
      <div>
        <div class="row">
          <h3>
            {may_manage ? (
              <a href={pageAddress('desk', workshop)} data-act="enter">
                {title}
              </a>
            ) : (
              title
            )}
          </h3>
          <Chip class={STATE_CLASS[state]} text={t(`start_state_${state}`)} />
          {workshop.sample && <Chip class="chip-sample" text={t(workshop.rehearsal_of ? 'rehearsal' : 'sample')} />}
          <OnlineChip online={page.state.online} code={code} />
        </div>
        <p class="small soft">
          <span data-fact="summary">
            {joinFacts(dateOf(i18n, workshop), participants > 0 && t('start_participants', { n: participants }))}
          </span>
          {workspaces.length > 1 && !place.workspace && (
            <>
              {' · '}
              <bdi data-fact="workspace">{nameOfWorkspaceId(i18n, workspaces, workshop.workspace)}</bdi>
            </>
          )}
          {may_manage && (
            <>
              {' · '}
              <bdi class="code start-code">{joinCode({ code, i18n })}</bdi>
            </>
          )}
        </p>
      </div>
      <div class="row start-actions">
        {main && <Button {...main} />}
        {!may_manage && others.map((each) => <Button key={each.act} {...each} tone="quiet" />)}
        {may_manage && (
          <Menu
            act="workshop-menu"
            label={t('start_more')}
            list={[...others, ...actionsFor(page, workshop, id).map(button)]}
          >
            {PAGES.map((name) => (
              <ExternalLink
                key={name}
                class="button button-quiet"
                act={`open-${name}`}
                label={t(`page_${name}`)}
                href={pageAddress(name, workshop)}
              />
            ))}
          </Menu>
        )}
      </div>
      <ErrorText>{problem}</ErrorText>
    </li>
  );
}
