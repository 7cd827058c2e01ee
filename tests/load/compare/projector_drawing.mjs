// Measures the projector page in Chromium, without a graphics card, while every phone votes once.

import { setTimeout as sleep } from 'node:timers/promises';

import { connectMany, paced } from '../../bench/phones.mjs';
import { Stage } from '../../browser/room/people.mjs';
import { seesVoted } from '../../browser/room/rush.mjs';
import { labelsOf, titleOf, wordsOf } from '../../gallery/texts.mjs';
import { Facilitator } from '../../support/client.mjs';
import { Server } from '../../support/server.mjs';
import { fraction } from '../ballots.mjs';
import { launchBare } from './bare_chromium.mjs';

const SECONDS = 10;
const FRAME_MS = 1000 / 60;
const CLOUD_WORDS = 200;
/** Chromium reports no task that is shorter. */
const LONG_TASK_MS = 50;

/** In the page. Records when each frame began, when each change of the counts had been painted, and the length of each long task. */
function startRecording() {
  const record = { frames: [], painted: [], tasks: [] };
  globalThis.record = record;
  new PerformanceObserver((list) => record.tasks.push(...list.getEntries().map(({ duration }) => duration))).observe({
    type: 'longtask',
  });
  const channel = new MessageChannel();
  channel.port1.onmessage = ({ data: votes }) => record.painted.push({ at: Date.now(), votes });
  // A new observation is delivered after the frame's scripts and layout, and a message that it posts after the painting.
  const observer = new ResizeObserver(() => {
    const rows = [...document.querySelectorAll('#wall [data-option][data-count]')];
    const counts = new Map(rows.map(({ dataset }) => [dataset.option, Number(dataset.count)]));
    channel.port2.postMessage([...counts.values()].reduce((sum, count) => sum + count, 0));
  });
  new MutationObserver(() => {
    observer.disconnect();
    observer.observe(document.documentElement);
  }).observe(document.body, { subtree: true, attributeFilter: ['data-count'] });
  (function eachFrame() {
    record.frames.push(Date.now());
    requestAnimationFrame(eachFrame);
  })();
}

/** In the page. Keeps tallies and turnout from it, and sets each bar's length and number once a frame. */
function drawMinimally() {
  const parse = JSON.parse,
    rows = [...document.querySelectorAll('#wall [data-option][data-count]')];
  let scores = null;
  function draw() {
    const most = Math.max(1, ...Object.values(scores));
    for (const row of rows) {
      const count = String(scores[row.dataset.option]);
      row.querySelector('rect.fill').parentNode.style.transform = `translateX(${(800 * count) / most}px)`;
      if (row.dataset.count !== count) row.dataset.count = [...row.querySelectorAll('text')].at(-1).textContent = count;
    }
    scores = null;
  }
  JSON.parse = (text) => {
    const message = parse(text);
    if (message.type === 'tally') {
      if (!scores) requestAnimationFrame(draw);
      scores = message.result.scores;
    }
    return message.type === 'tally' || message.type === 'room' ? { type: 'beat', now: message.now } : message;
  };
}

/**
 * @param {object} fields of the vote @param {object[]} ballots one for each phone @param {number} slower the processor is
 * @param {boolean} [is_minimal] the bars get the fewest DOM changes
 * @returns {Promise<{sent: number[], frames: number[], painted: {at: number, votes: number}[], tasks: number[]}>} times by the machine's clock
 */
async function recordVote(fields, ballots, slower, is_minimal = false) {
  const item = { id: 'vote', kind: 'vote', results: 'live', batch: 1, ...fields };
  const server = await Server.start({ sawt: 1, sample: true, title: 'Sample', languages: ['ar'], items: [item] });
  const browser = await launchBare();
  try {
    const desk = await Facilitator.open(server),
      stage = await Stage.open(browser, server);
    await stage.page.viewport(1920, 1080);
    const phones = await connectMany(
      `ws://127.0.0.1:${server.port}/ws/${server.code}`,
      ballots.map(() => ({})),
    );
    await desk.act('open', { item: item.id });
    await stage.shows({ item: item.id, status: 'open' });
    await sleep(1500); // fonts load, and the view's own entrance ends
    const sent = [];
    await stage.page.slowed(slower, async () => {
      await stage.page.eval(startRecording);
      if (is_minimal) await stage.page.eval(drawMinimally);
      await paced(ballots.length / SECONDS, SECONDS, (at) => {
        if (at >= ballots.length) return null;
        sent.push(Date.now());
        return phones[at].request({ type: 'cast', item: item.id, round: 1, ballot: ballots[at] });
      });
      if (!is_minimal) await seesVoted(stage, item, ballots.length);
      await sleep(1000); // the last update is drawn
    });
    return { sent, ...(await stage.page.eval(() => globalThis.record)) };
  } finally {
    await browser.close();
    await server.stop();
  }
}

/** @param {number} phones @param {number} slower @param {boolean} [is_minimal] @returns {Promise<{p95: number, on_time: number}>} in milliseconds, and in percent */
export async function liveChart(phones, slower, is_minimal = false) {
  const options = labelsOf(8, false).map((text, at) => ({ id: `o${at}`, text }));
  const ballots = Array.from({ length: phones }, (_, at) => ({
    choice: `o${Math.floor(options.length * fraction('choice', at) ** 2)}`,
  }));
  const { sent, frames, painted } = await recordVote(
    { title: titleOf('choose', false), method: 'plurality', options },
    ballots,
    slower,
    is_minimal,
  );
  // The chart holds two ballots back, so each later ballot is timed until the movement that it causes.
  const held = phones - painted.at(-1).votes;
  if (held > 2) throw new Error(`the chart shows ${painted.at(-1).votes} of ${phones} votes`);
  const delays = sent.slice(held).map((at, before) => painted.find(({ votes }) => votes > before).at - at);
  delays.sort((a, b) => a - b);
  const drawn = frames.filter((at) => at >= sent[0] && at <= sent.at(-1)).length;
  return {
    p95: delays[Math.ceil(0.95 * delays.length) - 1],
    on_time: Math.min(100, (100 * drawn * FRAME_MS) / (sent.at(-1) - sent[0])),
  };
}

/** The first phones each bring a new word, and the others repeat the popular ones. @param {number} phones @param {number} slower */
export async function liveCloud(phones, slower) {
  const texts = [...new Set([...wordsOf(40, false), ...labelsOf(40, false)].flatMap(({ ar, en }) => [ar, en]))];
  const word = (at) => texts[at] ?? `${texts[at - texts.length]} 2030`;
  const ballots = Array.from({ length: phones }, (_, at) => ({
    words: [word(at < CLOUD_WORDS ? at : Math.floor(CLOUD_WORDS * fraction('word', at) ** 3))],
  }));
  const { tasks } = await recordVote({ title: titleOf('word', false), method: 'words' }, ballots, slower);
  return { longest_task: Math.max(LONG_TASK_MS, ...tasks) };
}
