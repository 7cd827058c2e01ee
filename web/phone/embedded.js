// What the server has put into the page (server/hall/first_pages.cpp): the workshop with its open vote, and that vote's form. With them, a
// ballot is shown before the socket has answered.

import { openStorage } from '../shared/storage.js';
import { namespaceOf, page_lang, tablet } from './identity.js';
import { dress, i18n, place } from './page.js';

/**
 * Sets the page's language, and adds the embedded forms to `parts` in a microtask.
 * @param {Record<string, any>} parts by the name of the late module that each stands in for
 * @returns {any} the workshop; nothing if this phone has to wait for the server's answer
 */
export function readEmbedded(parts) {
  const workshop = JSON.parse(place('now').textContent || 'null');
  i18n.setWorkshop(workshop);
  i18n.setLang(workshop?.lang ?? page_lang);
  // Whether somebody may vote behind a locked door, with a card, or on the tablet, only the server knows.
  if (!workshop || tablet) return undefined;
  const is_guarded = workshop.locked || workshop.admission === 'cards';
  if (is_guarded && !openStorage(namespaceOf(workshop.code)).get('inside')) return undefined;
  // The forms borrow from the page's script, which lends in its last statement.
  queueMicrotask(() => {
    for (const [name, make] of Object.entries(/** @type {any} */ (self).parts))
      make((/** @type {object} */ part) => dress((parts[name] = part)));
  });
  return workshop;
}
