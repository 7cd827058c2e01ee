// What a key of the wall asks the server to show: every wall follows, and so do the desk's picture of it and a page that is opened
// later. Pure.

import { posterBeside } from '../shared/projects.js';
import { nextLang } from './texts.js';

/** @typedef {import('./keys.js').Action} Action */
/** @typedef {import('../shared/wire.js').Stage} Stage */
/** @typedef {import('../shared/wire.js').Lang} Lang */

/** @type {Partial<Record<Action, NonNullable<Stage['face']>>>} */
const FACES = { table: 'table', working: 'working', explain: 'explained' };
const NEXT_THEME = /** @type {const} */ ({ light: 'dark', dark: 'contrast', contrast: 'light' });

/**
 * @param {Action} action
 * @param {object} wall
 * @param {Stage} wall.stage
 * @param {Lang} wall.lang
 * @param {readonly Lang[]} wall.languages of the workshop
 * @param {boolean} wall.sorted best first
 * @param {boolean} [wall.cards] ideas have one face and one order
 * @param {string[]} [wall.posters] projects that are shown one by one
 * @param {import('./pager.js').Pager} wall.pager
 * @returns {Partial<Stage>|null} members of a `show`; null where the key asks for nothing
 */
export function turnOf(action, { stage, lang, languages, sorted, cards = false, posters = [], pager }) {
  const face = FACES[action];
  if (cards && (face !== undefined || action === 'sort')) return null;
  // The same key again brings the picture back.
  if (face !== undefined) return { face: stage.face === face ? 'picture' : face };
  switch (action) {
    case 'corner':
      return { corner: stage.corner === false };
    case 'language':
      return languages.length > 1 ? { lang: nextLang(lang, languages) } : null;
    case 'theme':
      return { theme: NEXT_THEME[stage.theme ?? 'light'] };
    case 'sort':
      return { order: sorted ? 'paper' : 'ranked' };
    case 'first':
      return { page: 1 };
    case 'last':
      return { page: pager.pages };
    case 'next':
    case 'back': {
      const by = action === 'next' ? 1 : -1,
        option = posterBeside(posters, stage.option, by);
      if (option !== null) return { option };
      return pager.pages > 1 ? { page: pager.beside(by) } : null;
    }
    case 'close':
      return (stage.face ?? 'picture') === 'picture' ? null : { face: 'picture' };
    default:
      return null;
  }
}
