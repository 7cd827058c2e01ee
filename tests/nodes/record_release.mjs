// Runs a small workshop on PostgreSQL with a released program, and saves its dump, log and check codes in earlier/.
// operator.test.mjs then restores every dump there. Run it once for each release:
//
//   SAWT_PROGRAM=path/to/released/sawt node tests/nodes/record_release.mjs

import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';

import { entriesOf } from '../kill/ledger.mjs';
import { recordFeatures } from '../releases/features.mjs';
import { recordTiedDay } from '../releases/features_0_4.mjs';
import { recordMeeting } from '../releases/features_0_5.mjs';
import { recordStrategy } from '../releases/features_0_6.mjs';
import { recordPlanning } from '../releases/features_0_7.mjs';
import { recordRounds } from '../releases/features_0_8.mjs';
import { addProgressEntries, recordAssembly } from '../releases/features_0_9.mjs';
import { recordAgreedDay } from '../releases/features_0_10.mjs';
import { sampleAgenda } from '../support/agenda.mjs';
import { runAsync, scratchFolder } from '../support/program.mjs';
import { until } from '../support/until.mjs';
import { Databases, tool } from './databases.mjs';
import { deskAt, Node, voterAt } from './nodes.mjs';
import { checkCodesAt, recordedKeysIn } from './recorded.mjs';

// Five voters, because a secret vote with fewer is not counted.
const choices = [...'aaabc'].map((choice) => ({ choice }));
const rankings = ['abc', 'bca', 'acb', 'cab', 'bac'].map((order) => ({ ranking: [...order] }));
const votes = [
  [{ id: 'one', method: 'plurality' }, choices],
  [{ id: 'ranked', method: 'irv' }, rankings],
  [{ id: 'several', method: 'approval' }, ['ab', 'b', 'bc', 'a', 'abc'].map((ids) => ({ approve: [...ids] }))],
  [{ id: 'secret', method: 'borda', secrecy: 'secret' }, rankings],
  [{ id: 'open', method: 'plurality' }, choices],
  [{ id: 'open-secret', method: 'plurality', secrecy: 'secret' }, choices],
];
const options = [
  { id: 'a', text: 'مختبر مشترك' },
  { id: 'b', text: 'Training' },
  { id: 'c', text: 'Exportación' },
];

const { path } = scratchFolder();
const items = votes.map(([vote]) => ({ kind: 'vote', title: vote.id, options, ...vote }));
writeFileSync(join(path, 'agenda.json'), JSON.stringify({ ...sampleAgenda, title: 'ورشة', sample: false, items }));
const databases = await Databases.start({ servers: 1 });
const words = [join(path, 'agenda.json'), '--log', databases.address(), '--one-copy'];
const node = await new Node(words, recordedKeysIn(join(path, 'data'))).start();

const untilExit = { after() {} };
const desk = await deskAt(untilExit, node);
const voters = await Promise.all(choices.map(() => voterAt(untilExit, node)));
for (const [{ id }, ballots] of votes) {
  await desk.act('open', id);
  for (const [i, voter] of voters.entries()) assert.equal((await voter.cast(id, ballots[i])).type, 'receipt', id);
  if (!id.startsWith('open')) await desk.act('close', id);
}
await until('the closed votes have check codes', async () => Object.keys(await checkCodesAt(node)).length === 4);
const entries = entriesOf((await node.read('log.jsonl')).text);
const expected = { logKey: node.workshop.log_key, keys: node.workshop.keys, checkCodes: await checkCodesAt(node) };
expected.features = await recordFeatures(node.ready);
expected.tiedDay = await recordTiedDay(node.ready);
expected.meeting = await recordMeeting(node.ready);
expected.strategy = await recordStrategy(node.ready);
expected.planning = await recordPlanning(node.ready, addProgressEntries);
expected.changedRounds = await recordRounds(node.ready);
expected.assembly = await recordAssembly(node.ready);
expected.agreedDay = await recordAgreedDay(node.ready);
await node.end('SIGTERM');
const dump = await tool('pg_dump', '--no-owner', databases.address());
await databases.stop();

const version = (await runAsync(['--version'])).stdout.split(/\s/)[1];
const save = (ending, content) => writeFileSync(new URL(`earlier/${version}${ending}`, import.meta.url), content);
save('.sql.gz', gzipSync(`${dump.replace(/^\\(un)?restrict .*$/gm, '')}\n`)); // older versions of psql lack these commands
save('.sql.jsonl.gz', gzipSync(entries));
save('.sql.json.gz', gzipSync(`${JSON.stringify(expected, null, 2)}\n`));
process.exit(0);
