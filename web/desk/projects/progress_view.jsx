// Progress in the project grid: a project's status and latest news, and the buttons that lead there.

import { localDay, showsAsAdopted } from '../../shared/project_progress.js';
import { Button } from '../components/button.jsx';
import { useDesk } from '../components/context.js';
import { showDialog } from '../components/dialog.jsx';
import { Chip } from '../components/text.jsx';
import { selecting } from '../state/ui.js';
import { isOverdue, isTracked, latestNews, statusOf, statusText, trackableItem } from './progress.js';
import { NewsDialog, ProgressDialog, newsText } from './progress_dialogs.jsx';

/** @param {Desk} desk @returns {ButtonProps[]} none until group work has ended */
export function trackButtons({ i18n, state, change, perform }) {
  const item = trackableItem(state),
    on = showsAsAdopted(state.stage);
  if (!item) return [];
  const track = () => change({ ...selecting(state, item), mode: 'present', carry: null, hidden: false });
  const toggleAdopted = () => perform({ do: 'show', view: 'plan', face: on ? 'picture' : 'adopted' });
  /** @type {ButtonProps[]} */
  const buttons = [
    { act: 'track-plan', label: i18n.t('track_plan'), icon: 'clock', tone: 'quiet', run: track },
    { act: 'plan-as-adopted', label: i18n.t('track_as_adopted'), tone: 'quiet', on, run: toggleAdopted },
  ];
  return isTracked(state) && !state.workshop?.archived ? buttons : buttons.slice(0, 1);
}

/** @param {{place: import('./model.js').Place, project: import('./model.js').Project}} props */
export function ProgressRow({ place, project }) {
  const desk = useDesk(),
    { t, i18n } = desk;
  const is_tracked = isTracked(desk.state),
    latest = latestNews(project);
  const open = (/** @type {typeof NewsDialog} */ Content) => () => showDialog(desk, () => <Content place={place} />);
  return (
    <div class="row project-progress">
      {is_tracked && <Chip data-progress={statusOf(project)} text={statusText(i18n, statusOf(project))} />}
      {is_tracked && isOverdue(project, localDay(desk.clock())) && (
        <Chip data-progress="overdue" text={t('track_overdue')} />
      )}
      <bdi class="small project-text project-news">{latest && newsText(i18n, latest)}</bdi>
      {latest && <Button act="project-news" label={t('track_latest')} tone="quiet" run={open(NewsDialog)} />}
      <Button act="project-progress" label={t('track_update')} icon="pencil" tone="quiet" run={open(ProgressDialog)} />
    </div>
  );
}
