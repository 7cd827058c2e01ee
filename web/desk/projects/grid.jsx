// Every working group's projects and answers, live, with gaps marked. Pressing an answer opens its editor. Once the work has
// ended, each project also has its status and news.

import { Legacy } from '../components/legacy.jsx';
import { el, keyed, setAttr, setShown, setText, setWords } from '../../shared/dom.js';
import { LANGUAGES } from '../../shared/i18n.js';
import { icon } from '../../shared/icons.js';
import { inDigits } from '../../shared/numbers.js';
import { nearby } from '../../shared/page_keys.js';
import { withdrawnOptions } from '../state/withdrawn.js';
import { setButtons } from '../widgets/button.js';
import { openEditor } from './editor.jsx';
import { answerLabel, answerText } from './fields.jsx';
import { progressOf, tablesOf } from './model.js';
import { latestNews } from './progress.js';
import { openNewsDialog, openProgressDialog } from './progress_dialogs.jsx';
import { createProgressRow, drawProgressRow } from './progress_view.jsx';

/** @typedef {import('../../shared/wire.js').Item} Item */
/** @typedef {import('./model.js').Place} Place */
/** @typedef {import('./model.js').Project} Project */
/** @typedef {import('./model.js').Table} Table */

/** @param {import('../state/context.js').Desk} desk */
export function createProjectGrid(desk) {
  const { i18n } = desk;
  const progress = el('b', { 'data-part': 'progress' }),
    list = el('ol', { class: 'project-tables' }),
    plan = el(
      'a',
      { class: 'head-link', target: '_blank', rel: 'noopener', 'data-act': 'open-plan' },
      i18n.t('track_open'),
      icon('out'),
    );
  const root = el(
    'div',
    { class: 'project-grid' },
    el('p', { class: 'small' }, progress, ' ', el('span', { class: 'soft' }, i18n.t('project_hint')), ' ', plan),
    list,
  );
  let editor = /** @type {ReturnType<typeof openEditor> | null} */ (null);

  /** @param {string} table */
  const tableName = (table) => i18n.t('table_n', { n: inDigits(table, i18n.digits) });

  /** @param {Place} place @param {string} name */
  function edit(place, name) {
    if (document.querySelector('dialog[open]')) return;
    const at = place.project.lastIndexOf('-'),
      project = i18n.t('project_n', { n: Number(place.project.slice(at + 1)) });
    editor = openEditor(desk, place, name, `${tableName(place.project.slice(0, at))} · ${project}`);
  }

  /** Projects whose hiding or showing waits for the server. @type {Set<string>} */
  const toggling = new Set();

  /** @param {Place} place @param {Project} project */
  async function toggleHidden({ item, round, project: option }, { base, hidden }) {
    const key = `${item}/${round}/${option}`;
    if (toggling.has(key)) return;
    toggling.add(key);
    const set = { hidden: !hidden }; // answers that were hidden on their own stay hidden
    await desk.perform({ do: 'project', item, round, option, base, set, was: {} });
    toggling.delete(key);
  }

  /** @param {Table} table */
  const createTable = ({ id }) =>
    el(
      'li',
      { class: 'project-table', 'data-table': id },
      el(
        'header',
        { class: 'project-head' },
        el('h4', null, el('span', { class: 'soft' }, tableName(id)), ' ', el('bdi')),
        el('span', { class: 'chip' }, i18n.t('project_annulled')),
        el('span', { class: 'row' }),
      ),
      el('div'),
    );

  /** @param {Element} node @param {Item} item @param {number} round @param {Table} table */
  function drawTable(node, item, round, { id: table, theme, annulled, projects, next }) {
    const is_void = annulled || withdrawnOptions(desk.state, item).some(({ id }) => id === table);
    const [head, body] = node.children,
      [heading, chip, tools] = head.children;
    const placeOf = (/** @type {string} */ project) => ({ item: item.id, round, project });
    setWords(heading.children[1], i18n.pick(theme));
    setShown(chip, annulled);
    setButtons(
      tools,
      next === null || annulled
        ? []
        : [
            {
              act: 'project-add',
              label: i18n.t('project_add'),
              icon: 'plus',
              tone: 'quiet',
              run: () => edit(placeOf(next), 'what'),
            },
          ],
    );
    keyed(
      body,
      projects,
      ({ id }) => id,
      createProject,
      (card, project) => {
        drawProject(card, item, placeOf(project.id), project);
        drawProgress(card.children[2], placeOf(project.id), project, item.status === 'closed' && !is_void);
      },
    );
  }

  /** @param {Project} project */
  const createProject = ({ id, number }) =>
    el(
      'div',
      { class: 'project-card', 'data-project': id },
      el(
        'div',
        { class: 'project-head small' },
        el('b', null, i18n.t('project_n', { n: number })),
        el('span', { class: 'project-state' }),
        el('span', { class: 'row' }),
      ),
      el('div', { class: 'project-answers' }),
      createProgressRow(i18n),
    );

  /** @param {Element} node @param {Place} place @param {Project} project @param {boolean} has_ended the work, at a table that counts */
  function drawProgress(node, place, project, has_ended) {
    setShown(node, has_ended && !project.hidden && project.answers.some(({ text, hidden }) => text && !hidden));
    drawProgressRow(node, desk, project);
    /** @param {string} act @param {string} label @param {typeof openNewsDialog} open @returns {import('../widgets/button.js').Button} */
    const button = (act, label, open) => ({
      act,
      label: i18n.t(label),
      tone: 'quiet',
      run: () => (editor = open(desk, place)),
    });
    setButtons(node.children[3], [
      ...(latestNews(project) ? [button('project-news', 'track_latest', openNewsDialog)] : []),
      { ...button('project-progress', 'track_update', openProgressDialog), tone: 'plain' },
    ]);
  }

  /** @param {Element} node @param {Item} item @param {Place} place @param {Project} project */
  function drawProject(node, item, place, project) {
    const [head, answers] = node.children,
      [, state, tools] = head.children,
      { hidden, gaps } = project;
    setAttr(node, 'data-state', hidden ? 'hidden' : gaps > 0 ? 'incomplete' : 'complete');
    setText(state, i18n.t(hidden ? 'project_hidden' : gaps > 0 ? 'project_gaps' : 'project_complete', { n: gaps }));
    setButtons(tools, [
      {
        id: 'hide',
        act: hidden ? 'project-show' : 'project-hide',
        label: i18n.t(hidden ? 'project_show' : 'project_hide'),
        icon: hidden ? 'eye' : 'hidden',
        tone: 'quiet',
        run: () => toggleHidden(place, project),
      },
    ]);
    keyed(
      answers,
      project.answers,
      ({ name }) => name,
      ({ name }) => createAnswer(place, name),
      (cell, answer) => drawAnswer(cell, item, answer),
    );
  }

  /** @param {Place} place @param {string} name */
  const createAnswer = (place, name) =>
    el(
      'button',
      {
        type: 'button',
        class: 'project-answer',
        'data-answer': name,
        'aria-haspopup': 'dialog',
        onclick: () => edit(place, name),
      },
      el('span', { class: 'small soft' }),
      el('bdi', { class: 'project-text' }),
      el('span', { class: 'small soft project-was' }, i18n.t('project_original'), ' ', el('bdi')),
    );

  /** @param {Element} node @param {Item} item @param {import('./model.js').Answer} answer */
  function drawAnswer(node, item, { name, text, written, corrected, translations, hidden }) {
    const [label, value, original] = node.children;
    const marks = [
      answerLabel(i18n, name),
      hidden && i18n.t('project_hidden'),
      corrected && i18n.t('project_edited'),
      ...Object.keys(translations).map((lang) => LANGUAGES[lang]?.name ?? lang),
    ];
    setText(label, marks.filter(Boolean).join(' · '));
    setText(value, text ? answerText(i18n, item, name, text) : i18n.t('project_missing'));
    setText(original.children[0], answerText(i18n, item, name, written));
    setShown(original, written !== '' && written !== text);
    setAttr(node, 'data-gap', text === '');
    setAttr(node, 'data-hidden', hidden);
  }

  return {
    root,
    /** @param {Item | null} item null hides the grid; an open editor stays @param {number} round */
    update(item, round) {
      editor?.update();
      setShown(root, item !== null);
      if (!item) return;
      const { stage, join } = desk.state;
      setAttr(plan, 'href', nearby(join?.plan?.url));
      setShown(plan, stage.plan === true && join?.plan !== undefined);
      const { all, incomplete } = progressOf(desk.state, item, round);
      setText(progress, i18n.t('project_progress', { done: all - incomplete, all }));
      keyed(
        list,
        tablesOf(desk.state, item, round),
        ({ id }) => `${item.id}/${round}/${id}`,
        createTable,
        (node, table) => drawTable(node, item, round, table),
      );
    },
  };
}

/** @param {{item: import('../../shared/wire.js').Item, round: number}} props */
export const ProjectGrid = ({ item, round }) => <Legacy create={createProjectGrid} args={[item, round]} />;
