// Which options all groups share and which divide them, beside the table by group. Short sentences stand under the table; long ones
// would crowd it, so they get a page of their own after it.

import { el, keyed, setShown, setText, setVar, setWords } from '../shared/dom.js';
import { firstThatFits, holds, unit } from './fit.js';

/** @typedef {import('../shared/wire.js').Explained} Explained */

const PARTS = /** @type {const} */ (['common', 'divides']);
// In hundredths of the wall's height.
const FOOT_HEIGHT_MAX = 17.5; // four lines
const SIZES = [4.4, 4, 3.6, 3.2, 2.9, 2.6].map((size) => ({ size, compact: size === 2.6 }));

/** @param {import('../shared/i18n.js').I18n} i18n @param {Element} list @param {Explained|undefined} explained */
function write(i18n, list, explained) {
  keyed(
    list,
    PARTS.filter((part) => explained?.[part] !== undefined),
    String,
    (part) => el('div', { 'data-part': part }, el('dt'), el('dd', null, el('bdi'))),
    (node, part) => {
      setText(node.children[0], i18n.t(`why_${part}`));
      setWords(node.children[1].children[0], i18n.pick(explained?.[part]));
    },
  );
}

/** @param {import('./stage.js').Wall} wall */
export function createCommonGround({ i18n }) {
  const foot = el('dl', { class: 'common-ground', hidden: true }),
    page = el('dl', { class: 'common-ground common-ground-page', hidden: true });
  let has_page = false;
  return {
    foot,
    page,
    get hasPage() {
      return has_page;
    },
    /** Call before the table is fitted. @param {Explained|undefined} explained @param {HTMLElement} place of the table and of `page` */
    fit(explained, place) {
      for (const list of [foot, page]) write(i18n, list, explained);
      setShown(foot, foot.children.length > 0);
      has_page = foot.offsetHeight > FOOT_HEIGHT_MAX * unit();
      if (!has_page) return;
      setShown(foot, false);
      setShown(page, true);
      firstThatFits(
        [SIZES],
        ({ size }) => setVar(page, '--type', size),
        () => holds(place, page),
      );
    },
  };
}
