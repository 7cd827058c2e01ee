// What a person was told is saved survives the loss of any machine, and no node shows what could still vanish. Three database servers
// and three nodes go through one fault after another while a hall votes, most of them while a vote is opened, closed or reopened.
// After each, all is audited. At the end the controls must fail.
//
//   fault_run.mjs [FAULTS [SEED [VOTERS]]]     without a number each kind once, and no wildcard control

import { chances } from '../kill/chance.mjs';
import { Broken, pause } from '../kill/season.mjs';
import { moments } from '../kill/voters.mjs';
import { runAsync } from '../support/program.mjs';
import { until } from '../support/until.mjs';
import { standbyNames } from './databases.mjs';
import { Evening } from './evening.mjs';

const mend = (links) => links.forEach((one) => (one.cut(), one.mend()));
const waysTo = ({ databases, nodes }, server) => [
  server.link,
  ...nodes.map(({ links }) => links[databases.all.indexOf(server)]),
];

/** The primary is in trouble, a standby takes over, and the hall goes on; `back` is what the old one does then. */
async function losing(evening, trouble, back = () => {}) {
  const old = evening.databases.primary;
  await trouble(old);
  await evening.databases.failOver();
  await evening.goesOn();
  await back(old);
  for (const node of evening.nodes) await node.saves();
  await evening.databases.rebuild(old);
  mend([old.link]);
}

/** The rows of a session that is ended while it waits for its quorum are visible to all, and on one disk alone. */
async function endWaitingSessions(evening, primary) {
  evening.onlooker = evening.nodes[2];
  for (const one of evening.people) one.leave();
  await evening.goesOn();
  primary.link.stall();
  for (let i = 0; i < 8; i++) {
    await primary.sql(`select pg_terminate_backend(pid) from pg_stat_activity where wait_event = 'SyncRep'`);
    await pause(200);
  }
  await primary.kill();
  primary.link.cut();
  evening.onlooker = null;
}

const faults = {
  async 'a node is killed'(evening, node) {
    await node.end();
    await evening.goesOn();
    await node.start();
  },
  async "the facilitator's node is killed during each of two closes, and the reopening between them"(evening) {
    for (const moment of ['closing', 'reopening', 'closing']) {
      const node = await evening.reach(moment);
      await node.end();
      await evening.goesOn();
      await node.start();
    }
  },
  async 'a node is frozen with the lock in its hand'(evening, node) {
    const { primary } = evening.databases;
    for (const link of node.links) link.delayMs = 15;
    await until('a node holds a lock', async () => {
      node.life.child.kill('SIGSTOP');
      const holds = await primary.sql(
        'select pg_sleep(0.1)',
        `select count(*) from pg_stat_activity where state = 'idle in transaction' and backend_xid is not null and state_change < now() - interval '50 ms'`,
      );
      if (holds !== '0') return true;
      node.life.child.kill('SIGCONT');
      await pause(evening.chance.below(100));
    });
    await evening.goesOn();
    for (const link of node.links) link.delayMs = 0;
    node.life.child.kill('SIGCONT');
  },
  async 'a node is cut off'(evening, node) {
    for (const link of node.links) link.stall();
    await node.saves(false);
    await evening.goesOn();
    for (const link of node.links) link.flow(); // what it had sent arrives late
  },
  async 'each node is restarted in turn'({ nodes }) {
    for (const node of nodes) {
      const { code } = await node.end('SIGTERM');
      if (code !== 0) throw new Broken(`told to stop, a node ended with ${code}`);
      await node.start();
    }
  },
  async 'a standby is frozen, cut off and killed'(evening) {
    const standby = evening.chance.of(evening.databases.standbys);
    standby.signal('SIGSTOP');
    await evening.goesOn();
    for (const link of waysTo(evening, standby)) link.cut();
    await standby.kill();
    await evening.goesOn();
    await standby.start();
    mend(waysTo(evening, standby));
  },
  async 'both standbys are gone, and the primary is told to do without'({ databases, nodes, ledger }) {
    await Promise.all(databases.standbys.map((one) => one.kill()));
    for (const node of nodes) await node.saves(false);
    const { newest } = ledger;
    await databases.primary.set('synchronous_standby_names', '');
    await until('a node says why it does not save', () => /one disk only.*\n$/.test(nodes[0].life.stderr));
    if (ledger.newest !== newest) throw new Broken('a ballot was acknowledged that one disk alone has');
    await databases.primary.set('synchronous_standby_names', standbyNames);
    await Promise.all(databases.standbys.map((one) => one.start()));
  },
  'the primary is killed': (evening) => losing(evening, (old) => old.kill()),
  'the primary is frozen, and wakes': (evening) =>
    losing(
      evening,
      (old) => old.signal('SIGSTOP'),
      (old) => old.signal('SIGCONT'),
    ),
  'the primary is cut off': (evening) =>
    losing(
      evening,
      (old) => waysTo(evening, old).forEach((link) => link.stall()),
      (old) => mend(waysTo(evening, old)),
    ),
  'the old primary lives on beside the new one': (evening) => losing(evening, () => {}),
  async 'only a WAL archiver follows, waiting sessions are ended, and the primary is lost'(evening) {
    await evening.databases.attachArchiver();
    await losing(evening, (old) => endWaitingSessions(evening, old));
  },
};

