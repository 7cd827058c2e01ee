// The dialogs that record a project's status and news, and that translate or withdraw its latest news. If somebody else has updated
// the project meanwhile, the dialog shows their update and keeps what was typed; saving again goes ahead.

import { useRef, useState } from 'preact/hooks';
import { dateText } from '../../shared/answers.js';
import { localDay } from '../../shared/project_progress.js';
import { useDesk } from '../components/context.js';
import { ConfirmDialog } from '../components/dialog.jsx';
import { Checkbox } from '../components/fields.jsx';
import { isEqual } from '../editor/merge_edit.js';
import { oneLine } from '../editor/revision.js';
import { projectCommand } from './changes.js';
import {
  LimitedText,
  ProjectText,
  TranslationFields,
  checkLengths,
  isMultilingual,
  scrollIntoView,
  useSend,
} from './form_parts.jsx';
import { projectAt } from './model.js';
import { STATUSES, latestNews, statusOf, statusText } from './progress.js';

/** @typedef {import('./model.js').Place} Place */
/** @typedef {{status?: string, news?: string | Record<string, string> | null}} Changes */

/** @param {I18n} i18n @param {import('./progress.js').Update} update */
export const newsText = (i18n, { news = '', translations = {} }) => translations[i18n.lang] ?? news;

/**
 * @param {object} props
 * @param {Place} props.place
 * @param {string} props.name
 * @param {string} props.title
 * @param {Changes} props.changes what Save sends
 * @param {boolean} [props.withdraws] the latest news can be withdrawn
 * @param {Children} props.children
 */
function UpdateDialog({ place, name, title, changes, withdraws, children }) {
  const desk = useDesk(),
    { t, i18n } = desk,
    send = useSend();
  const { base, timeline, answers } = projectAt(desk.state, place),
    is_archived = desk.state.workshop?.archived;
  const opened = useRef(timeline);
  const [has_conflict, setConflict] = useState(false);
  const [is_sure, setSure] = useState(false);

  /** @param {Changes} set */
  async function save(set) {
    checkLengths(i18n, typeof set.news === 'string' ? [set.news] : Object.values(set.news ?? {}));
    if (Object.keys(set).length === 0) return true;
    const is_saved =
      (has_conflict || isEqual(opened.current, timeline)) &&
      (!is_archived || (await send({ do: 'unarchive' }))) &&
      (await send(projectCommand(place, { base, set, was: {} })));
    setConflict(!is_saved);
    return is_saved;
  }
  const withdraw_label = t(is_sure ? 'track_withdraw_sure' : 'track_withdraw');
  /** The first press only asks. */
  function withdraw() {
    setSure(true);
    return is_sure && save({ news: null });
  }

  return (
    <ConfirmDialog
      name={name}
      title={title}
      actions={[withdraws && { act: 'news-withdraw', label: withdraw_label, tone: 'danger', run: withdraw }]}
      act={`${name}-save`}
      label={t('save')}
      run={() => save(changes)}
      submits
    >
      <ProjectText text={answers[0].text} />
      {children}
      <p class="small soft">{t('track_public')}</p>
      {is_archived && <p class="warning small">{t('track_archived')}</p>}
      {has_conflict && (
        <p class="warning" role="alert" data-part="conflict" ref={scrollIntoView}>
          {t('track_conflict')}
        </p>
      )}
      {timeline.length > 0 && (
        <section>
          <h3 class="side-title">{t('track_timeline')}</h3>
          <ol class="project-timeline">
            {[...timeline].reverse().map((update, at) => (
              <li key={at}>
                <p class="small soft">
                  {dateText(i18n, localDay(update.at))} · {statusText(i18n, update.status)}
                </p>
                <ProjectText text={newsText(i18n, update)} />
              </li>
            ))}
          </ol>
        </section>
      )}
    </ConfirmDialog>
  );
}

/** @param {{place: Place}} props */
export function ProgressDialog({ place }) {
  const { t, i18n, state } = useDesk(),
    project = projectAt(state, place);
  // An untouched status is not sent, so that it cannot undo somebody else's.
  const [chosen, setChosen] = useState('');
  const [news, setNews] = useState('');
  const status = chosen || (project.timeline.length === 0 && STATUSES[0]);
  const changes = { ...(status && { status }), ...(oneLine(news) && { news: oneLine(news) }) };
  return (
    <UpdateDialog place={place} name="progress" title={t('track_update')} changes={changes}>
      <div class="row check-row" role="radiogroup" aria-label={t('track_state')}>
        {STATUSES.map((each) => (
          <Checkbox
            key={each}
            type="radio"
            name="project-status"
            act={`status-${each}`}
            label={statusText(i18n, each)}
            checked={each === (chosen || statusOf(project))}
            onChange={() => setChosen(each)}
          />
        ))}
      </div>
      <LimitedText name="project-news" label={t('track_news')} value={news} onChange={setNews} />
    </UpdateDialog>
  );
}

/** @param {{place: Place}} props */
export function NewsDialog({ place }) {
  const desk = useDesk(),
    { t } = desk;
  const { news = '', translations = {} } = useRef(latestNews(projectAt(desk.state, place))).current ?? {};
  const [typed, setTyped] = useState(translations);
  const changed = Object.entries(typed)
    .map(([lang, text]) => [lang, oneLine(text)])
    .filter(([lang, text]) => text !== (translations[lang] ?? ''));
  const changes = changed.length > 0 ? { news: Object.fromEntries(changed) } : {};
  return (
    <UpdateDialog place={place} name="news" title={t('track_latest')} changes={changes} withdraws>
      <ProjectText class="project-original" text={news} />
      {isMultilingual(desk) && (
        <>
          <h3 class="side-title">{t('project_translations')}</h3>
          <TranslationFields name="news" value={typed} onChange={setTyped} />
        </>
      )}
    </UpdateDialog>
  );
}
