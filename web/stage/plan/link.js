// The way to the plan's public page: a QR code, and the address where it can be typed.

import { el, setShown, setText } from '../../shared/dom.js';
import { canBeTyped, qrElement } from '../../shared/qr.js';

/** @param {import('../../shared/i18n.js').I18n} i18n */
export function createPlanLink(i18n) {
  const picture = el('div', { class: 'plan-qr' }),
    invite = el('p'),
    host = el('span'),
    path = el('span');
  const address = el('p', { class: 'plan-address code', dir: 'ltr' }, host, path);
  const root = el('div', { class: 'plan-link' }, picture, invite, address);
  let drawn = '';
  return {
    root,
    /** @param {import('../../shared/store.js').State} state */
    update({ join, workshop }) {
      setShown(root, !!join && !join.alone);
      if (!join || drawn === join.url + i18n.lang) return;
      drawn = join.url + i18n.lang;
      const qr = join.plan?.qr;
      picture.replaceChildren(...(qr ? [qrElement(qr, i18n.t('qr_plan'))] : []));
      setText(invite, i18n.t('plan_scan'));
      setShown(address, canBeTyped(join));
      setText(host, join.host);
      setText(path, `/plan/${workshop?.code}`);
    },
  };
}
