// The logos of a workshop's hosts and funders, in a row.

import { el, keyed, setShown } from './dom.js';
import { createImage, setImage } from './images.js';

/** @param {import('./i18n.js').I18n} i18n @param {'full'|'small'} size */
export function createLogos(i18n, size) {
  const root = el('span', { class: 'logos', hidden: true });
  return {
    root,
    /** @param {import('./store.js').State['workshop']} workshop */
    update(workshop) {
      const logos = workshop?.branding?.logos ?? [];
      setShown(root, logos.length > 0);
      keyed(
        root,
        [...logos.entries()],
        ([at, logo]) => `${at}/${logo.full}`,
        () => createImage('logo'),
        (node, [, logo]) => setImage(node, workshop?.code ?? '', logo, size, i18n.pick(logo.alt).text),
      );
    },
  };
}
