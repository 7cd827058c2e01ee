// Asks whether a project that the room has voted on is being corrected or replaced.

import { el, setAttr, setShown, setText } from '../../../shared/dom.js';

/** @param {import('../../phone.js').Context} context @param {import('../sheets/keeping.js').Keeper} keeper */
export function createVotedOnChoice({ i18n, refresh }, keeper) {
  let place = 0,
    voted_id = 0;
  const question = el('p', { class: 'small' });
  const buttons = ['same', 'different'].map((answer, step) =>
    el('button', {
      class: 'button',
      type: 'button',
      'data-action': `project-${answer}`,
      onclick() {
        keeper.setId(place, voted_id + step);
        keeper.handIn();
        refresh();
      },
    }),
  );
  const root = el(
    'div',
    { class: 'notice stack', 'data-voted-on': '' },
    question,
    el('div', { class: 'both' }, ...buttons),
  );
  return {
    root,
    /** @param {import('../../../shared/wire.js').Item} item @param {number} project its position @param {boolean} is_title on screen */
    update({ rounds, round }, project, is_title) {
      place = project;
      voted_id = rounds?.[round - 1]?.voted_on?.[`${keeper.table}-${project + 1}`] ?? 0;
      setShown(root, is_title && voted_id > 0);
      setText(question, i18n.t('write_voted_on'));
      for (const [step, button] of buttons.entries()) {
        const is_chosen = (keeper.idOf(project) === voted_id) === (step === 0);
        setText(button, i18n.t(step === 0 ? 'write_same_project' : 'write_other_project'));
        setAttr(button, 'aria-pressed', String(is_chosen));
        setAttr(button, 'class', is_chosen ? 'button button-act' : 'button');
      }
    },
  };
}
