// A Q&A slide in the middle of the console: how far it is, and the question on the projector.

import { el, setShown, setText } from '../../shared/dom.js';
import { isShown } from '../state/steps.js';
import { QUESTIONS_PANE, currentItem } from '../state/ui.js';
import { setButtons } from '../widgets/button.js';
import { labelWithPending } from './questions_pane.js';

/** @param {import('../state/context.js').Desk} desk @returns {import('../state/context.js').Part} */
export function createQuestionSlide(desk) {
  const { i18n } = desk;
  const progress = el('p', { class: 'soft' }),
    text = el('p', { class: 'speaker-note qa-text', dir: 'auto', 'data-part': 'projected-question' }),
    projected = el('div', { class: 'speaker-notes' }, el('h3', { class: 'side-title' }, i18n.t('on_stage')), text),
    tools = el('div');
  const root = el('div', { class: 'qa-slide' }, progress, projected, tools);

  function update() {
    const { stage, questions } = desk.state,
      item = currentItem(desk.state, desk.ui);
    setShown(root, !!item?.questions);
    if (!item?.questions) return;
    const is_on = isShown(item, stage),
      question = is_on ? questions?.list.find((one) => one.question === stage.question) : undefined;
    setText(
      progress,
      i18n.t('qa_slide_progress', { taken: is_on ? (stage.questions_taken ?? 0) : 0, most: item.questions }),
    );
    setText(text, question?.text ?? '');
    setShown(projected, question !== undefined);
    setButtons(tools, [
      {
        act: 'qa-manage',
        label: labelWithPending(desk, 'qa_manage'),
        icon: 'list',
        run: () => desk.change(QUESTIONS_PANE),
      },
    ]);
  }

  return { root, update };
}
