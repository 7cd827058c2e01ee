// The console's buttons for a plan that can be tracked.

import { showsAsAdopted } from '../../shared/project_progress.js';
import { isTracked, trackableItem } from './progress.js';

const openProjectsPage = () => location.assign(`?view=projects${location.hash}`);

/** @param {Desk} desk @returns {ButtonProps[]} none until group work has ended */
export function trackButtons({ i18n, state, perform }) {
  if (!trackableItem(state)) return [];
  const on = showsAsAdopted(state.stage);
  const toggleAdopted = () => perform({ do: 'show', view: 'plan', face: on ? 'picture' : 'adopted' });
  /** @type {ButtonProps[]} */
  const buttons = [
    { act: 'track-plan', label: i18n.t('track_plan'), icon: 'clock', tone: 'quiet', run: openProjectsPage },
    { act: 'plan-as-adopted', label: i18n.t('track_as_adopted'), tone: 'quiet', on, run: toggleAdopted },
  ];
  return isTracked(state) && !state.workshop?.archived ? buttons : buttons.slice(0, 1);
}
