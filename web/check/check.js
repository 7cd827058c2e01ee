// The page that recounts a log without a server, /check: one file that also works from a stick, from file://. Whoever drops a downloaded log
// in sees what it comes to, counted here, and if it was altered the first entry that does not fit.
//
// Hooks for tests:
//   [data-view]     on <body>: empty, busy, done, unreadable (the file), failed (the page)
//   [data-verdict]  on the finding: sound, altered, unproven; [data-flaw], [data-entry], [data-line] beside it of an altered log
//   [data-item], [data-round] on a round's card, as on the records page; [data-why] on a line of what was refused
//   [data-act]      choose, language, theme; input[type=file], input[name=code], input[name=key]
// With #compare it compares several logs instead. [data-view] is then empty, busy or done, and there are:
//   [data-source]   on each file, with [data-state]: busy, proven, unproven, excluded; input[name=anchor]
//   [data-compare]  excluded, workshops, themes, projects

import { words } from '#words/core+result+sheet+notices+notice_details+pages+costs+plan+downloads+reasons+records+check';
import { createI18n } from '../shared/i18n.js';
import { nearestLang } from '../shared/language_choice.js';
import { openStorage } from '../shared/storage.js';
import { nameTab } from '../shared/tab.js';
import { cleanPasted } from '../shared/text_input.js';
import { createTheme } from '../shared/theme.js';
import { createComparePage } from './compare/compare_page.js';
import { createComparison } from './compare/comparison.js';
import { receiveFromOpener } from './compare/hand_off.js';
import { readDropped } from './dropped_file.js';
import { examineFile, isUnreadable } from './examine_file.js';
import { createPage } from './page.js';

/** @typedef {{name: string, text: string}} Note */
/**
 * @typedef {object} Desk what lies before the reader
 * @property {'empty'|'busy'|'done'|'unreadable'|'failed'} view unreadable: the file; failed: this page
 * @property {File|null} log
 * @property {Note|null} note
 * @property {string} code check codes, as they were typed
 * @property {string} key
 * @property {boolean} is_archive the log was taken out of a ZIP archive
 * @property {{problem: string, name: string} | null} stranger a file that is neither, and the key of the message that says so
 * @property {number} share of the work done
 * @property {import('./examine.js').Examined|null} examined
 */

const storage = openStorage('sawt.check.');
const theme = createTheme(storage);
const i18n = createI18n(words);
const root = /** @type {HTMLElement} */ (document.getElementById('page'));

/** @type {Desk} */
let desk = {
  view: 'empty',
  log: null,
  is_archive: false,
  note: null,
  code: '',
  key: '',
  stranger: null,
  share: 0,
  examined: null,
};
let running = new AbortController();
/** @type {ReturnType<typeof createPage> | null} */
let page = null;
/** @type {ReturnType<typeof createComparePage> | null} */
let compare_page = null;
const comparison = createComparison({ storage, changed: draw });

i18n.subscribe(() => storage.set('lang', i18n.lang));
i18n.setLang(storage.get('lang') ?? nearestLang(navigator.languages));
i18n.subscribe(() => {
  page = compare_page = null;
  draw();
});

/** @param {Partial<Desk>} part */
function set(part) {
  desk = { ...desk, ...part };
  draw();
}

/** @param {Iterable<File>} files */
async function take(files) {
  /** @type {Partial<Desk>} */
  const taken = { stranger: null };
  const dropped = await Promise.all([...files].map(async (file) => ({ file, found: await readDropped(file) })));
  if (dropped.filter(({ found }) => 'log' in found).length > 1) {
    location.hash = 'compare';
    return comparison.add(dropped);
  }
  for (const { file, found } of dropped) {
    if ('log' in found) Object.assign(taken, found);
    else if ('checkpoint' in found) taken.note = { name: file.name, text: found.checkpoint };
    else taken.stranger = { problem: found.problem, name: file.name };
  }
  set(taken);
  if (taken.log || taken.note) await start();
}

async function start() {
  const { log, code, key, note } = desk;
  running.abort();
  running = new AbortController();
  if (!log) return;
  set({ view: 'busy', share: 0, examined: null });
  try {
    const knows = { code: cleanPasted(code), key: cleanPasted(key), checkpoint: note?.text ?? '' },
      examined = await examineFile({ log, knows }, (share) => set({ share }), running.signal);
    if (!examined) return;
    if (examined.end === 'not-a-log')
      return set({ view: 'empty', log: null, stranger: { problem: 'file_unknown', name: log.name } });
    i18n.setWorkshop(examined.workshop ?? null);
    set({ view: 'done', examined });
  } catch (error) {
    console.warn(error);
    // Only what the browser says of the file is the file's fault.
    set({ view: isUnreadable(error) ? 'unreadable' : 'failed', examined: null });
  }
}

function drawComparison() {
  const { sources } = comparison.state;
  nameTab(i18n.t('compare_title'));
  document.body.dataset.view = sources.length === 0 ? 'empty' : sources.every(({ found }) => found) ? 'done' : 'busy';
  compare_page ??= createComparePage({ i18n, theme, comparison });
  if (!compare_page.root.isConnected) root.replaceChildren(compare_page.root);
  compare_page.update();
}

function draw() {
  if (location.hash === '#compare') return drawComparison();
  nameTab(i18n.t('check_page'));
  document.body.dataset.view = desk.view;
  if (!page) {
    page = createPage({
      i18n,
      theme,
      take,
      bring: (brought) => {
        desk = { ...desk, ...brought };
        void start();
      },
    });
  }
  if (!page.root.isConnected) root.replaceChildren(page.root);
  page.update(desk);
}

window.addEventListener('hashchange', draw);
if (location.hash === '#compare') receiveFromOpener(comparison.add);
draw();
