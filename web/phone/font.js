// The font comes after everything that is needed for voting, and only its Arabic part: on a crowded hotspot the ballot
// paper must not wait for the beauty of its letters.

import { LANGUAGES } from '../shared/languages.js';
import { beginPending, whilePending } from '../shared/pending.js';
import { SELDOM_MS, pauseAfter } from '../shared/retry.js';
import { ballotForm } from './keep_still.js';

let asked = false;
/** The font, while it has loaded and waits for the ballot form to go. @type {FontFace|null} */
let waiting = null;

/** Called after each update of the page. @param {string} lang that the page shows */
export function loadFont(lang) {
  if (waiting && !ballotForm()) useFont(waiting);
  if (asked || LANGUAGES[lang]?.script !== 'Arab' || !document.fonts) return;
  asked = true;
  const later = window.requestIdleCallback ?? ((/** @type {() => void} */ run) => setTimeout(run, 200));
  const end = beginPending();
  later(
    () => {
      fetchFont(4); // nobody waits for it, so its pauses begin with seconds
      end();
    },
    { timeout: 1000 }, // a busy browser may never report idle time
  );
}

/** Another font can break lines elsewhere. It has to wait if that would move an option. @param {FontFace} font */
function useFont(font) {
  const layout = () =>
      String(
        [...(ballotForm()?.querySelectorAll('[data-option]') ?? [])].map((row) => row.getBoundingClientRect().top),
      ),
    before = layout();
  document.fonts.add(font);
  waiting = layout() === before ? null : font;
  if (waiting) document.fonts.delete(font);
}

/** @param {number} failures */
function fetchFont(failures) {
  const cairo = new FontFace('cairo', 'url(/fonts/cairo-arabic.woff2) format("woff2")', {
    weight: '200 1000',
    display: 'swap',
    unicodeRange:
      'U+0600-06EF, U+06FA-06FF, U+0750-077F, U+0870-08FF, U+200C-200E, U+2010-2011, U+FB50-FDFF, U+FE70-FEFC',
  });
  whilePending(cairo.load()).then(useFont, () =>
    setTimeout(() => fetchFont(failures + 1), pauseAfter(failures, SELDOM_MS)),
  );
}
