// The console's preview of a phone: the real views of an item, without a session. The console loads this on demand; phones never do.

import { words } from '#words/core+phone';
import { words as question_words } from '#words/phone/questions';
import { applyAccent } from '../shared/accent.js';
import { createCatalogueLoader } from '../shared/catalogue_loader.js';
import { el } from '../shared/dom.js';
import { createI18n } from '../shared/i18n.js';
import { openStorage } from '../shared/storage.js';
import { createBallotView } from './ballot-view.js';
import { choice } from './choice.js';
import { kindsOf } from './kinds.js';
import * as budget from './kinds/budget/budget.js';
import * as matrix from './kinds/matrix/matrix.js';
import * as number from './kinds/number/number.js';
import * as pairs from './kinds/pairs/pairs.js';
import * as points from './kinds/points/points.js';
import * as ranking from './kinds/ranking/ranking.js';
import * as reasons from './kinds/reasons/reasons.js';
import * as scores from './kinds/scores/scores.js';
import * as sheets from './kinds/sheets/sheets.js';
import * as texts from './kinds/texts/texts.js';
import * as pictures from './pictures/pictures.js';
import * as secrecy from './secrecy/secrecy.js';
import * as swot from './swot/swot.js';
import { createSlideView, createSwotView } from './wait-view.js';

/** The style sheet's text, which the build adds to this module's exports. @typedef {{css: string}} Styled */

/** @type {Record<string, any>} */
const PARTS = {
  budget,
  matrix,
  number,
  pairs,
  points,
  ranking,
  reasons,
  scores,
  sheets,
  texts,
  pictures,
  secrecy,
  swot,
};
/** @type {any} */
const late = { get: (/** @type {string} */ name) => PARTS[name], want() {} };

/** @type {import('../shared/i18n.js').Book[]} */
const fetched = [];
let showAgain = () => {};
const loadMessages = createCatalogueLoader('phone', (book) => {
  fetched.push(book);
  showAgain();
});

/** @param {import('../shared/wire.js').Lang} lang @param {import('../shared/store.js').State['workshop']} workshop */
function wordsIn(lang, workshop) {
  const i18n = createI18n(...fetched, words, question_words, ...Object.values(PARTS).map((part) => part.words));
  i18n.setWorkshop(workshop);
  // Choosing a language marks this document, which is the console's.
  const { lang: own, dir } = document.documentElement;
  i18n.setLang(lang);
  Object.assign(document.documentElement, { lang: own, dir });
  return i18n;
}

/**
 * @param {Document} page an empty one, with the phone's style sheet
 * @param {{item: import('../shared/wire.js').Item, workshop: import('../shared/store.js').State['workshop'], lang: string}} shown
 */
export function showPhone(page, { item, workshop, lang }) {
  const i18n = wordsIn(lang, workshop);
  showAgain = () => showPhone(page, { item, workshop, lang });
  if (!loadMessages(workshop?.languages ?? [])) return;
  const kind = kindsOf(late)(item) ?? choice,
    main = el('main', { class: 'main', inert: true });
  /** @type {any} */
  const context = {
    i18n: Object.create(i18n, {
      t: {
        value: (/** @type {string} */ key, /** @type {any[]} */ ...more) => i18n.t(kind.verbs?.[key] ?? key, ...more),
      },
    }),
    say() {},
    refresh() {},
    kindOf: () => kind,
    late,
    session: { storage: openStorage('', null), code: workshop?.code, heard: true, state: { workshop } },
  };
  context.session.storage.set('seed', item.id);
  if (item.kind === 'vote' && kind !== sheets.kindOf()) {
    const view = createBallotView(context, { secrecy: 'pseudonymous', ...item, revealed: item.results === 'live' });
    view.update(kind.fitting(item, {}), { ballot: null, tally: null }, {});
    main.append(view.root);
  } else {
    const view = { vote: sheets.createTableView, swot: createSwotView, slide: createSlideView }[item.kind](context);
    view.update(/** @type {any} */ ({}), { name: item.kind, item, round: 1 }, { now: 0, local: 0 });
    if (item.questions)
      view.root.append(el('button', { class: 'button button-act', type: 'button' }, i18n.t('qa_open')));
    main.append(view.root);
  }
  pictures.decorate(main, context, { name: item.kind, item });
  Object.assign(page.documentElement, { lang, dir: i18n.dir });
  page.documentElement.dataset.theme = 'light';
  applyAccent(page.documentElement, workshop?.branding?.accent, 'light');
  page.body.replaceChildren(main);
}
