// Renders the real pages in Node.js from the state of a `Page`, so that a test can check their words without a browser.
//
//   await renderProjector(stage.state, 'en', {plan})
//   await renderConsole(desk.state, 'en', {mode, item})
//   await renderPhone(phone.state, 'ar', {ballots: phone.ballots, fragment})
//   visibleText(body.querySelector('.status-line'))
//   memoised(async (state) => ...)   for a test that reads the same state in many workshops
//
// Each call runs the page's own entry module in linkedom, as if it had just been opened, and resolves to its <body>.
// An error in the page fails the test. There is no network, time stands still, and no style sheet applies. Every box is as large as the
// screen, so this says nothing about layout. The language is "en" or "ar", and the projector and phone need a workshop that offers it.

import { createVoting } from '../../web/phone/voting.js';
import { openStorage } from '../../web/shared/storage.js';
import { openPage } from './screens/open_page.mjs';

export { memoised } from './screens/memoised.mjs';
export { visibleText } from './screens/visible_text.mjs';

/** The whole screen. @param {{plan?: object}} [options] `plan` is a Page's, and only the view of the plan needs it */
export function renderProjector(state, lang = 'en', { plan } = {}) {
  const path = `/stage/${state.workshop.code}?lang=${lang}#key=unused`;
  return openPage('stage', { path, lang, state, plan });
}

/** @param {{mode?: 'present' | 'results', item?: string}} [options] `item` is chosen in the list of Results, instead of the projector's */
export function renderConsole(state, lang = 'en', { mode = 'present', item } = {}) {
  const path = `/desk/${state.workshop.code}?mode=${mode}#key=unused`,
    click = item && `[data-act="select"][data-item="${item}"]`;
  return openPage('desk', { path, lang, state, click });
}

/**
 * @param {{ballots?: object[], fragment?: string}} [options] `ballots` are a Page's: what the phone has stored of its own ballots and
 *   their receipts. `fragment` opens another screen: "#receipts", "#results" or "#results/ITEM"
 */
export function renderPhone(state, lang = 'en', { ballots = [], fragment = '' } = {}) {
  const { code } = state.workshop,
    path = `/${code}?lang=${lang}${fragment}`;
  const counted = [...ballots];
  function store(area) {
    const voting = createVoting(openStorage(`sawt.${code}.`, area));
    for (const { cast, receipt } of counted) voting.answered(cast, receipt);
  }
  return openPage('phone', { path, lang, state, store });
}
