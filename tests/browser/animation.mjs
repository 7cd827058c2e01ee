// Records a vote on the projector as docs/images/vote.webp, the README's animation: node tests/browser/animation.mjs
// The page's clock is stopped and moved on by one frame at a time, so a busy machine gives the same frames. Needs Debian's `webp`.

import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

import { ballotOf } from '../load/ballots.mjs';
import { Facilitator, Voter } from '../support/client.mjs';
import { lanName, top } from '../support/packages.mjs';
import { Server } from '../support/server.mjs';
import { launch } from './engines/chromium.mjs';
import { Stage } from './room/people.mjs';
import { whenDrawn } from './whole_workshop/page_probes.mjs';

const FILE = 'docs/images/vote.webp';
const BYTES_MAX = 1_500_000;
/** The best that fits is used. */
const QUALITIES = [90, 80, 65, 50, 35];
const FRAME_MS = 40;
const PARTICIPANTS = 42;
/** They have voted when the animation starts, so that its first frame shows a chart. */
const EARLY = 6;
const FRAMES_PER_BALLOT = 3;

const sample = JSON.parse(readFileSync(join(top, 'server/agendas/hebron-sample.json'), 'utf8'));
const { id, title, method, params, options } = sample.items.find((each) => each.id === 'priorities');
const item = {
  ...{ id, kind: 'vote', title, method, results: 'live', batch: 1 },
  ...{ params: { ...params, seats: 3 }, options: options.slice(0, 7).map((one) => ({ id: one.id, text: one.text })) },
};

/** In the page, whose animations stand still. */
function advanceAnimations(ms) {
  for (const animation of document.getAnimations()) animation.currentTime += ms;
}

/** Stops the page's time. @param {any} page @param {string} folder for the frames */
async function cameraOf(page, folder) {
  const protocol = await page.raw.context().newCDPSession(page.raw),
    files = [];
  await protocol.send('Animation.enable');
  await protocol.send('Animation.setPlaybackRate', { playbackRate: 0 });
  await page.raw.clock.pauseAt((await page.eval(() => Date.now())) + 5000);
  return {
    files,
    /** @param {number} frames */
    async record(frames) {
      for (let frame = 0; frame < frames; frame++) {
        await page.eval(advanceAnimations, FRAME_MS);
        await page.raw.clock.runFor(FRAME_MS);
        files.push(join(folder, `${files.length}.png`));
        await page.raw.screenshot({ path: files.at(-1), caret: 'initial' });
      }
    },
  };
}

/** @param {any} browser @param {Server} server @param {Voter[]} voters @param {string} folder @returns {Promise<string[]>} the frames */
async function recordVote(browser, server, voters, folder) {
  await Promise.all(voters.map((voter) => voter.start()));
  const desk = await Facilitator.open(server),
    witness = await Facilitator.open(server, 'stage');
  /** The page is sent a tally together with the witness. */
  async function whenSent(fits) {
    const tally = await witness.connection.waitFor(
      'the tally is sent',
      (message) => message.type === 'tally' && fits(message),
    );
    await sleep(50);
    return tally;
  }
  function cast(at) {
    voters[at].cast(id, ballotOf(String(at), sample.groups[at % 3].id, item));
    return whenSent(({ result }) => result?.turnout.ballots > at);
  }

  await desk.act('open', { item: id });
  for (let at = 0; at < EARLY; at++) await cast(at);
  const stage = new Stage(await (await browser.context()).page());
  await stage.page.viewport(1280, 720);
  await stage.page.raw.clock.install();
  await stage.page.open(server.address('stage'));
  await stage.shows({ view: 'results' });
  await stage.page.eval(whenDrawn);
  const camera = await cameraOf(stage.page, folder);
  await stage.page.eval(advanceAnimations, 5000);

  await camera.record(8);
  for (let at = EARLY; at < PARTICIPANTS; at++) {
    await cast(at);
    await camera.record(FRAMES_PER_BALLOT);
  }
  await camera.record(25);
  witness.connection.messages.length = 0;
  await desk.act('close', { item: id });
  const { result } = await whenSent((tally) => tally.result?.decision);
  if (result.decision.is !== 'adopted') throw new Error(`the sample vote ended as "${result.decision.is}"`);
  await camera.record(100);
  if (!(await stage.isShowing({ view: 'closed' }))) throw new Error('the projector did not show the close');
  return camera.files;
}

/** The result stays for three more seconds. @param {string[]} frames */
function encode(frames) {
  for (const quality of QUALITIES) {
    const settings = ['-min_size', '-lossy', '-q', String(quality), '-d', String(FRAME_MS)];
    execFileSync('img2webp', [...settings, ...frames, '-d', '3000', frames.at(-1), '-o', FILE], { cwd: top });
    const { size } = statSync(join(top, FILE));
    if (size < BYTES_MAX) return `${FILE}: ${frames.length} frames, ${size} bytes at quality ${quality}`;
  }
  throw new Error(`${FILE} is larger than ${BYTES_MAX} bytes at every quality`);
}

execFileSync('img2webp', ['-version'], { stdio: 'ignore' }); // fails before the recording if it is not installed
const folder = mkdtempSync(join(tmpdir(), 'sawt-animation-'));
const agenda = { sawt: 1, sample: true, title: sample.title, languages: ['en', 'ar'], items: [item] };
// A fixed public URL keeps this machine's address and port out of the frames.
const server = await Server.start(agenda, ['--public-url', `http://${lanName}`]);
const voters = Array.from({ length: PARTICIPANTS }, () => new Voter(server, null));
const browser = await launch();
try {
  console.log(encode(await recordVote(browser, server, voters, folder)));
} finally {
  voters.forEach((voter) => voter.stop());
  await browser.close();
  await server.stop();
  rmSync(folder, { recursive: true });
}
