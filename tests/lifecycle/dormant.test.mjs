// Finished workshops other than the newest ten are replayed on first use, and behave as if they had always been open.

import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { connect } from '../releases/client.mjs';
import { agendaOf, poll } from '../support/agenda.mjs';
import { scratchFolder } from '../support/program.mjs';
import { ServerProcess } from '../support/server.mjs';
import { create, outcome, request } from './api.mjs';

const { path } = scratchFolder(),
  data = join(path, 'data'),
  index_file = join(data, 'workshop-index'),
  file = join(path, 'agenda.json'),
  agenda = agendaOf([poll('one')], { title: 'From a file', sample: true });

let life, running;
async function restart(signal, ...words) {
  await life?.end(signal);
  life = new ServerProcess([...words, '--data', data]);
  const ready = await life.ready;
  assert.ok(ready, life.stderr);
  running = { ready, port: ready.listen.split(':')[1] };
}
const socket = ({ code }, hello) => connect(`ws://${running.ready.listen}/ws/${code}`, hello);
const deskOf = (workshop) => socket(workshop, { role: 'facilitator', key: workshop.keys.facilitator });
const listed = async () => (await request(running, '', running.ready.admin_key)).body.workshops;
const titleOf = async ({ code }) => (await listed()).find((one) => one.code === code).title;
const indexed = () =>
  readFileSync(index_file, 'utf8')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));

async function hold(workshop, { closes = true } = {}) {
  const [desk, voter] = [await deskOf(workshop), await socket(workshop, { role: 'voter' })];
  await desk.act('open', 'one');
  await voter.cast('one', { choice: 'b' });
  if (closes) await desk.act('close', 'one');
  return workshop;
}

test('old workshops', async (t) => {
  t.after(() => life.end());
  writeFileSync(file, JSON.stringify(agenda));
  await restart(undefined, file);
  const from_file = await hold(running.ready.workshops[0]),
    another = (title) => create(running, agendaOf([poll('one')], { title, sample: true })),
    renamed = await hold(await another('Old title')),
    doomed = await hold(await another('To be deleted')),
    unfinished = await hold(await another('Unfinished'), { closes: false });
  for (let count = 0; count < 10; count++) await another('Newer');
  const before = await listed();

  await t.test('are listed as before, with or without a usable index', async () => {
    await restart('SIGKILL');
    assert.deepEqual(await listed(), before);
    assert.deepEqual(
      indexed().map(({ code }) => code),
      [from_file, renamed, doomed].map(({ code }) => code).sort(),
    );
    assert.ok(!indexed().some(({ code }) => code === unfinished.code));
    writeFileSync(index_file, '{"code": 7');
    await restart('SIGKILL');
    assert.deepEqual(await listed(), before);
  });

  await t.test('are not replayed until they are used', async () => {
    writeFileSync(index_file, readFileSync(index_file, 'utf8').replace('Old title', 'From the index'));
    await restart('SIGKILL');
    assert.equal(await titleOf(renamed), 'From the index');
    const [desk, results] = await Promise.all([
      deskOf(renamed),
      request(running, `/${renamed.code}/results`, renamed.keys.organiser),
    ]);
    assert.match(desk.welcome.join.url, new RegExp(`:${running.port}/${renamed.code}$`));
    assert.deepEqual(results.body.items[0].rounds[0].result.winners, ['b']);
    assert.equal(await titleOf(renamed), 'Old title');
    await desk.act('agenda', undefined, { what: { title: 'New title' } });
  });

  await t.test('keep a change that the index missed', async () => {
    await restart('SIGKILL');
    assert.equal(await titleOf(renamed), 'New title');
  });

  await t.test('are recognised by their agenda file, under any name', async () => {
    writeFileSync(join(path, 'copy.json'), JSON.stringify(agenda, null, 2));
    await restart('SIGTERM', file, join(path, 'copy.json'));
    assert.equal(running.ready.workshops.length, before.length);
    writeFileSync(file, JSON.stringify({ ...agenda, title: 'Edited' }));
    await assert.rejects(restart('SIGTERM', file), /Differences: title/);
  });

  await t.test('leave no title in the index when they are deleted', async () => {
    await restart();
    const answer = await request(running, `/${doomed.code}/delete`, running.ready.admin_key, { again: doomed.code });
    assert.deepEqual(outcome(answer), [200, undefined]);
    assert.doesNotMatch(readFileSync(index_file, 'utf8'), /To be deleted/);
    assert.deepEqual(await life.end('SIGTERM'), { code: 0, signal: null });
  });
});
