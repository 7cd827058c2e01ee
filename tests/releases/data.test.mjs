// The data folder and workshop files that a release wrote open whole, and their open votes can be finished.
// See record_data.mjs.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { LOG_FORMAT_MAX } from '../../web/recount/log_format.js';
import { verify } from '../../web/recount/verify.js';
import { admin, call } from '../support/http.mjs';
import { test } from '../support/long_cases.mjs';
import { program, scratchFolder } from '../support/program.mjs';
import { emptyServer, open, workshopAt } from '../transfer/workshops.mjs';
import { addLink, api, using } from '../workspaces/programme.mjs';
import { closedRounds, serve } from './client.mjs';
import { assertFeatures, read } from './features.mjs';
import { assertTiedDay } from './features_0_4.mjs';
import { assertMeeting, meetingContent } from './features_0_5.mjs';
import { assertStrategy } from './features_0_6.mjs';
import { assertPlanning, PLANNING_WORKSHOPS } from './features_0_7.mjs';
import { assertRounds } from './features_0_8.mjs';
import { assertAssembly } from './features_0_9.mjs';
import { assertAgreedDay } from './features_0_10.mjs';
import { isIntermediate, releases } from './recorded.mjs';

function unpacked(archive) {
  const { path } = scratchFolder();
  execFileSync('tar', ['-xzf', archive, '--no-same-owner', '-C', path]);
  return path;
}

for (const { version, archive, expected } of releases)
  test(`the data folder of ${version}`, { long: isIntermediate(version) }, async (t) => {
    const server = await serve(null, join(unpacked(archive), 'data'), expected.workshop.code);
    t.after(() => server.end());
    assert.equal(server.ready.admin_key, expected.admin_key);
    assert.deepEqual(server.workshop, expected.workshop);
    const others =
      (expected.features ? 2 : 0) +
      (expected.tied_day ? 1 : 0) +
      (expected.meeting ? 2 : 0) +
      (expected.strategy ? 2 : 0) +
      (expected.planning ? PLANNING_WORKSHOPS.length : 0) +
      (expected.changed_rounds ? 1 : 0) +
      (expected.corrected_assembly ? 1 : 0) +
      (expected.agreed_day ? 1 : 0);
    assert.equal(server.ready.workshops.length, 1 + others);
    if (expected.features) await assertFeatures(server.ready, expected.features);
    if (expected.tied_day) await assertTiedDay(server.ready, expected.tied_day);
    if (expected.meeting) await assertMeeting(server.ready, expected.meeting);
    if (expected.strategy) await assertStrategy(server.ready, expected.strategy);
    if (expected.planning) await assertPlanning(server.ready, expected.planning);
    if (expected.changed_rounds) await assertRounds(server.ready, expected.changed_rounds);
    if (expected.corrected_assembly) await assertAssembly(server.ready, expected.corrected_assembly);
    if (expected.agreed_day) await assertAgreedDay(server.ready, expected.agreed_day);
    if (expected.online_url)
      assert.equal((await (await admin(server.ready, 'online')).json()).unconfirmed_url, expected.online_url);
    assert.equal(await server.get('checkpoint'), expected.checkpoint);
    assert.deepEqual(closedRounds(await server.get('results')), expected.rounds);

    const desk = await server.facilitator(),
      voter = await server.voter({ token: expected.last_voter.token });
    assert.equal(voter.welcome.mine.open.code, expected.last_voter.receipt);
    for (const item of ['open', 'open-secret']) {
      assert.equal((await voter.cast(item, { choice: 'b' })).type, 'receipt');
      await desk.act('close', item);
    }
    const finished = closedRounds(await server.get('results')).filter(({ id }) => id.startsWith('open'));
    assert.deepEqual(
      finished.map(({ scores }) => scores),
      [
        { a: 6, b: 3, c: 1 },
        { a: 6, b: 3, c: 1 },
      ],
    );
    const entries = (await server.get('log.jsonl'))
        .trim()
        .split('\n')
        .map((line) => JSON.parse(line)),
      size = Number(expected.checkpoint.split('\n')[1]),
      isNewest = ({ type, version, format }) => (type === 'format' ? version : format) === LOG_FORMAT_MAX,
      declarations = entries.filter(isNewest).map(({ entry }) => entry);
    assert.ok(declarations.length === 1 && declarations[0] <= size + 1, 'the newest log version is declared first');
    const anchors = ['--key', expected.workshop.log_key, '--checkpoint', expected.checkpoint];
    execFileSync(program, ['verify', '-', ...anchors], { input: await server.get('log.jsonl') });

    for (const workshop of server.ready.workshops) {
      const download = async (route) => (await call({ ...server.ready, ...workshop }, route)).blob(),
        { status, verdicts } = await verify({ results: await download('results'), log: await download('log.jsonl') });
      assert.deepEqual([status, verdicts.flatMap(({ differences }) => differences)], ['right', []], workshop.code);
    }
  });

