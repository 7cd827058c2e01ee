// A dialog whose buttons send requests. It stays open while one runs, and shows the error if it fails.

import { el, setAttr, setText } from '../../shared/dom.js';
import { openDialog } from '../widgets/dialog.js';

/**
 * @typedef {object} Action
 * @property {string} act
 * @property {string} label
 * @property {'act' | 'danger' | 'plain'} [tone]
 * @property {() => Promise<unknown>} run
 * @property {boolean} [stays] the dialog remains open after it succeeds
 */

/**
 * @param {import('../../shared/i18n.js').I18n} i18n
 * @param {{name: string, title: string, body: import('../../shared/dom.js').Child[], actions: Action[]}} content
 *   Enter in a field runs the last action
 */
export function openActionDialog(i18n, { name, title, body, actions }) {
  const problem = el('p', { class: 'wrong', role: 'alert', dir: 'auto' });
  const { dialog, close } = openDialog(i18n, {
    name,
    title,
    body: [...body, problem],
    answers: [
      { act: 'cancel', label: i18n.t('cancel') },
      ...actions.map((action) => ({
        ...action,
        run() {
          void perform(action);
          return false;
        },
      })),
    ],
  });
  dialog.addEventListener('keydown', (event) => {
    if (event.key === 'Enter' && event.target instanceof HTMLInputElement) void perform(actions[actions.length - 1]);
  });
  dialog.querySelector('input')?.focus();

  /** @param {Action} action */
  async function perform({ act, run, stays }) {
    if (dialog.querySelector('[aria-busy]')) return;
    const button = /** @type {Element} */ (dialog.querySelector(`[data-act="${act}"]`));
    setAttr(button, 'aria-busy', 'true');
    setText(problem, '');
    try {
      await run();
      if (!stays) close();
    } catch (error) {
      setText(problem, /** @type {Error} */ (error).message);
    }
    setAttr(button, 'aria-busy', null);
  }
  return dialog;
}
