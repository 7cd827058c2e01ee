// A folder's path with a Copy button.

import { el } from '../../shared/dom.js';
import { copyButton } from '../widgets/copy.js';

/**
 * Each name is isolated: otherwise two Arabic names in a row would swap places.
 * @param {import('../../shared/i18n.js').I18n} i18n @param {string} name for `data-act` @param {string} path
 */
export function createFolderPath(i18n, name, path) {
  const parts = path.split(/([\\/])/).map((part) => el('bdi', null, part));
  return el(
    'div',
    { class: 'row' },
    el('code', { class: 'start-path', dir: 'ltr', 'data-path': name }, ...parts),
    copyButton(i18n, name, path),
  );
}
