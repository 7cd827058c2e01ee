// A survey's main button, which replaces the steps of single votes.

import { surveyPhase } from './survey.js';

/**
 * @param {Desk} desk
 * @returns {ButtonProps | null} null in a workshop and after the end
 */
export function surveyStep({ i18n, state, dialogs }) {
  const phase = surveyPhase(state);
  if (phase === null || phase === 'ended') return null;
  const common = /** @type {const} */ ({ id: 'primary', cap: 'Space', tone: 'act' });
  if (phase === 'running' || phase === 'ending')
    return { ...common, act: 'survey-end', icon: 'stop', label: i18n.t('survey_end'), run: dialogs.endSurvey };
  const label = i18n.t(phase === 'draft' ? 'survey_start' : 'survey_open_rest');
  return { ...common, act: 'survey-start', icon: 'play', label, run: dialogs.startSurvey };
}
