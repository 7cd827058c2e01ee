// "Online" means that the public address leads back to this server.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, test } from 'node:test';

import { Connection, Facilitator } from '../support/client.mjs';
import { call } from '../support/http.mjs';
import { until } from '../support/until.mjs';
import { standIn, startLaptop } from './laptop.mjs';
import { startService, useOwnNetwork } from './mock_service.mjs';

useOwnNetwork();

const entranceOf = async ({ workshop }) => (await Facilitator.open(workshop)).welcome.join.online;
const reachesState = (laptop, wanted) => laptop.reaches(`it is ${wanted}`, ({ state }) => state === wanted);

async function goOnline(t, service, { program, ...settings }) {
  const laptop = await startLaptop(t, program ? ['--tunnel-command', program.command] : []);
  service.to = (await laptop.online({ workshops: [laptop.workshop.code], ...settings })).port;
  return laptop;
}

// They mostly wait.
describe('online access', { concurrency: true }, () => {
  test("takes no address from a greeting, from a visitor's URL or after the start, and asks before changing it", async (t) => {
    const [service, greeting, second] = await Promise.all(
        ['vote', 'admin', 'second'].map((name) => startService(t, { host: `${name}.example.test` })),
      ),
      program = standIn(`|  ${service.url}  |`, `Manage your domains at ${greeting.url}/`),
      laptop = await goOnline(t, service, { program });
    second.to = service.to;
    assert.equal((await reachesState(laptop, 'connected')).address, service.url);
    program.prints(`dest=${service.url}/x?ref=${second.url}`);
    program.prints(second.url);
    await laptop.reaches('it has read them', ({ output }) => output.includes(second.url));
    const checks = service.requests.length;
    await until('it has checked again', () => service.requests.length > checks);
    assert.deepEqual([(await laptop.link()).origin, second.requests], [service.url, []]);

    service.to = 0;
    program.startsWith(second.url);
    process.kill(program.runs()[0].pid, 'SIGKILL');
    const changed = await laptop.reaches('the address has changed', ({ cause }) => cause === 'address-changed');
    assert.deepEqual([changed.state, changed.new_address], ['down', second.url]);
    assert.equal((await laptop.link()).origin, service.url);
    assert.equal((await laptop.online({ accept_address: greeting.url })).error.reason, 'bad-online-settings');
    assert.equal((await laptop.online({ accept_address: second.url })).state, 'connected');
    await until('the console has it', async () => (await laptop.link()).origin === second.url);

    for (const request of [service, greeting, second].flatMap(({ requests }) => requests))
      assert.match(
        request,
        /^GET \/online-check\?question=[\da-f]{32} HTTP\/1\.1\r\nHost: \S+\r\nUser-Agent: Sawt\r\nConnection: close\r\n\r\n$/,
      );
  });

  test('also asks about a new address after it was turned off and on', async (t) => {
    const [first, second] = await Promise.all(
        ['vote', 'second'].map((name) => startService(t, { host: `${name}.example.test` })),
      ),
      program = standIn(first.url),
      laptop = await goOnline(t, first, { program });
    await reachesState(laptop, 'connected');
    await laptop.online({ workshops: [] });
    [first.to, second.to] = [0, first.to];
    program.startsWith(second.url);
    await laptop.online({ workshops: [laptop.workshop.code] });
    const { state, new_address } = await laptop.reaches(
      'the address has changed',
      ({ cause }) => cause === 'address-changed',
    );
    assert.deepEqual([state, new_address], ['down', second.url]);
    const stored = () => JSON.parse(readFileSync(join(laptop.folder, 'data/online-address.json'), 'utf8')).url;
    assert.equal(stored(), first.url);
    await laptop.online({ accept_address: second.url });
    assert.equal(stored(), second.url);
  });

  test('follows no redirect, even to this server', async (t) => {
    const [service, target] = await Promise.all([startService(t), startService(t)]);
    service.answer = `302 Found\r\nLocation: ${target.url}/online-check`;
    const laptop = await goOnline(t, target, { url: service.url });
    assert.equal((await reachesState(laptop, 'down')).cause, 'wrong-answer');
    assert.deepEqual([(await entranceOf(laptop)).down, target.requests], [true, []]);
  });

  for (const cause of ['no-answer', 'certificate'])
    test(`is not confirmed with ${cause}, until a phone has tested it`, async (t) => {
      const service = await startService(t, { is_trusted: false }),
        address = cause === 'certificate' ? service.url : 'https://unknown.example.test',
        laptop = await goOnline(t, service, { program: standIn(address, '\x1b[31mERR\x1b[0m failed to dial') }),
        status = await reachesState(laptop, 'unconfirmed');
      assert.deepEqual([status.cause, status.output], [cause, [address, 'ERR failed to dial']]);
      assert.equal(await entranceOf(laptop), undefined);
      assert.ok((await fetch(status.test.url.replace(address, `http://127.0.0.1:${status.port}`))).ok);
      assert.equal((await laptop.online()).state, 'connected');
      await until('the console has it', async () => (await entranceOf(laptop))?.url.startsWith(address));
    });

  test('reports a silent cut and who is cut off, keeps that for the next vote, and recovers', async (t) => {
    const service = await startService(t),
      laptop = await goOnline(t, service, { url: service.url });
    await reachesState(laptop, 'connected');
    const desk = await Facilitator.open(laptop.workshop),
      newest = (type) => desk.connection.messages.findLast((message) => message.type === type),
      { search } = await laptop.link(),
      voter = await Connection.open(
        { port: service.to, code: laptop.workshop.code },
        { role: 'voter', group: 'makers' },
        { search },
      );
    await desk.act('open', { item: 'first' });
    await until('the voter has joined', () => newest('room')?.voters === 1);
    service.is_silent = true;
    voter.socket.pause();
    assert.equal((await reachesState(laptop, 'down')).cause, 'no-answer');
    await until('the console is told', () => newest('join')?.join.online.down && newest('room').cut_off?.makers === 1);
    await desk.act('close', { item: 'first' });
    assert.match(
      await (await call(laptop.workshop, 'report.html?lang=en')).text(),
      /had not voted when voting closed: 1\./,
    );
    await desk.act('open', { item: 'second' });
    const room = await until('the next vote is counted', () => newest('room').item === 'second' && newest('room'));
    assert.deepEqual(room.cut_off, { makers: 1 });
    service.is_silent = false;
    await reachesState(laptop, 'connected');
    voter.socket.terminate();
  });
});
