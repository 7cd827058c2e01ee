// A result's chart as an image file. The projector's page draws it, in a hidden frame.

import { pngOf } from './chart_png.js';
import { saveFile } from './save_file.js';
import { tallyOf } from './store.js';

/** @typedef {{svg: string, width: number, height: number}} ChartImage */
/** @typedef {ChartImage | null | 'failed'} Reply of the frame; null if the result has no chart */
/** @typedef {{state: import('./store.js').State, item: import('./wire.js').Item, round: number, lang: string, by_group?: boolean}} Subject */

/** The message that makes the projector's preview show a result, whether or not the room has seen it. @param {Subject} subject */
export function resultWelcome({ state, item, round, lang, by_group }) {
  const tally = tallyOf(state, item.id, round),
    stage = { view: by_group ? 'groups' : 'item', item: item.id, round, lang, corner: false };
  const workshop = { ...state.workshop, self_paced: false, items: [{ ...item, revealed: true }], stage };
  return { type: 'welcome', entry: 0, workshop, tallies: tally ? [tally] : [] };
}

/** The message for a chart that could not be drawn. */
export const NOT_DRAWN = 'download_failed';

const TIMEOUT_SECONDS = 20; // for the frame to load, and again for it to answer

/** @type {HTMLIFrameElement | undefined} */
let projector;
/** @type {Promise<unknown>} */
let queue = Promise.resolve();

/**
 * Rejects if `promise` takes too long. Time in a hidden tab does not count, because the frame cannot draw there.
 * @template T @param {Promise<T>} promise @returns {Promise<T>}
 */
function withTimeout(promise) {
  return new Promise((resolve, reject) => {
    let seconds = 0;
    const timer = setInterval(() => {
      if (document.hidden || ++seconds < TIMEOUT_SECONDS) return;
      clearInterval(timer);
      reject(new Error('the projector frame timed out'));
    }, 1000);
    void promise.then(resolve, reject).finally(() => clearInterval(timer));
  });
}

/** Browsers do not draw a frame that is hidden or off the screen, so it is transparent. @param {string} code */
function addFrame(code) {
  const frame = Object.assign(document.createElement('iframe'), {
    src: `/stage/${code}?preview`,
    inert: true,
    className: 'screen-only',
  });
  frame.setAttribute('aria-hidden', 'true');
  Object.assign(frame.style, {
    position: 'fixed',
    top: 0,
    left: 0,
    width: '1280px',
    height: '720px',
    opacity: 0,
    zIndex: -1,
    transform: 'scale(0.1)',
    transformOrigin: '0 0',
  });
  return document.body.appendChild(frame);
}

/** @param {Subject} subject @returns {Promise<ChartImage | null>} */
async function askProjector(subject) {
  if (!projector) {
    const frame = (projector = addFrame(subject.state.workshop?.code ?? ''));
    await withTimeout(new Promise((resolve) => (frame.onload = resolve)));
  }
  // An error page fires `load` too.
  if (!projector.contentDocument?.getElementById('root')) throw new Error('the projector frame did not load');
  const { port1, port2 } = new MessageChannel();
  projector.contentWindow?.postMessage(resultWelcome(subject), location.origin, [port2]);
  /** @type {Reply} */
  const reply = await withTimeout(new Promise((resolve) => (port1.onmessage = ({ data }) => resolve(data))));
  if (reply === 'failed') throw new Error('the projector frame could not draw the chart');
  return reply;
}

/**
 * One is drawn at a time. After a failure, the next gets a new frame.
 * @param {Subject} subject @returns {Promise<ChartImage | null>} null if the result has no chart; rejects if it could not be drawn
 */
export function drawChart(subject) {
  const drawn = queue.then(() => askProjector(subject));
  queue = drawn.catch(() => {
    projector?.remove();
    projector = undefined;
  });
  return drawn;
}

/** Browsers copy images only over HTTPS and on localhost. */
export const IMAGE_ACTIONS = /** @type {const} */ (['png', 'svg', 'copy']).filter(
  (action) => action !== 'copy' || 'ClipboardItem' in window,
);

/**
 * Downloads or copies an image.
 * @param {(typeof IMAGE_ACTIONS)[number]} action @param {Promise<ChartImage | null>} drawn @param {string} name of the file, without its ending
 * @returns {Promise<string>} the key of a message for the user; '' for none
 */
export async function exportChart(action, drawn, name) {
  const png = async () => pngOf(/** @type {ChartImage} */ (await drawn));
  try {
    // Safari wants the clipboard written during the click, and accepts a promise.
    if (action === 'copy') await navigator.clipboard.write([new ClipboardItem({ 'image/png': png() })]);
    else if (action === 'png') saveFile(await png(), `${name}.png`);
    else saveFile(new Blob([/** @type {ChartImage} */ (await drawn).svg], { type: 'image/svg+xml' }), `${name}.svg`);
    return action === 'copy' ? 'chart_copied' : '';
  } catch {
    return drawn.then(
      (image) => (image ? 'chart_failed' : 'chart_none'),
      () => NOT_DRAWN,
    );
  }
}
