// A survey in the middle of the console: its main button, its state, the link to send and each question's progress.

import { el, keyed, setAttr, setShown, setText, setWords } from '../../shared/dom.js';
import { currentItem, selecting } from '../state/ui.js';
import { setButtons } from '../widgets/button.js';
import { copyButton } from '../widgets/copy.js';
import { deadlineOf, isSurvey, questionProgress, surveyPhase, surveyQuestions } from './survey.js';
import { openEndDialog, openStartDialog, openableQuestions } from './survey_dialogs.js';
import { openUseDialog } from './use_dialog.js';

/** @typedef {import('../state/context.js').Desk} Desk */
/** @typedef {import('../widgets/button.js').Button} Button */

const COLUMNS = /** @type {const} */ (['answered', 'skipped', 'not_reached']);

/** @param {Desk} desk @returns {Button[]} */
function otherButtons(desk) {
  const phase = surveyPhase(desk.state);
  /** @param {string} act @param {string} label @param {(desk: Desk) => void} open @returns {Button} */
  const button = (act, label, open) => ({ act, label: desk.i18n.t(label), run: () => open(desk) });
  const can_open = openableQuestions(desk).some(({ status }) => status !== 'open');
  if (phase === 'starting') return [button('survey-end', 'survey_end', openEndDialog)];
  if (phase === 'running') return [button('survey-deadline', 'survey_change_deadline', openStartDialog)];
  if (phase === 'ending' && can_open) return [button('survey-start', 'survey_open_rest', openStartDialog)];
  if (phase !== 'ended') return [];
  return [
    button('survey-use', 'survey_use', openUseDialog),
    ...(can_open ? [button('survey-reopen', 'survey_reopen', openStartDialog)] : []),
  ];
}

/** @param {Desk} desk @returns {import('../state/context.js').Part} */
export function createSurveyPanel(desk) {
  const { i18n } = desk;
  const status = el('p', { role: 'status', class: 'survey-status' }),
    tools = el('div', { class: 'row' }),
    link = el('div', { class: 'row survey-link' }),
    rows = el('tbody');
  const sharing = el('div', null, link, el('p', { class: 'small soft' }, i18n.t('survey_remote')));
  const table = el(
    'table',
    { class: 'survey-progress' },
    el(
      'thead',
      null,
      el(
        'tr',
        null,
        ...['question', ...COLUMNS.map((name) => `survey_${name}`)].map((key) =>
          el('th', { scope: 'col' }, i18n.t(key)),
        ),
      ),
    ),
    rows,
  );
  const root = el(
    'section',
    { class: 'panel survey', 'aria-label': i18n.t('survey') },
    el('div', { class: 'survey-head' }, status, tools),
    sharing,
    el('div', { class: 'survey-scroll' }, table),
  );
  const dates = new Intl.DateTimeFormat(`${i18n.lang === 'ar' ? 'ar-PS' : i18n.lang}-u-nu-${i18n.digits}`, {
    dateStyle: 'full',
    timeStyle: 'short',
  });
  let linked = '';

  /** @param {import('../../shared/wire.js').Item} item */
  const createRow = (item) =>
    el(
      'tr',
      { 'data-progress-of': item.id },
      el(
        'th',
        { scope: 'row' },
        el('button', { type: 'button', onclick: () => desk.change(selecting(desk.state, item)) }),
      ),
      ...COLUMNS.map(() => el('td', { class: 'num' })),
    );

  function update() {
    const { state } = desk;
    setShown(root, isSurvey(state));
    if (root.hidden) return;
    const phase = surveyPhase(state) ?? 'draft',
      deadline = deadlineOf(state),
      current = currentItem(state, desk.ui);
    setAttr(root, 'data-phase', phase);
    const closes = deadline === null ? '' : i18n.t('survey_closes', { date: dates.format(deadline) });
    setText(status, `${i18n.t(`survey_phase_${phase}`)} ${closes}`);
    setButtons(tools, otherButtons(desk));
    const url = state.pages?.phone ?? state.join?.url ?? '';
    if (url !== linked) link.replaceChildren(el('bdi', { dir: 'ltr' }, url), copyButton(i18n, 'survey', url));
    linked = url;
    setShown(sharing, phase !== 'ended');
    setShown(table, phase !== 'draft');
    keyed(
      rows,
      surveyQuestions(state),
      ({ id }) => id,
      createRow,
      (node, item) => {
        const [head, ...cells] = node.children,
          progress = questionProgress(state, item);
        setWords(head.children[0], i18n.pick(item.title));
        setAttr(head.children[0], 'aria-current', item === current ? 'true' : null);
        for (const [at, name] of COLUMNS.entries()) {
          const count = progress[name];
          setText(cells[at], count === null ? '–' : i18n.number(count));
        }
      },
    );
  }

  return { root, update };
}
