// The organisers' page, /records/482913#key=…: what every round gave, the log to take home, and a check on the spot that the
// rows of the log give what the wall showed.
//
// Hooks for tests:
//   [data-view]    on <body>: connecting, records, ended
//   [data-act]     download-votes, download-votes-csv, more-downloads, download-plan, download-slides, download-pdf, chart-png, chart-svg, chart-copy, chart-by-group, download-archive, download-report, download-xlsx, download-csv, download-jsonl, download-check, download-blt, download-preflib, download-pabulib, download-abif, check, print, language, theme, again
//   [data-check]   on the verdict: none, busy, right, wrong, failed
//   [data-item], [data-round]  on a round's card; [data-verdict] on its line: right, wrong; [data-secrecy] on its badge
//   [data-fact]    ballots, abstained, turnout, check; [data-option] on a row of the result

import { words } from '#words/core+result+sheet+notices+notice_details+pages+costs+plan+downloads+reasons+records';
import { script } from '#worker/records/verify_worker.js';
import { runJob } from '../recount/worker.js';
import { setAttr } from '../shared/dom.js';
import { createI18n } from '../shared/i18n.js';
import { nearestLang } from '../shared/language_choice.js';
import { connectWith } from '../shared/key_socket.js';
import { keyOfPage } from '../shared/page_keys.js';
import { openStorage } from '../shared/storage.js';
import { createStore } from '../shared/store.js';
import { nameTab } from '../shared/tab.js';
import { createTheme } from '../shared/theme.js';
import { createChecker } from './checker.js';
import { displayedRounds } from './displayed_rounds.js';
import { createDownloads } from './downloads.js';
import { createPage, drawAlone } from './page.js';

const code = /^\/records\/(\d{6})\/?$/.exec(location.pathname)?.[1] ?? '';
const key = keyOfPage();
const storage = openStorage('sawt.records.');
const theme = createTheme(storage);
const i18n = createI18n(words);
const root = /** @type {HTMLElement} */ (document.getElementById('page'));

i18n.subscribe(() => storage.set('lang', i18n.lang));
// Who comes from the desk goes on in its language.
i18n.setLang(storage.get('lang') ?? openStorage('sawt.desk.').get('lang') ?? nearestLang(navigator.languages));

/** @type {import('../shared/socket.js').State} */
let link = { phase: 'connecting', lost_ms: 0 };
/** @type {ReturnType<typeof createPage> | null} */
let page = null;
let language = '';

const store = createStore(draw);
const downloads = createDownloads({ code, key, i18n });
const checker = createChecker({
  downloads,
  verify: (files, progress = () => {}) => runJob(script, files, progress),
  displayed: () => displayedRounds(store.state),
  reload: () => socket.hello(),
  onChange: store.schedule,
});

const socket = connectWith({
  code,
  key,
  role: 'organiser',
  hello: () => ({ lang: i18n.lang }),
  onMessage(message) {
    store.dispatch(message);
    if (message.workshop) i18n.setWorkshop(message.workshop);
  },
  onState(state) {
    link = state;
    store.schedule();
  },
});
i18n.subscribe(() => {
  socket.hello();
  draw();
});

function draw() {
  const { state } = store;
  if (link.phase === 'ended' || !state.welcomed) return drawAlone(root, i18n, link);
  if (!page || language !== i18n.lang + i18n.digits) {
    language = i18n.lang + i18n.digits;
    page = createPage({ i18n, theme, downloads, checker });
    root.replaceChildren(page.root);
  }
  setAttr(document.body, 'data-view', 'records');
  nameTab(`${i18n.pick(state.workshop?.title).text} · ${i18n.t('records')}`);
  checker.refresh();
  page.update(state, link);
}
