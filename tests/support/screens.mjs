// Renders the real pages in Node.js from the state of a `Page`, so that a test can check their words without a browser.
//
//   await renderProjector(stage.state, 'en', {plan})
//   await renderConsole(desk.state, 'en', {mode, item})
//   await renderPhone(phone.state, 'ar', {ballots: phone.ballots, fragment})
//   visibleText(body.querySelector('.status-line'))
//
// Each call runs the page's own entry module in a new linkedom document, as if it had just been opened, and resolves to its <body>.
// An error in the page fails the test. There is no network, time stands still, and no style sheet applies. Every box is as large as the
// screen, so this says nothing about layout. The language is "en" or "ar", and the projector and phone need a workshop that offers it.

import { createVoting } from '../../web/phone/voting.js';
import { openStorage } from '../../web/shared/storage.js';
import { openPage } from './screens/open_page.mjs';

export { visibleText } from './screens/visible_text.mjs';

const LAPTOP = [1920, 1080];
const PHONE = [360, 640];

/** The whole screen. @param {{plan?: object}} [options] `plan` is a Page's, and only the view of the plan needs it */
export async function renderProjector(state, lang = 'en', { plan } = {}) {
  const path = `/stage/${state.workshop.code}?lang=${lang}#key=unused`;
  return (await openPage('stage', { path, lang, size: LAPTOP, state, plan })).body;
}

/** @param {{mode?: 'present' | 'results', item?: string}} [options] `item` is chosen in the list of Results, instead of the projector's */
export async function renderConsole(state, lang = 'en', { mode = 'present', item } = {}) {
  const path = `/desk/${state.workshop.code}?mode=${mode}#key=unused`,
    page = await openPage('desk', { path, lang, size: LAPTOP, state });
  if (item) await page.click(`[data-item="${item}"] [data-act="select"], [data-item="${item}"][data-act="select"]`);
  return page.body;
}

/**
 * @param {{ballots?: object[], fragment?: string}} [options] `ballots` are a Page's: what the phone has stored of its own ballots and
 *   their receipts. `fragment` opens another screen: "#receipts", "#results" or "#results/ITEM"
 */
export async function renderPhone(state, lang = 'en', { ballots = [], fragment = '' } = {}) {
  const { code } = state.workshop,
    path = `/${code}?lang=${lang}${fragment}`;
  function store(area) {
    const voting = createVoting(openStorage(`sawt.${code}.`, area));
    for (const { cast, receipt } of ballots) voting.answered(cast, receipt);
  }
  return (await openPage('phone', { path, lang, size: PHONE, state, store })).body;
}