const hasty = `create function sawt.hasty() returns trigger language plpgsql
  as $$ begin perform set_config('synchronous_commit', 'off', false); return null; end $$;
  create trigger hasty after insert on sawt.batch execute function sawt.hasty();`;
const unconfirmed = 'create or replace function sawt.confirm() returns void language plpgsql as $$ begin end $$;';
async function wildcard(databases) {
  await databases.primary.set('synchronous_standby_names', 'ANY 1 (*)');
  await databases.attachArchiver();
}
const controls = {
  'no confirmation before showing': [({ primary }) => primary.sql(unconfirmed), /a checkpoint is of no log/],
  'synchronous_commit = off': [({ primary }) => primary.sql(hasty), /was acknowledged as entry/],
  ...(process.argv.length > 2 && { 'a wildcard standby list': [wildcard, /was acknowledged as entry/] }),
};

/** Whether the audit finds what comes of a database that was spoilt so. Where nobody votes at the right moment, nothing does. */
async function isCaught(chance, [spoil, finding]) {
  const evening = await Evening.begin(chance),
    { databases, nodes } = evening,
    { code } = nodes[0].workshop;
  try {
    await spoil(databases);
    await endWaitingSessions(evening, databases.primary);
    await evening.empty();
    await databases.failOver();
    const { stdout: text } = await until('the log is exported', async () => {
      const made = await runAsync(['export', code, '--data', nodes[0].data, '--log', databases.address()]);
      return made.code === 0 && made;
    });
    evening.hold(text);
    return false;
  } catch (error) {
    if (!(error instanceof Broken)) throw error;
    return finding.test(error.message);
  } finally {
    await evening.end();
  }
}

const kinds = Object.keys(faults),
  [many = kinds.length, seed = 1, voters] = process.argv.slice(2).map(Number),
  chance = chances(seed),
  eveningLength = 2 * kinds.length; // then another one begins, so that logs stay short enough to be read after each fault
let receipts = 0,
  lists = 0,
  reopened = 0,
  annulled = 0,
  corrected = 0,
  agreed = 0,
  discarded = 0,
  hands = 0,
  signed = 0;
for (let done = 0; done < many;) {
  const evening = await Evening.begin(chance, voters);
  try {
    for (const end = Math.min(many, done + eveningLength); done < end; done++) {
      const kind = done < kinds.length ? kinds[done] : chance.of(kinds),
        moment = chance.of(['voting', 'closing', ...moments]);
      console.log(`${Math.round(process.uptime())} s, fault ${done + 1}, while ${moment}: ${kind}`);
      await faults[kind](evening, moment === 'voting' ? chance.of(evening.nodes) : await evening.reach(moment));
      await evening.databases.whole();
      await evening.audit();
    }
  } catch (error) {
    console.error(
      error,
      ...evening.nodes.map(({ life }) => `\na node said:\n${life.stderr.slice(-2000)}`),
      ...evening.databases.all.map(({ said }) => `\na server said:\n${said}`),
    );
    process.exit(1);
  }
  await evening.end();
  receipts += evening.ledger.receipts;
  lists += evening.auditor.lists.size;
  reopened += evening.auditor.reopened.size;
  annulled += evening.auditor.annulled.size;
  corrected += evening.auditor.present.size;
  agreed += evening.auditor.countOf('agree');
  discarded += evening.auditor.countOf('discard');
  hands += evening.auditor.abstentions.size;
  signed += evening.signed.size;
}
await Promise.all(
  Object.entries(controls).map(async ([name, control]) => {
    for (let tries = 1; !(await isCaught(chance, control)); tries++)
      if (tries === 5) throw new Broken(`this test would not notice: ${name}`);
  }),
);
console.log(
  `${many} faults, ${receipts} receipts, ${lists} lists, ${reopened} rounds reopened, ` +
    `${annulled} uses of Vote again, ${corrected} corrected numbers present, ${agreed} agreed lists, ${discarded} discarded rounds, ` +
    `${hands} rounds with hands, lost 0; ${signed} checkpoints, all of the log; ${Object.keys(controls).length} controls were caught`,
);
process.exit(0);
