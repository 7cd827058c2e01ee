// A result's chart as an image file. The projector's page draws it, in a hidden frame.

import { saveFile } from './save_file.js';
import { tallyOf } from './store.js';

/** @typedef {{svg: string, width: number, height: number}} ChartImage */
/** @typedef {{state: import('./store.js').State, item: import('./wire.js').Item, round: number, lang: string, by_group?: boolean}} Subject */

/** The message that makes the projector's preview show a result, whether or not the room has seen it. @param {Subject} subject */
export function resultWelcome({ state, item, round, lang, by_group }) {
  const tally = tallyOf(state, item.id, round),
    stage = { view: by_group ? 'groups' : 'item', item: item.id, round, lang, corner: false };
  const workshop = { ...state.workshop, self_paced: false, items: [{ ...item, revealed: true }], stage };
  return { type: 'welcome', entry: 0, workshop, tallies: tally ? [tally] : [] };
}

/** @type {Promise<Window> | undefined} */
let projector;
/** @type {Promise<unknown>} */
let queue = Promise.resolve();

/** Browsers do not draw a frame that is hidden or off the screen, so it is transparent. @param {string} code @returns {Promise<Window>} */
function openProjector(code) {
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
  document.body.append(frame);
  return new Promise((resolve) => (frame.onload = () => resolve(/** @type {Window} */ (frame.contentWindow))));
}

/** One is drawn at a time. @param {Subject} subject @returns {Promise<ChartImage | null>} null if the result has no chart */
export function drawChart(subject) {
  const drawn = queue.then(async () => {
    const page = await (projector ??= openProjector(subject.state.workshop?.code ?? '')),
      { port1, port2 } = new MessageChannel();
    page.postMessage(resultWelcome(subject), location.origin, [port2]);
    return new Promise((resolve) => (port1.onmessage = ({ data }) => resolve(data)));
  });
  queue = drawn;
  return drawn;
}

/** @param {ChartImage} image */
export const imageUrlOf = ({ svg }) => `data:image/svg+xml,${encodeURIComponent(svg)}`;

/** @param {ChartImage} image @returns {Promise<Blob>} */
async function pngOf(image) {
  const picture = Object.assign(new Image(), { src: imageUrlOf(image) }),
    canvas = Object.assign(document.createElement('canvas'), { width: image.width, height: image.height });
  await picture.decode();
  canvas.getContext('2d')?.drawImage(picture, 0, 0);
  return new Promise((resolve, reject) =>
    canvas.toBlob((blob) => (blob ? resolve(blob) : reject(new Error('no PNG')))),
  );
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
    return (await drawn) ? 'chart_failed' : 'chart_none';
  }
}
