// The dialogs that record a project's status and news, and that translate or withdraw its latest news. If somebody else has updated
// the project meanwhile, the dialog shows their update and keeps what was typed; saving again goes ahead.

import { el, setShown, setText } from '../../shared/dom.js';
import { LANGUAGES } from '../../shared/i18n.js';
import { isEqual } from '../editor/merge_edit.js';
import { openDialog, whileSaving } from '../widgets/dialog.js';
import { LENGTH_MAX, tidy } from './changes.js';
import { createTextField } from './fields.jsx';
import { projectAt } from './model.js';
import { STATUSES, latestNews, statusOf, statusText } from './progress.js';
import { timelineRows } from './progress_view.jsx';

/** @typedef {import('../state/context.js').Desk} Desk */
/** @typedef {import('./model.js').Place} Place */
/** @typedef {{status?: string, news?: string | Record<string, string> | null}} Changes */

/**
 * @param {Desk} desk
 * @param {Place} place
 * @param {object} form
 * @param {string} form.name
 * @param {string} form.title
 * @param {import('../../shared/dom.js').Child[]} form.fields
 * @param {{act: string, label: string, tone: 'act' | 'danger', changes: () => Changes | null}[]} form.actions `changes` gives null to stay open
 * @returns {{update: () => void}} to be called when the state changes
 */
function openUpdateDialog(desk, place, { name, title, fields, actions }) {
  const { i18n } = desk;
  const project = () => projectAt(desk.state, place);
  let seen = project().timeline,
    drawn = /** @type {unknown} */ (null),
    is_saving = false;
  const conflict = el(
    'p',
    { class: 'warning', role: 'alert', 'data-part': 'conflict', hidden: true },
    i18n.t('track_conflict'),
  );
  const problem = el('p', { class: 'wrong', role: 'alert' }),
    archived = el('p', { class: 'warning small' }, i18n.t('track_archived')),
    timeline = el('ol', { class: 'project-timeline' });
  const history = el('section', null, el('h3', { class: 'side-title' }, i18n.t('track_timeline')), timeline);
  const { dialog, close } = openDialog(i18n, {
    name,
    title,
    body: [
      el('p', { class: 'project-text', dir: 'auto' }, project().answers[0].text),
      ...fields,
      el('p', { class: 'small soft' }, i18n.t('track_public')),
      archived,
      conflict,
      history,
    ],
    foot: problem,
    answers: [
      { act: 'cancel', label: i18n.t('cancel') },
      ...actions.map(({ changes, ...answer }) => ({
        ...answer,
        run() {
          void save(changes());
          return false;
        },
      })),
    ],
  });
  update();

  function update() {
    if (!dialog.open) return;
    const now = project();
    setShown(archived, desk.state.workshop?.archived === true);
    setShown(history, now.timeline.length > 0);
    if (!isEqual(drawn, now.timeline)) timeline.replaceChildren(...timelineRows(i18n, now));
    drawn = now.timeline;
    if (!conflict.hidden) seen = now.timeline; // their update may arrive just after the refusal
  }

  /** @param {Changes | null} set */
  async function save(set) {
    if (is_saving || !set) return;
    const texts = typeof set.news === 'string' ? [set.news] : Object.values(set.news ?? {});
    const is_long = texts.some(({ length }) => length > LENGTH_MAX);
    setText(problem, is_long ? i18n.t('project_too_long', { most: LENGTH_MAX }) : '');
    if (is_long) return;
    is_saving = true;
    const is_saved = Object.keys(set).length === 0 || (await whileSaving(problem, send(set)));
    is_saving = false;
    if (is_saved && dialog.open) close();
    update();
    if (!conflict.hidden) history.scrollIntoView({ block: 'nearest' });
    if (!conflict.hidden) conflict.scrollIntoView({ block: 'nearest' });
  }

  /** @param {Changes} set */
  async function send(set) {
    const { base, timeline: now } = project();
    setShown(conflict, !isEqual(seen, now));
    if (!conflict.hidden) return false;
    const { item, round, project: option } = place;
    let reply = desk.state.workshop?.archived ? await desk.ask({ do: 'unarchive' }) : null;
    if (reply?.done !== false) reply = await desk.ask({ do: 'project', item, round, option, base, set, was: {} });
    if (reply.done) return true;
    const reason = reply.text ?? i18n.t('no_answer');
    if (!dialog.open) desk.notices.refuse(reason);
    else if (reply.reason === 'overtaken') setShown(conflict, true);
    else setText(problem, reason);
    return false;
  }

  return { update };
}

/** @param {Desk} desk @param {Place} place */
export function openProgressDialog(desk, place) {
  const { i18n } = desk;
  const opened = projectAt(desk.state, place);
  // An untouched status is not sent, so that it cannot undo somebody else's.
  let chosen = /** @type {string | null} */ (null);
  const statuses = STATUSES.map((status) =>
    el(
      'label',
      { class: 'check' },
      el('input', {
        type: 'radio',
        name: 'project-status',
        checked: status === statusOf(opened),
        'data-act': `status-${status}`,
        onclick: () => (chosen = status),
      }),
      el('span', null, statusText(i18n, status)),
    ),
  );
  const news = createTextField(i18n, 'project-news', i18n.t('track_news'));
  news.set('');

  function changes() {
    const text = tidy(news.get());
    const status = chosen ?? (projectAt(desk.state, place).timeline.length === 0 ? STATUSES[0] : null);
    return { ...(status && { status }), ...(text && { news: text }) };
  }

  return openUpdateDialog(desk, place, {
    name: 'progress',
    title: i18n.t('track_update'),
    fields: [
      el(
        'fieldset',
        { class: 'plain' },
        el('legend', null, i18n.t('track_state')),
        el('div', { class: 'field-switches' }, ...statuses),
      ),
      news.root,
    ],
    actions: [{ act: 'progress-save', label: i18n.t('save'), tone: 'act', changes }],
  });
}

/** @param {Desk} desk @param {Place} place */
export function openNewsDialog(desk, place) {
  const { i18n } = desk;
  const { news = '', translations = {} } = latestNews(projectAt(desk.state, place)) ?? {};
  const languages = desk.state.workshop?.languages ?? [];
  const fields = (languages.length > 1 ? languages : []).map((lang) => {
    const field = createTextField(i18n, `news-${lang}`, LANGUAGES[lang]?.name ?? lang, lang);
    field.set(translations[lang] ?? '');
    return { lang, ...field };
  });
  let is_sure = false;

  function translated() {
    const changed = fields
      .map(({ lang, get }) => [lang, tidy(get())])
      .filter(([lang, text]) => text !== (translations[lang] ?? ''));
    return changed.length > 0 ? { news: Object.fromEntries(changed) } : {};
  }

  /** The first press only asks. */
  function withdrawn() {
    if (is_sure) return { news: null };
    is_sure = true;
    setText(
      /** @type {Element} */ (document.querySelector('[data-act="news-withdraw"]')),
      i18n.t('track_withdraw_sure'),
    );
    return null;
  }

  return openUpdateDialog(desk, place, {
    name: 'news',
    title: i18n.t('track_latest'),
    fields: [
      el('div', { class: 'project-original' }, el('p', { class: 'project-text', dir: 'auto' }, news)),
      fields.length > 0 && el('h3', { class: 'side-title' }, i18n.t('project_translations')),
      ...fields.map(({ root }) => root),
    ],
    actions: [
      { act: 'news-withdraw', label: i18n.t('track_withdraw'), tone: 'danger', changes: withdrawn },
      { act: 'news-save', label: i18n.t('save'), tone: 'act', changes: translated },
    ],
  });
}
