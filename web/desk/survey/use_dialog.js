// "Use in a workshop": chooses options and ideas from a survey's results, and downloads or creates the workshop's agenda.

import { el, setShown } from '../../shared/dom.js';
import { savedAdminKey } from '../../shared/page_keys.js';
import { standingRound } from '../../shared/result.js';
import { saveFile } from '../../shared/save_file.js';
import { OPTIONS_MAX } from '../editor/draft.js';
import { isCut } from '../ideas/carry.js';
import { createImageStore } from '../images/image_store.js';
import { openActionDialog } from '../start/action_dialog.jsx';
import { createAdminApi, openWorkshop } from '../start/admin_api.js';
import { surveyQuestions } from './survey.js';
import { surveySources, workshopAgenda } from './workshop_agenda.js';

/** @param {import('../../shared/i18n.js').I18n} i18n @param {import('./workshop_agenda.js').Source} source */
function createChoice(i18n, { item, outcomes }) {
  // All of a question's options are proposed, and the most frequent ideas.
  const rows = outcomes.map((outcome) => {
    const is_proposed = outcome.count === undefined || outcome.is !== 'out';
    const box = el('input', { type: 'checkbox', checked: is_proposed, 'data-option': outcome.id });
    const count =
      outcome.count !== undefined && el('span', { class: 'small soft' }, i18n.t('responses', { n: outcome.count }));
    return {
      outcome,
      box,
      label: el('label', { class: 'check' }, box, el('bdi', null, i18n.pick(outcome.option.text).text), count),
    };
  });
  const list = el('div', { class: 'survey-options', hidden: true }, ...rows.map(({ label }) => label));
  const use = el('input', { type: 'checkbox', 'data-use': item.id, onchange: () => setShown(list, use.checked) });
  return {
    root: el(
      'div',
      null,
      el('label', { class: 'check' }, use, el('b', { dir: 'auto' }, i18n.pick(item.title).text)),
      list,
    ),
    chosen: () =>
      use.checked ? [{ item, outcomes: rows.filter(({ box }) => box.checked).map(({ outcome }) => outcome) }] : [],
  };
}

/** @param {import('../state/context.js').Desk} desk */
export function openUseDialog(desk) {
  const { i18n, state } = desk,
    { code } = desk.images;
  if (surveyQuestions(state).some((item) => isCut(state, { item: item.id, round: standingRound(item) })))
    return desk.notices.refuse(i18n.t('whole_coming'));
  const choices = surveySources(state).map((source) => createChoice(i18n, source));
  const name = el('input', {
    class: 'input',
    dir: 'auto',
    'data-field': 'title',
    value: i18n.pick(state.workshop?.title).text,
  });
  /** Kept, so that a retry after a failed copy of the images does not create another one. @type {import('../start/admin_api.js').Access | undefined} */
  let created;

  function agenda() {
    const chosen = choices.flatMap((choice) => choice.chosen());
    if (name.value.trim() === '') throw new Error(i18n.t('wrong_title'));
    if (chosen.length === 0 || chosen.some(({ outcomes }) => outcomes.length < 2))
      throw new Error(i18n.t('survey_use_too_few'));
    if (chosen.some(({ outcomes }) => outcomes.length > OPTIONS_MAX)) throw new Error(i18n.t('wrong_too_many_options'));
    return workshopAgenda(state.workshop, name.value.trim(), chosen);
  }

  const download = async () =>
    saveFile(new Blob([JSON.stringify(agenda(), null, 2)], { type: 'application/json' }), `sawt-${code}-workshop.json`);

  async function create() {
    const wanted = agenda();
    created ??= await createAdminApi(i18n, savedAdminKey()).create(JSON.stringify(wanted));
    await createImageStore(i18n, { code: created.code, key: created.keys.facilitator }).copyFrom(code, wanted);
    openWorkshop(created);
  }

  /** @type {import('../start/action_dialog.jsx').Action[]} */
  const actions = [{ act: 'survey-download', label: i18n.t('agenda_download'), run: download }];
  if (savedAdminKey())
    actions.push({ act: 'survey-create', label: i18n.t('new_workshop_make'), tone: 'act', run: create });
  return openActionDialog(i18n, {
    name: 'survey-use',
    title: i18n.t('survey_use'),
    body: [
      el('label', { class: 'field' }, el('span', null, i18n.t('workshop_title')), name),
      el('p', { class: 'soft' }, i18n.t(choices.length > 0 ? 'survey_use_about' : 'survey_use_nothing')),
      el('div', null, ...choices.map(({ root }) => root)),
    ],
    actions,
  });
}
