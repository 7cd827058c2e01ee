// A survey's own screen: not started, the summary of one's answers, or ended.

import { el, keyed, setAttr, setShown, setText, setWords } from '../../shared/dom.js';
import { tablet } from '../identity.js';
import { badgeElement } from '../paper.js';
import { progressOf } from './progress.js';

/** @param {import('../phone.js').Context} context @param {(id: string) => void} goTo */
export function createSummary(context, goTo) {
  const { i18n, session, late } = context;
  const title = el('h1', { tabindex: -1 }),
    text = el('p', { class: 'soft' }),
    list = el('ol', { class: 'options' });
  const resume = el('button', {
    class: 'button button-act',
    type: 'button',
    'data-action': 'survey-resume',
    onclick: () => goTo(progressOf(session).left[0]?.id ?? ''),
  });
  const next_person = el('button', {
    class: 'button button-act',
    type: 'button',
    'data-action': 'next-person',
    onclick: () => late.get('tablet').forget(context),
  });
  const head = el('div', { class: 'question', role: 'status' }, title, text);
  const root = el('section', { class: 'view', 'data-view': 'survey' }, head, resume, next_person, list);

  /** @param {{item: import('../../shared/wire.js').Item}} question */
  const createRow = ({ item }) =>
    el(
      'li',
      { 'data-item': item.id },
      el(
        'button',
        { class: 'option-box survey-row', type: 'button', onclick: () => goTo(item.id) },
        badgeElement(),
        el('span', { class: 'option-text' }, el('bdi', { class: 'option-name' }), el('span', { class: 'small' })),
      ),
    );

  return {
    root,
    update() {
      const { phase, questions } = progressOf(session);
      setAttr(root, 'data-phase', phase);
      setText(title, i18n.t(`survey_title_${phase}`));
      setText(text, i18n.t(tablet && phase === 'complete' ? 'survey_pass_on' : `survey_text_${phase}`));
      setShown(resume, phase === 'incomplete');
      setText(resume, i18n.t('survey_resume'));
      setShown(next_person, !!tablet && phase === 'complete');
      setText(next_person, i18n.t('survey_next_person'));
      // After the end, the tablet may be in anybody's hands.
      const listed = tablet && phase === 'ended' ? [] : questions;
      keyed(
        list,
        listed,
        ({ item }) => item.id,
        createRow,
        (row, { item, state }, at) => {
          const [number, words] = row.children[0].children;
          setAttr(row, 'data-answer', state);
          setText(number, i18n.number(at + 1));
          setWords(words.children[0], i18n.pick(item.title));
          setText(
            words.children[1],
            i18n.t(`survey_is_${state}`) + (item.revealed ? ` · ${i18n.t('survey_see_result')}` : ''),
          );
        },
      );
    },
  };
}
