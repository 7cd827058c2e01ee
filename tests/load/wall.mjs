// The wall on a weak laptop: Chromium at a quarter of this processor and without a graphics card, while a thousand people vote with
// live results. It takes under a minute and wants a quiet machine.
//
//   node tests/load/wall.mjs PROGRAM [PROGRAM_BEFORE] [--methods dots,agreement,schulze] [--seconds 5] [--slower 4]

import { parseArgs } from 'node:util';

import { launch } from '../browser/engines/chromium.mjs';
import { Facilitator } from '../browser/room/clients.mjs';
import { Stage } from '../browser/room/people.mjs';
import { crowdOf, meterOf, rushAgenda, seesVoted } from '../browser/room/rush.mjs';
import { Server } from '../browser/room/server.mjs';

const VOTERS = 1000;
const EARLY = 20; // they vote before the measuring begins, so that the picture is there and fitted

const { values, positionals: programs } = parseArgs({
  allowPositionals: true,
  options: {
    methods: { type: 'string', default: 'dots,agreement,schulze' },
    seconds: { type: 'string', default: '5' },
    slower: { type: 'string', default: '4' },
  },
});
const agenda = rushAgenda();
const items = values.methods.split(',').map((method) => agenda.items.find(({ id }) => id === method));
if (programs.length < 1 || programs.length > 2 || items.includes(undefined)) {
  console.error('node tests/load/wall.mjs PROGRAM [PROGRAM_BEFORE] [--methods A,B] [--seconds N] [--slower N]');
  process.exit(2);
}

/** In the page: the frames in which its own thread takes part. Bars glide on without it, so the eye gets no fewer. */
function countFrames() {
  globalThis.frames_drawn = (globalThis.frames_drawn ?? 0) + 1;
  globalThis.requestAnimationFrame(countFrames);
}

/** @returns {Promise<number[][]>} the figures of each item, as the table has them */
async function measure(browser, program) {
  const server = await Server.start(agenda, ['--log', 'memory', '--phone-tallies', '1'], program);
  const desk = await Facilitator.open(server);
  const crowd = await crowdOf(server, agenda, VOTERS);
  const context = await browser.context();
  const stage = await Stage.open(context, server);
  await stage.page.viewport(1366, 768);
  await stage.page.eval(countFrames);
  const framesDrawn = () => stage.page.eval(() => globalThis.frames_drawn);
  const meter = await meterOf(stage.page, Number(values.slower));
  const figures = [];
  for (const item of items) {
    await desk.act('open', { item: item.id });
    await crowd.votes(item, 0, EARLY);
    await seesVoted(stage, item, EARLY);
    let frames = 0;
    const cost = await meter(async () => {
      const before = await framesDrawn();
      await crowd.votes(item, EARLY, VOTERS, 1000 * Number(values.seconds));
      frames = (await framesDrawn()) - before;
    });
    await seesVoted(stage, item, VOTERS);
    await desk.act('close', { item: item.id });
    figures.push([frames, cost.LayoutCount, 100 * cost.TaskDuration].map((sum) => Math.round(sum / cost.Timestamp)));
  }
  await context.close();
  crowd.leave();
  desk.close();
  await server.stop();
  return figures;
}

const browser = await launch();
try {
  const now = await measure(browser, programs[0]);
  const before = programs[1] && (await measure(browser, programs[1]));
  console.log(`${VOTERS} voters within ${values.seconds} s, 1366×768, processor / ${values.slower}`);
  if (before) console.log('In brackets: the program before');
  console.log('\n| method | frames a second | layouts a second | busy, % |\n|---|---:|---:|---:|');
  items.forEach(({ id }, row) => {
    const cells = now[row].map((figure, column) => (before ? `${figure} (${before[row][column]})` : figure));
    console.log(`| ${id} | ${cells.join(' | ')} |`);
  });
} finally {
  await browser.close();
}
