// The start page's line about the network: whether a phone has reached this computer, and at which address.

import { el, setShown, setText } from '../../shared/dom.js';
import { icon } from '../../shared/icons.js';
import { openConnectionDialog } from './connection_dialog.jsx';
import { createConnectionResult, problemOf } from './connection_state.jsx';

/** @typedef {import('./admin_api.js').Connection} Connection */

/** @param {import('../../shared/i18n.js').I18n} i18n @param {Connection} first_status */
export function createConnectionBar(i18n, first_status) {
  let status = first_status;
  /** @type {ReturnType<typeof openConnectionDialog> | null} */
  let dialog = null;
  const result = createConnectionResult(i18n, 'conn_untested');
  const host = el('bdi', { class: 'soft', dir: 'ltr' });
  const open = el(
    'button',
    {
      type: 'button',
      class: 'button button-quiet',
      'data-act': 'test-connection',
      'aria-haspopup': 'dialog',
      onclick: () => void (dialog = openConnectionDialog(i18n, status)),
    },
    icon('qr'),
    i18n.t('conn_open'),
  );

  /** @param {Connection} next */
  function update(next) {
    status = next;
    const address = status.addresses.find(({ reached }) => reached) ?? status.addresses[0];
    const can_test = problemOf(address) === null;
    result.update(address);
    setText(host, can_test ? new URL(address.url).host : '');
    setShown(open, can_test);
    dialog?.update(status);
  }

  update(status);
  return {
    root: el('section', { class: 'connection-bar', 'aria-label': i18n.t('conn_title') }, result.root, host, open),
    update,
  };
}
