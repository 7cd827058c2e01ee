// "Use in a workshop": chooses options and ideas from a survey's results, and downloads or creates the workshop's agenda.

import { useRef, useState } from 'preact/hooks';
import { currentRound } from '../../shared/current_round.js';
import { saveFile } from '../../shared/save_file.js';
import { useDesk } from '../components/context.js';
import { ConfirmDialog, showDialog } from '../components/dialog.jsx';
import { Checkbox, TextField } from '../components/fields.jsx';
import { UserText } from '../components/text.jsx';
import { OPTIONS_MAX } from '../editor/draft.js';
import { isCut } from '../ideas/carry.js';
import { createImageStore } from '../images/image_store.js';
import { createAdminApi, openWorkshop } from '../start/admin_api.js';
import { savedHome } from '../start/home.js';
import { surveyQuestions } from './survey.js';
import { surveySources, workshopAgenda } from './workshop_agenda.js';

/** @typedef {import('./workshop_agenda.js').Source} Source */

/** @param {Desk} desk */
export function openUseDialog(desk) {
  const { state } = desk,
    sources = surveySources(state);
  if (surveyQuestions(state).some((item) => isCut(state, { item: item.id, round: currentRound(item) })))
    desk.notices.refuse(desk.t('whole_coming'));
  else showDialog(desk, () => <UseDialog sources={sources} />);
}

/** @param {{sources: Source[]}} props */
function UseDialog({ sources }) {
  const { t, i18n, state, code } = useDesk();
  const [title, setTitle] = useState(i18n.pick(state.workshop?.title).text);
  // All of a question's options are proposed, and the most frequent ideas.
  /** @type {object[]} */
  const proposed = sources.flatMap(({ outcomes }) =>
    outcomes.filter(({ count, is }) => count === undefined || is !== 'out'),
  );
  const [ticked, setTicked] = useState(new Set(proposed));
  /** @param {object} entry a question or one of its outcomes */
  const tick = (entry) => ({
    checked: ticked.has(entry),
    onChange: (/** @type {boolean} */ on) =>
      setTicked((old) => new Set(on ? [...old, entry] : [...old].filter((other) => other !== entry))),
  });
  // A retry after a failed copy of the images must not create another workshop.
  const created = useRef(/** @type {import('../start/admin_api.js').Access | null} */ (null));

  function agenda() {
    const chosen = sources
      .filter(({ item }) => ticked.has(item))
      .map(({ item, outcomes }) => ({ item, outcomes: outcomes.filter((outcome) => ticked.has(outcome)) }));
    if (title.trim() === '') throw new Error(t('wrong_title'));
    if (chosen.length === 0 || chosen.some(({ outcomes }) => outcomes.length < 2))
      throw new Error(t('survey_use_too_few'));
    if (chosen.some(({ outcomes }) => outcomes.length > OPTIONS_MAX)) throw new Error(t('wrong_too_many_options'));
    return workshopAgenda(state.workshop, title.trim(), chosen);
  }
  const download = async () =>
    saveFile(new Blob([JSON.stringify(agenda(), null, 2)], { type: 'application/json' }), `sawt-${code}-workshop.json`);
  async function create() {
    const wanted = agenda(),
      api = createAdminApi(i18n, savedHome()?.key ?? ''),
      made = (created.current ??= await api.create(JSON.stringify(wanted), { beside: code }));
    await createImageStore(i18n, { code: made.code, key: made.keys.facilitator }).copyFrom(code, wanted);
    openWorkshop(made);
  }

  return (
    <ConfirmDialog
      name="survey-use"
      title={t('survey_use')}
      actions={[{ act: 'survey-download', label: t('agenda_download'), run: download }]}
      act="survey-create"
      label={t('new_workshop_make')}
      run={savedHome() ? create : undefined}
    >
      <TextField name="title" label={t('workshop_title')} autofocus value={title} onChange={setTitle} />
      <p class="soft">{t(sources.length > 0 ? 'survey_use_about' : 'survey_use_nothing')}</p>
      {sources.map(({ item, outcomes }) => (
        <div key={item.id}>
          <Checkbox
            data-use={item.id}
            label={
              <b>
                <UserText text={item.title} />
              </b>
            }
            {...tick(item)}
          />
          <div class="survey-options" hidden={!ticked.has(item)}>
            {outcomes.map((outcome) => (
              <Checkbox
                key={outcome.id}
                data-option={outcome.id}
                {...tick(outcome)}
                label={
                  <>
                    <UserText text={outcome.option.text} />{' '}
                    <span class="small soft">
                      {outcome.count !== undefined && t('responses', { n: outcome.count })}
                    </span>
                  </>
                }
              />
            ))}
          </div>
        </div>
      ))}
    </ConfirmDialog>
  );
}
