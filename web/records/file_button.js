// The button of one export file, which shows the progress of its download.

import { el, setAttr, setShown, setText } from '../shared/dom.js';
import { icon } from '../shared/icons.js';

/** @typedef {import('./download_progress.js').Progress} Progress */

const QUIET_MS = 400; // a quick download does not move the page

/**
 * @param {import('../shared/i18n.js').I18n} i18n
 * @param {import('./downloads.js').Format} format
 * @param {(report: (progress: Progress) => void) => Promise<void>} save
 */
export function fileButton(i18n, format, save) {
  const label = el('span', { class: 'small', id: `progress-${format}` }),
    bar = el('progress', { max: '100', 'aria-labelledby': `progress-${format}` }),
    status = el('div', { class: 'take-progress', 'data-part': 'progress', hidden: '' }, label, bar);
  let busy = false,
    began = 0;

  /** @param {Progress} progress */
  function show({ phase, percent }) {
    if (performance.now() - began < QUIET_MS) return;
    const doing = i18n.t(phase === 'preparing' ? 'download_preparing' : 'download_receiving');
    setText(label, percent === null ? doing : `${doing} ${i18n.percent(String(percent))}`);
    setAttr(bar, 'value', percent === null ? null : String(percent));
    setShown(status, true);
  }

  async function onclick() {
    if (busy) return;
    busy = true;
    began = performance.now();
    setAttr(button, 'aria-disabled', 'true');
    try {
      await save(show);
    } finally {
      busy = false;
      setAttr(button, 'aria-disabled', null);
      setShown(status, false);
    }
  }

  const button = el(
    'button',
    { type: 'button', class: 'button take-file', 'data-act': `download-${format}`, onclick },
    icon('save'),
    el('span', null, el('b'), el('span', { class: 'small soft' })),
  );
  nameFileButton(i18n, button, `file_${format}`);
  return el('div', { class: 'take-choice' }, button, status);
}

/** @param {import('../shared/i18n.js').I18n} i18n @param {Element} button or an element around it @param {string} key of the file's name */
export function nameFileButton(i18n, button, key) {
  const name = /** @type {Element} */ (button.querySelector('b'));
  setText(name, i18n.t(key));
  setText(/** @type {Element} */ (name.nextElementSibling), i18n.t(`${key}_is`));
}