for (const { version, archive, expected } of releases.filter((one) => !one.expected.meeting))
  test(
    `the workshops of ${version} are in the default workspace, before and after the first access link`,
    { long: isIntermediate(version) },
    async (t) => {
      const data = join(unpacked(archive), 'data'),
        { ready, server } = await emptyServer(t, data),
        before = await api(ready, 'workshops');
      assert.deepEqual(before.workspaces, [{ id: 'default', name: '' }]);
      assert.ok(before.workshops.length > 0 && before.workshops.every(({ workspace }) => workspace === 'default'));
      const manager = await addLink(ready, 'manager', 'default');
      await server.end();

      const again = (await emptyServer(t, data)).ready;
      assert.deepEqual((await api(using(again, manager), 'workshops')).workshops, before.workshops);
      const checkpoint = await call({ ...again, ...expected.workshop }, 'checkpoint');
      assert.equal(await checkpoint.text(), expected.checkpoint);
    },
  );

for (const { version, archive, expected } of releases.filter((one) => one.expected.tied_day))
  test(`the workshop files of ${version}`, { long: isIntermediate(version) }, async (t) => {
    const path = unpacked(archive),
      [first, second] = await Promise.all([emptyServer(t), emptyServer(t)]),
      opened = ({ ready }, name, options) => open(ready, readFileSync(join(path, `${name}.sawt`)), options);
    for (const name of ['whole', 'cards', 'survey']) assert.equal((await opened(first, name)).outcome, 'added');
    await assertTiedDay(first.ready, expected.tied_day);
    await assertFeatures(first.ready, expected.features, { imported: true });
    if (expected.meeting) {
      assert.equal((await opened(first, 'meeting')).outcome, 'added');
      assert.deepEqual(await meetingContent(first.ready, expected.meeting), expected.meeting.content);
    }
    if (expected.strategy) {
      for (const name of ['strategy', 'assembly']) assert.equal((await opened(first, name)).outcome, 'added');
      await assertStrategy(first.ready, expected.strategy);
    }
    if (expected.planning) {
      for (const name of PLANNING_WORKSHOPS) assert.equal((await opened(first, name)).outcome, 'added');
      await assertPlanning(first.ready, expected.planning, { imported: true });
    }
    if (expected.changed_rounds) {
      assert.equal((await opened(first, 'rounds')).outcome, 'added');
      await assertRounds(first.ready, expected.changed_rounds);
    }
    if (expected.corrected_assembly) {
      assert.equal((await opened(first, 'corrected')).outcome, 'added');
      await assertAssembly(first.ready, expected.corrected_assembly);
    }
    if (expected.agreed_day) {
      assert.equal((await opened(first, 'agreed')).outcome, 'added');
      await assertAgreedDay(first.ready, expected.agreed_day);
    }

    assert.equal((await opened(second, 'encrypted', { passphrase: expected.passphrase })).outcome, 'added');
    await assertTiedDay(second.ready, expected.tied_day);

    const { code } = await opened(second, 'template'),
      { items, branding } = await read(await workshopAt(second.ready, code), 'agenda.json');
    assert.deepEqual([items.length, items[1].chart, branding.logos[0].backdrop], [3, 'donut', 'dark']);
  });
