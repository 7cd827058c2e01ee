// Records a release's data folder and workshop files for data.test.mjs: SAWT_PROGRAM=THAT-RELEASE node record_data.mjs VERSION

import { execFileSync } from 'node:child_process';
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';

import { admin } from '../support/http.mjs';
import { scratchFolder } from '../support/program.mjs';
import { save } from '../transfer/workshops.mjs';
import { agendaOf, closedRounds, serve, vote } from './client.mjs';
import { recordFeatures } from './features.mjs';
import { recordTiedDay } from './features_0_4.mjs';
import { recordMeeting } from './features_0_5.mjs';
import { recordStrategy } from './features_0_6.mjs';
import { PLANNING_WORKSHOPS, recordPlanning } from './features_0_7.mjs';
import { recordRounds } from './features_0_8.mjs';
import { addProgressEntries, recordAssembly } from './features_0_9.mjs';
import { recordAgreedDay } from './features_0_10.mjs';

const beside = (ending) => fileURLToPath(new URL(`data/${process.argv[2]}${ending}`, import.meta.url));
const pick = (index) => 'aabac'[index % 5];
const votes = [
  [vote('named', 'plurality', { secrecy: 'named' }), (index) => ({ choice: pick(index) })],
  [vote('secret', 'plurality', { secrecy: 'secret' }), (index) => ({ choice: pick(index + 1) })],
  [
    vote('weighted', 'dots', { params: { dots: 3, group_weights: { sellers: '3/2' } } }),
    (index) => ({ points: { [pick(index)]: 3 } }),
  ],
  [vote('ranked', 'stv', { params: { seats: 2 } }), (index) => ({ ranking: index % 3 ? ['b', 'a'] : ['c', 'a', 'b'] })],
  [vote('words', 'words'), (index) => ({ words: [index % 4 ? 'تدريب' : 'مختبر'] })],
  [vote('open'), (index) => ({ choice: pick(index) })],
  [vote('open-secret', 'plurality', { secrecy: 'secret' }), (index) => ({ choice: pick(index) })],
];

const { path } = scratchFolder(),
  groups = ['makers', 'sellers'].map((id) => ({ id, name: id })),
  server = await serve(
    agendaOf(
      votes.map(([item]) => item),
      { groups },
    ),
    join(path, 'data'),
  ),
  desk = await server.facilitator(),
  voters = [],
  receipts = {};
for (let index = 0; index < 10; index++)
  voters.push(await server.voter({ group: groups[index % 2].id, name: `Sample voter ${index}` }));
for (const [{ id }, ballotOf] of votes) {
  await desk.act('open', id);
  for (const [index, voter] of voters.entries()) receipts[id] = (await voter.cast(id, ballotOf(index))).code;
  if (!id.startsWith('open')) await desk.act('close', id);
}
await desk.act('void', 'words', { text: 'A sample reason' });

const expected = {
  admin_key: server.ready.admin_key,
  workshop: server.ready.workshops[0],
  checkpoint: await server.get('checkpoint'),
  rounds: closedRounds(await server.get('results')),
  last_voter: { token: voters[9].welcome.you.token, receipt: receipts.open },
  features: await recordFeatures(server.ready),
  tied_day: await recordTiedDay(server.ready),
  meeting: await recordMeeting(server.ready),
  strategy: await recordStrategy(server.ready),
  planning: await recordPlanning(server.ready, addProgressEntries),
  changed_rounds: await recordRounds(server.ready),
  corrected_assembly: await recordAssembly(server.ready),
  agreed_day: await recordAgreedDay(server.ready),
  passphrase: 'عبارة تجريبية',
  online_url: 'https://vote.example.org',
};
await admin(server.ready, 'online', { url: expected.online_url });
const files = { whole: {}, encrypted: { passphrase: expected.passphrase }, template: { template: true } };
for (const [name, options] of Object.entries(files))
  writeFileSync(join(path, `${name}.sawt`), await save(server.ready, expected.tied_day.code, options));
writeFileSync(join(path, 'cards.sawt'), await save(server.ready, expected.features.day.code));
writeFileSync(join(path, 'survey.sawt'), await save(server.ready, expected.features.survey.code));
writeFileSync(join(path, 'meeting.sawt'), await save(server.ready, expected.meeting.code));
writeFileSync(join(path, 'strategy.sawt'), await save(server.ready, expected.strategy.day.code));
writeFileSync(join(path, 'assembly.sawt'), await save(server.ready, expected.strategy.assembly.code));
for (const name of PLANNING_WORKSHOPS)
  writeFileSync(join(path, `${name}.sawt`), await save(server.ready, expected.planning[name].code));
writeFileSync(join(path, 'rounds.sawt'), await save(server.ready, expected.changed_rounds.code));
writeFileSync(join(path, 'corrected.sawt'), await save(server.ready, expected.corrected_assembly.code));
writeFileSync(join(path, 'agreed.sawt'), await save(server.ready, expected.agreed_day.code));
await server.end('SIGTERM');
writeFileSync(beside('.json.gz'), gzipSync(`${JSON.stringify(expected, null, 2)}\n`));
const members = ['data', ...readdirSync(path).filter((name) => name.endsWith('.sawt'))];
execFileSync('tar', ['-czf', beside('.tar.gz'), '--owner=0', '--group=0', '--numeric-owner', '-C', path, ...members]);
