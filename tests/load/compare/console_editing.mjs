// Measures the console in Chromium, without a graphics card, on an agenda of 200 bilingual votes.

import { setTimeout as sleep } from 'node:timers/promises';

import { launch } from '../../browser/engines/chromium.mjs';
import { seesInPreview } from '../../browser/room/editor.mjs';
import { Desk } from '../../browser/room/people.mjs';
import { meterOf } from '../../browser/room/rush.mjs';
import { labelsOf, titleOf } from '../../gallery/texts.mjs';
import { Server } from '../../support/server.mjs';
import { launchBare } from './bare_chromium.mjs';

const ITEMS = 200;
const SLOWER = 4;
const OPENINGS = 5;
const SENTENCE = 'Where should we hold the next meeting of the cluster';
const KEY_MS = 200;

const agenda = {
  sawt: 1,
  sample: true,
  title: 'Sample',
  languages: ['ar', 'en'],
  items: Array.from({ length: ITEMS }, (_, number) => ({
    id: `v${number}`,
    kind: 'vote',
    title: titleOf('choose', false),
    method: 'plurality',
    options: labelsOf(4, false).map((text, at) => ({ id: `o${at}`, text })),
  })),
};

const quantile = (values, share) => [...values].sort((a, b) => a - b)[Math.ceil(share * values.length) - 1];

/** @param {(string | undefined)[]} programs undefined is the one under test */
async function withServers(launchBrowser, programs, work) {
  const servers = await Promise.all(programs.map((program) => Server.start(agenda, [], program))),
    browser = await launchBrowser();
  try {
    return await work(browser, servers);
  } finally {
    await browser.close();
    await Promise.all(servers.map((server) => server.stop()));
  }
}

/** In the page. Records the time from each key press until a frame with its letter in the preview has been painted. */
function recordKeys() {
  const preview = document.querySelector('.projector-frame iframe').contentDocument,
    painted = new MessageChannel();
  let waiting = [];
  globalThis.delays = [];
  addEventListener(
    'keydown',
    ({ timeStamp, target, key }) => waiting.push({ at: timeStamp, text: target.value + key }),
    true,
  );
  painted.port1.onmessage = ({ data: times }) => globalThis.delays.push(...times.map((at) => performance.now() - at));
  // A message that is posted while a frame is prepared arrives after its painting.
  const observer = new ResizeObserver(() => {
    const isShown = ({ text }) => preview.querySelector('h1').textContent.startsWith(text.trim());
    painted.port2.postMessage(waiting.filter(isShown).map(({ at }) => at));
    waiting = waiting.filter((key) => !isShown(key));
  });
  new MutationObserver(() => {
    observer.disconnect();
    observer.observe(document.documentElement);
  }).observe(preview.body, { subtree: true, characterData: true, childList: true });
}

/** In the page. Keeps the console from hearing of typing, and copies the text into the preview's heading. */
function typeMinimally() {
  const heading = document.querySelector('.projector-frame iframe').contentDocument.querySelector('h1');
  function copy(event) {
    event.stopImmediatePropagation();
    heading.textContent = event.target.value;
  }
  addEventListener('input', copy, true);
}

/** @param {number} slower the processor is @param {boolean} [is_minimal] with the fewest DOM changes @returns {Promise<{p50: number, p95: number}>} from a key press to the preview, in milliseconds */
export const consoleTyping = (slower, is_minimal = false) =>
  withServers(launchBare, [undefined], async (browser, [server]) => {
    const desk = new Desk(await browser.page()),
      { page } = desk;
    await page.viewport(1366, 768);
    await page.open(server.address('desk').replace('#', '?mode=prepare#'));
    await desk.sees('the question can be typed', () => {
      document.querySelector('.thumb[data-item="v100"]')?.click();
      const field = document.querySelector('[data-editing="v100"] [data-field="question"]');
      field?.focus();
      field?.select();
      return !!field;
    });
    await page.send('Input.insertText', { text: 'Q:' });
    await seesInPreview(desk, 'Q:');
    await sleep(2000); // fonts load, and the first save ends
    await page.slowed(slower, async () => {
      await page.eval(recordKeys);
      if (is_minimal) await page.eval(typeMinimally);
      // A space at the end changes nothing in the preview.
      for (const key of SENTENCE.replaceAll(' ', '-')) await Promise.all([page.press(key), sleep(KEY_MS)]);
      await desk.sees('every key has been shown', (count) => globalThis.delays.length === count, SENTENCE.length);
    });
    const delays = await page.eval(() => globalThis.delays);
    return { p50: quantile(delays, 0.5), p95: quantile(delays, 0.95) };
  });

/** In the page, before its scripts. Records when the first frame with the agenda has been painted. */
function recordOpening() {
  if (window.parent !== window) return;
  new MutationObserver((_, observer) => {
    if (!document.querySelector('[data-item="v0"]')) return;
    observer.disconnect();
    requestAnimationFrame(() => setTimeout(() => (globalThis.opened_ms = performance.now())));
  }).observe(document, { subtree: true, childList: true });
}

/**
 * Opens the console in turn with an earlier release's, each time with an empty cache.
 * @param {string} baseline that release's program @returns {Promise<{baseline: number, prepare: number, present: number}>} medians in milliseconds
 */
export const consoleOpening = (baseline) =>
  withServers(launch, [baseline, undefined], async (browser, [old, current]) => {
    const inMode = (mode) => current.address('desk').replace('#', `?mode=${mode}#`),
      addresses = { baseline: old.address('desk'), prepare: inMode('prepare'), present: inMode('present') },
      times = { baseline: [], prepare: [], present: [] };
    for (let round = 0; round < OPENINGS; round++)
      for (const [name, address] of Object.entries(addresses)) {
        const context = await browser.context(),
          desk = new Desk(await context.page());
        await desk.page.viewport(1366, 768);
        await desk.page.raw.addInitScript(recordOpening);
        const slowed = await meterOf(desk.page, SLOWER);
        await slowed(async () => {
          await desk.page.open(address);
          times[name].push(await desk.sees('the agenda is drawn', () => globalThis.opened_ms));
        });
        await context.close();
      }
    return Object.fromEntries(Object.entries(times).map(([name, all]) => [name, quantile(all, 0.5)]));
  });
