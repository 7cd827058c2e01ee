// A round's notices as a list, for pages without Preact.

import { el, keyed, setShown, setWords } from './dom.js';
import { noticesOf } from './notices.js';

/** @param {import('./i18n.js').I18n} i18n @param {typeof noticesOf} [linesOf] chooses the notices */
export function createNoticeList(i18n, linesOf = noticesOf) {
  const root = el('ul', { class: 'annulled', 'data-part': 'cautions' });
  return {
    root,
    /** @param {import('./wire.js').Item | null} item @param {number | null} round */
    update(item, round) {
      const lines = linesOf(i18n, item, round);
      setShown(root, lines.length > 0);
      keyed(
        root,
        lines,
        ({ key }) => key,
        ({ hooks, is_detail }) => el('li', { ...hooks, class: is_detail ? 'notice-detail' : undefined }),
        (node, { text }) => setWords(node, { text, lang: i18n.lang, dir: i18n.dir }),
      );
    },
  };
}
