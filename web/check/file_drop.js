// The place where files are dropped or chosen.

import { el, setAttr } from '../shared/dom.js';
import { icon } from '../shared/icons.js';

/**
 * @param {import('../shared/i18n.js').I18n} i18n
 * @param {string} title
 * @param {string} hint
 * @param {(files: Iterable<File>) => void} take
 */
export function createFileDrop(i18n, title, hint, take) {
  const input = el('input', {
    type: 'file',
    multiple: true,
    class: 'visually-hidden',
    id: 'files',
    tabindex: '-1',
    'aria-hidden': 'true',
    onchange: () => {
      take([...(input.files ?? [])]);
      input.value = '';
    },
  });
  const choose = el(
    'button',
    { type: 'button', class: 'button button-act', 'data-act': 'choose', onclick: () => input.click() },
    icon('save'),
    el('span', null, i18n.t('choose_file')),
  );
  const root = el(
    'div',
    { class: 'drop' },
    el('p', { class: 'drop-title' }, title),
    el('p', { class: 'soft' }, hint),
    choose,
    input,
  );
  return {
    root,
    /** A file may be dropped anywhere; the browser would open it in place of the page. @param {HTMLElement} page */
    acceptIn(page) {
      let over = 0;
      for (const event of ['dragenter', 'dragover', 'dragleave', 'drop'])
        page.addEventListener(event, (given) => {
          const dragged = /** @type {DragEvent} */ (given);
          dragged.preventDefault();
          if (event === 'dragenter') over += 1;
          if (event === 'dragleave') over -= 1;
          if (event === 'drop') {
            over = 0;
            take([...(dragged.dataTransfer?.files ?? [])]);
          }
          setAttr(root, 'data-over', over > 0);
        });
    },
  };
}
