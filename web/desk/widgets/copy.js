// Copying, also where the page came by plain http and the browser keeps its clipboard to itself.

import { el, setText } from '../../shared/dom.js';
import { icon } from '../../shared/icons.js';

/**
 * @param {string} text @param {Element} near where a helper field may stand for a moment: inside the open dialog, if there is one
 * @returns {Promise<boolean>}
 */
export async function copyText(text, near) {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    /* absent or refused: the old way */
  }
  const field = el('textarea', { class: 'visually-hidden', readonly: true, 'aria-hidden': 'true' });
  field.value = text;
  near.after(field);
  field.select();
  try {
    return document.execCommand('copy');
  } catch {
    return false;
  } finally {
    field.remove();
  }
}

/** @param {import('../../shared/i18n.js').I18n} i18n @param {string} name for `data-act` @param {string} text */
export function copyButton(i18n, name, text) {
  const said = el('span', null, i18n.t('copy'));
  const button = el(
    'button',
    {
      type: 'button',
      class: 'button',
      'data-act': `copy-${name}`,
      onclick: async () => {
        setText(said, i18n.t((await copyText(text, button)) ? 'copied' : 'not_copied'));
      },
    },
    icon('copy'),
    said,
  );
  return button;
}
