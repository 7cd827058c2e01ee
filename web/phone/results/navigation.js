// What a participant without the projector needs around every view but a ballot: how far the agenda is, the audience question that
// is being answered, and the tabs to earlier results and to the questions.

import { describeRound } from '../../shared/current_round.js';
import { el, setAttr, setShown, setText, setVar, setWords } from '../../shared/dom.js';
import { plainWords } from '../../shared/text_direction.js';
import { tablet } from '../identity.js';
import { FRAGMENT, goTo, isVoting } from './history.js';

/** @param {string} action */
const createTab = (action) => el('button', { class: 'tab', type: 'button', 'data-action': action });

const [now, results, questions] = ['now', 'results', 'open-questions'].map(createTab),
  tabs = el('nav', { class: 'tabs' }, now, results, questions);
const position_text = el('span'),
  position_fill = el('i'),
  position = el(
    'p',
    { class: 'position small soft num', 'data-position': '' },
    position_text,
    el('span', { class: 'meter' }, position_fill),
  );
const asked_label = el('strong', { class: 'small' }),
  asked_text = el('p', { dir: 'auto' }),
  asked = el('div', { class: 'card answering', 'data-answering': '' }, asked_label, asked_text);
let announced = 0;

/** @param {import('../phone.js').Context} context @param {import('../extras.js').Shown} shown */
function showTabs(context, { name, item }) {
  const { i18n, session, late } = context,
    { stage } = session.state,
    has_result_in_view = name === 'results' && !!item && describeRound(item).is_public,
    current = name === 'history' ? results : name === 'questions' ? questions : name === 'receipts' ? null : now;
  setShown(results, (stage.results ?? 0) > Number(has_result_in_view) || name === 'history');
  setShown(questions, !!stage.questions && !!late.get('questions'));
  setText(now, i18n.t('tab_now'));
  setText(results, i18n.t('tab_results'));
  setText(questions, i18n.t('tab_questions'));
  for (const tab of [now, results, questions]) setAttr(tab, 'aria-current', tab === current && 'page');
  now.onclick = () => goTo(context, '');
  results.onclick = () => goTo(context, FRAGMENT);
  questions.onclick = () => late.get('questions').open();
}

/** @type {import('../extras.js').Extra['decorate']} */
export function decorate(main, context, shown) {
  const { i18n, session, say } = context,
    { stage, workshop } = session.state,
    { name, item } = shown,
    is_following =
      !tablet && !workshop?.self_paced && !['group', 'card', 'failed'].includes(name) && !isVoting(context, shown),
    has_dock = name === 'vote' && item?.form?.ballot === 'sheets';

  showTabs(context, shown);
  if (!is_following || has_dock || (results.hidden && questions.hidden)) tabs.remove();
  else if (!tabs.isConnected) main.after(tabs);

  const [at, of] = stage.position ?? [0, 0];
  setShown(
    position,
    is_following &&
      at > 0 &&
      of > 1 &&
      item?.id === stage.item &&
      ['slide', 'swot', 'soon', 'closed', 'results'].includes(name),
  );
  setText(position_text, i18n.t('position', { at, of }));
  setVar(position_fill, '--v', (at / (of || 1)).toFixed(3));

  const is_asked = is_following && !has_dock && !!stage.question_text && name !== 'history';
  setShown(asked, is_asked);
  setText(asked_label, i18n.t('answering'));
  setWords(asked_text, plainWords(stage.question_text ?? ''));
  if (is_asked && announced !== stage.question) say(`${i18n.t('answering')}: ${stage.question_text}`);
  if (is_asked) announced = stage.question ?? 0;
  if (!position.isConnected) main.prepend(position, asked);
}
