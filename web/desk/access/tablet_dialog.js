// The way in for a tablet that goes round: a picture large enough to be scanned from across a table, and the address to copy. It has a key
// of its own, so what is counted there is counted though the door is locked. The address is not written out: the desk may be mirrored on
// the wall, and without its key it is a phone's, on which each slip would replace the one before.

import { el } from '../../shared/dom.js';
import { icon } from '../../shared/icons.js';
import { qrElement } from '../../shared/qr.js';
import { copyButton } from '../widgets/copy.js';
import { openDialog } from '../widgets/dialog.js';

/** @param {import('../state/context.js').Desk} desk */
export function openTabletDialog({ i18n, state }) {
  const tablet = state.pages?.tablet;
  if (!tablet) return;
  const { pathname, search, hash } = new URL(tablet.url);
  openDialog(i18n, {
    name: 'tablet',
    title: i18n.t('tablet_title'),
    body: [
      el('p', null, i18n.t('tablet_text')),
      el('div', { class: 'tablet-qr' }, qrElement(tablet.qr, i18n.t('tablet_qr'))),
      el(
        'p',
        { class: 'row tablet-address' },
        el(
          'button',
          {
            type: 'button',
            class: 'button',
            'data-act': 'slips',
            onclick: () => open(pathname + search + hash, '_blank', 'noopener'),
          },
          i18n.t('tablet_here'),
          icon('out'),
        ),
        copyButton(i18n, 'tablet', tablet.url),
      ),
    ],
  });
}
