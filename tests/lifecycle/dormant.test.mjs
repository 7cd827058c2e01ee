// Finished workshops other than the newest ten are replayed on first use, and behave as if they had always been open.

import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { agendaOf, poll } from '../support/agenda.mjs';
import { connect, Facilitator } from '../support/client.mjs';
import { admin, create, outcome, readJson } from '../support/http.mjs';
import { scratchFolder } from '../support/program.mjs';
import { ServerProcess } from '../support/server.mjs';

const { path } = scratchFolder(),
  data = join(path, 'data'),
  index_file = join(data, 'workshop-index'),
  file = join(path, 'agenda.json'),
  agenda = agendaOf([poll('one')], { title: 'From a file', sample: true });

let life, ready;
async function restart(signal, ...words) {
  await life?.end(signal);
  life = new ServerProcess([...words, '--data', data]);
  ready = await life.ready;
  assert.ok(ready, life.stderr);
}
const at = (workshop) => ({ ...workshop, listen: ready.listen });
const listed = async () => (await (await admin(ready, 'workshops')).json()).workshops;
const titleOf = async ({ code }) => (await listed()).find((one) => one.code === code).title;
const indexed = () =>
  readFileSync(index_file, 'utf8')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));

async function hold(workshop, { closes = true } = {}) {
  const [desk, voter] = [await Facilitator.open(at(workshop)), await connect(at(workshop))];
  await desk.act('open', { item: 'one' });
  await voter.cast('one', { choice: 'b' });
  if (closes) await desk.act('close', { item: 'one' });
  return workshop;
}

test('old workshops', async (t) => {
  t.after(() => life.end());
  writeFileSync(file, JSON.stringify(agenda));
  await restart(undefined, file);
  const from_file = await hold(ready.workshops[0]),
    another = (title) => create(ready, agendaOf([poll('one')], { title, sample: true })),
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
      Facilitator.open(at(renamed)),
      readJson(at(renamed), 'results', { key: renamed.keys.organiser }),
    ]);
    assert.match(desk.welcome.join.url, new RegExp(`:${ready.listen.split(':')[1]}/${renamed.code}$`));
    assert.deepEqual(results.items[0].rounds[0].result.winners, ['b']);
    assert.equal(await titleOf(renamed), 'Old title');
    await desk.act('agenda', { what: { title: 'New title' } });
  });

  await t.test('keep a change that the index missed', async () => {
    await restart('SIGKILL');
    assert.equal(await titleOf(renamed), 'New title');
  });

  await t.test('are recognised by their agenda file, under any name', async () => {
    writeFileSync(join(path, 'copy.json'), JSON.stringify(agenda, null, 2));
    await restart('SIGTERM', file, join(path, 'copy.json'));
    assert.equal(ready.workshops.length, before.length);
    writeFileSync(file, JSON.stringify({ ...agenda, title: 'Edited' }));
    await assert.rejects(restart('SIGTERM', file), /Differences: title/);
  });

  await t.test('leave no title in the index when they are deleted', async () => {
    await restart();
    const answer = admin(ready, `workshops/${doomed.code}/delete`, { again: doomed.code });
    assert.deepEqual(await outcome(answer), [200, undefined]);
    assert.doesNotMatch(readFileSync(index_file, 'utf8'), /To be deleted/);
    assert.deepEqual(await life.end('SIGTERM'), { code: 0, signal: null });
  });
});
