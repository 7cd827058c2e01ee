// Kills the whole program with SIGKILL while a room votes, again and again on the same data folder, and holds every receipt that was
// ever given against the log: after each restart against the log it serves, and often against what `sawt export` finds in the folder of
// the dead.
//
//   node tests/kill/kill_run.mjs [KILLS] [SEED] [MOST_SECONDS]
//
// It is killed while ballots are written, while a vote is opened, closed or reopened, while it starts and replays, and while it stops.
// After `season` kills a new workshop begins in a new folder, so that a long run stays as fast as a short one.
// The seed gives the same choices again, not the same timing.

import { program, scratchFolder, stopSignal } from '../support/program.mjs';
import { chances } from './chance.mjs';
import { Broken, pause, Season } from './season.mjs';
import { moments } from './voters.mjs';

const season = 50; // kills
/** Each as often as it stands here. */
const ways = [...Array(7).fill('voting'), ...Array(3).fill('starting'), 'stopping', ...moments, ...moments, 'closing'];

const [kills, seed, mostSeconds] = [
  process.argv[2] ?? 100,
  process.argv[3] ?? Date.now() % 1e6,
  process.argv[4] ?? 3600,
].map(Number);
if (![kills, seed, mostSeconds].every((n) => Number.isInteger(n) && n >= 0) || kills === 0) {
  console.error('usage: node tests/kill/kill_run.mjs [KILLS] [SEED] [MOST_SECONDS]');
  process.exit(2);
}

const end = performance.now() + 1000 * mostSeconds;
const chance = chances(seed);
const done = {
  kills: 0,
  voting: 0,
  opening: 0,
  closing: 0,
  reopening: 0,
  starting: 0,
  stopping: 0,
  workshops: 0,
  asked: 0,
  receipts: 0,
  repeats: 0,
  entries: 0,
  audits: 0,
  lists: 0,
  interrupted: 0,
  reopened: 0,
  annulled: 0,
  corrected: 0,
  hands: 0,
  agreed: 0,
  discarded: 0,
};
let workshop = null; // the one that is going on

async function run(rounds) {
  const folder = scratchFolder();
  workshop = new Season(folder.path, chance);
  for (let round = 0; round < rounds && performance.now() < end; round++) {
    const way = chance.of(ways);
    await lifeThatEnds(way).catch((error) => {
      error.message = `in a run that was to be killed while ${way}: ${error.message}`;
      throw error;
    });
    done.kills += 1;
    done[way] += 1;
    if (way === 'closing' || (workshop.code && round % 10 === 9)) {
      await workshop.auditFolder();
      if (workshop.auditor.is_listing) done.interrupted += 1;
    }
  }
  await workshop.lastLife();
  Object.assign(done, sums());
  workshop = null;
  folder.remove();
}

/** What was done, with the workshop that is going on. */
function sums() {
  if (!workshop) return done;
  const { ledger, auditor, audits } = workshop;
  return {
    ...done,
    workshops: done.workshops + 1,
    asked: done.asked + ledger.asked.size,
    receipts: done.receipts + ledger.receipts,
    repeats: done.repeats + [...ledger.asked.values()].reduce((sum, { answers }) => sum + Math.max(0, answers - 1), 0),
    entries: done.entries + auditor.entries,
    audits: done.audits + audits,
    lists: done.lists + auditor.lists.size,
    reopened: done.reopened + auditor.reopened.size,
    annulled: done.annulled + auditor.annulled.size,
    corrected: done.corrected + auditor.present.size,
    hands: done.hands + auditor.abstentions.size,
    agreed: done.agreed + auditor.countOf('agree'),
    discarded: done.discarded + auditor.countOf('discard'),
  };
}

async function lifeThatEnds(way) {
  const life = workshop.start();
  if (way === 'starting') {
    await pause(chance.between(0, 1.2 * workshop.startMs));
    return workshop.killed(await life.end(), life);
  }
  const gone = workshop.enter(await workshop.served(life));
  await workshop.receiptsAre(1 + chance.below(90), life);
  if (moments.includes(way)) {
    await workshop.reach(way, life);
    await pause(chance.between(0, workshop.desk.answer_ms));
  } else if (chance.in(0.5)) await pause(chance.between(0, 4));
  if (way === 'stopping') {
    life.child.kill(stopSignal);
    await pause(chance.between(0, 25));
  }
  const how = await life.end();
  workshop.people.forEach((one) => one.leave());
  await gone;
  if (way !== 'stopping' || how.code !== 0) workshop.killed(how, life);
}

function report(lost) {
  const {
    kills: many,
    workshops,
    voting,
    opening,
    closing,
    reopening,
    starting,
    stopping,
    asked,
    receipts,
    repeats,
    entries,
    audits,
    lists,
    interrupted,
    reopened,
    annulled,
    corrected,
    hands,
    agreed,
    discarded,
  } = sums();
  console.log(
    `${many} kills (${voting} while voting, ${opening} while opening, ${closing} while closing, ${reopening} while reopening, ` +
      `${starting} while starting, ${stopping} while stopping) in ${workshops} workshops, seed ${seed}: ` +
      `${asked} asked, ${receipts} receipts, ${repeats} given again, ` +
      `${lists} lists (${interrupted} found interrupted), ${reopened} rounds reopened, ${annulled} uses of Vote again, ` +
      `${corrected} corrected numbers present, ${hands} rounds with hands, ${agreed} agreed lists, ${discarded} discarded rounds, ` +
      `${entries} entries, ${audits} audits; ${lost}`,
  );
}

const telling = setInterval(() => report('so far lost 0'), 60000);
try {
  while (done.kills < kills && performance.now() < end) await run(Math.min(season, kills - done.kills));
} catch (error) {
  if (!(error instanceof Broken)) throw error;
  console.error(`after ${done.kills} kills of ${program}:\n${error.message}`);
  report('PROMISES BROKEN, see above');
  process.exit(1);
}
clearInterval(telling);
report('lost 0');
process.exit(done.receipts > 0 ? 0 : 1);
