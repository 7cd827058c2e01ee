// Tells what an edit does to translations and details that the form does not show, and lets the facilitator say whether a
// rewritten line is still the same entry.

import { el, keyed, setShown, setText } from '../../shared/dom.js';

/** @typedef {import('./revision.js').Notice} Notice */

/** @param {import('../../shared/i18n.js').I18n} i18n @param {Record<string, boolean>} answers by a notice's key @param {() => void} onChange */
export function createRevisionNotices(i18n, answers, onChange) {
  const root = el('div', { class: 'warning small', role: 'status', 'data-part': 'revisions', hidden: true });
  let has_scrolled = false;

  /** @param {Notice} notice */
  function create({ kind, key }) {
    const box = el('input', {
      type: 'checkbox',
      'data-act': 'same-entry',
      oninput() {
        answers[key] = box.checked;
        onChange();
      },
    });
    const choice = el('label', { class: 'check' }, box, el('span', null, i18n.t('revision_same')));
    return el('div', null, el('p'), kind === 'replaced' && choice);
  }

  return {
    root,
    /** @param {Notice[]} notices */
    update(notices) {
      setShown(root, notices.length > 0);
      keyed(
        root,
        notices,
        ({ key }) => key,
        create,
        (node, { kind, before, after, same = false }) => {
          setText(node.children[0], i18n.t(`revision_${same ? 'kept' : kind}`, { before, after }));
          const box = node.querySelector('input');
          if (box) box.checked = same;
          // A loss must not go unseen below the edge of the dialog.
          if (kind !== 'replaced' || same || has_scrolled) return;
          has_scrolled = true;
          node.scrollIntoView({ block: 'nearest' });
        },
      );
    },
  };
}
