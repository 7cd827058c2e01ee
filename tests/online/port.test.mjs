// The port that a tunnel leads to serves participants of online workshops, and nothing else.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { upload } from '../images/client.mjs';
import { hashOf, jpeg } from '../images/jpeg.mjs';
import { nameOf, routes } from '../privacy/routes.mjs';
import { agendaOf, vote } from '../releases/client.mjs';
import { connect, Connection, Facilitator } from '../support/client.mjs';
import { create } from '../support/http.mjs';
import { addWatchLink, watched } from '../workspaces/programme.mjs';
import { startLaptop } from './laptop.mjs';
import { useOwnNetwork } from './mock_service.mjs';

useOwnNetwork();

const url = 'https://vote.example.org';

async function onlineLaptop(t) {
  const laptop = await startLaptop(t, []),
    { port } = await laptop.online({ workshops: [laptop.workshop.code], url });
  return { ...laptop, listen: `127.0.0.1:${port}`, query: (await laptop.link()).search };
}

const isRefused = async (answer) => answer.status === 404 && (await answer.text()).includes('"not-found"');

async function firstMessage(workshop, search, hello) {
  const connection = await Connection.open(workshop, hello, { search }),
    message = await connection.next();
  connection.close();
  return message;
}

test('of the whole route table, only the routes of participants answer, whatever the key', async (t) => {
  const { ready, workshop, listen, query } = await onlineLaptop(t),
    offline = await create(ready, agendaOf([vote('poll')])),
    image = jpeg(1);
  await Promise.all([workshop, offline].map((one) => upload(one, image)));
  const pages = [
    '/',
    '/desk',
    '/desk/CODE',
    '/stage/CODE',
    '/records/CODE',
    '/workspace/00000000',
    '/check',
    '/plain',
    '/healthz',
    '/readyz',
    '/generate_204',
    '/online-check',
  ];
  const paths = new Set([...routes.map(({ path }) => path), ...pages]);
  async function answering(code, search) {
    const found = new Set();
    for (const path of paths)
      for (const method of ['GET', 'POST'])
        for (const key of ['', ready.admin_key, ...Object.values(workshop.keys)]) {
          const address = `http://${listen}${path.replace('CODE', code).replace('*', hashOf(image))}${search}`;
          const answer = await fetch(address, { method, headers: { authorization: `Bearer ${key}` } });
          if (!(await isRefused(answer)) && answer.status !== 405)
            found.add(nameOf({ method, path }).replace('/api/workshops/CODE/', ''));
        }
    return [...found].sort();
  }
  const open = ['GET /api/number'];
  assert.deepEqual(
    await answering(workshop.code, query),
    [
      ...open,
      ...['/CODE', '/plain/CODE', '/plan/CODE', 'checkpoint', 'consistency', 'images/*', 'proof', 'transfers'].map(
        (path) => `GET ${path}`,
      ),
      ...['/plain/CODE', 'cast', 'consistency', 'hello', 'proof', 'questions', 'transfers'].map(
        (path) => `POST ${path}`,
      ),
    ].sort(),
  );
  assert.deepEqual(await answering(workshop.code, '?long=guess'), [...open, 'GET images/*']);
  assert.deepEqual(await answering(offline.code, query), open);

  const remote = { listen, code: workshop.code };
  for (const [role, key] of Object.entries(workshop.keys))
    assert.equal((await firstMessage(remote, query, { role, key })).reason, 'wrong-key');
  for (const [code, search] of [
    [workshop.code, ''],
    [offline.code, query],
    ['000000', ''],
  ])
    assert.equal((await firstMessage({ listen, code }, search, { role: 'voter' })).reason, 'wrong-long-code');
  assert.equal((await firstMessage(remote, query, { role: 'voter' })).you.remote, true);
  assert.ok(
    (await (await fetch(`http://${listen}/${workshop.code}${query}`)).text()).includes(
      `/plain/${workshop.code}${query}`,
    ),
  );
});

test('a watch link works from outside only while its workshop is online', async (t) => {
  const { ready, workshop, listen, online } = await onlineLaptop(t),
    offline = await create(ready, agendaOf([vote('poll')])),
    [link, other] = await Promise.all([workshop, offline].map((one) => addWatchLink(ready, one))),
    page = ({ token }) => fetch(`http://${listen}/watch/${token}`);
  assert.deepEqual([link.online_url, other.online_url], [`${url}/watch/${link.token}`, undefined]);
  const [font] = /\/fonts\/[\w.-]+/.exec(await (await page(link)).text());
  assert.equal((await fetch(`http://${listen}${font}`)).status, 200);
  assert.equal((await page(other)).status, 404);
  assert.equal((await firstMessage(watched({ listen }, other), '', { role: 'stage' })).type, 'bye');

  const watcher = await connect(watched({ listen }, link), { role: 'stage' });
  assert.equal(watcher.welcome.join, undefined);
  await online({ workshops: [] });
  assert.equal((await watcher.next(({ type }) => type === 'bye')).reason, 'online-off');
});

test('guesses from outside use up nothing of the room, and turning it off ends the connections', async (t) => {
  const { workshop, listen, query, online } = await onlineLaptop(t);
  for (let guess = 0; guess < 100; guess++)
    assert.ok(await isRefused(await fetch(`http://${listen}/${100000 + guess}`)));
  assert.equal((await fetch(`http://${workshop.listen}/api/workshops/000000/results`)).status, 404, 'not slowed down');

  const { reached, test: probe } = await online();
  assert.equal(reached, false);
  assert.equal((await fetch(probe.url.replace(url, `http://${listen}`))).status, 200);
  assert.equal((await online()).reached, true);

  const voter = await connect({ listen, code: workshop.code }, {}, { search: query });
  assert.equal((await online({ workshops: [] })).state, 'off');
  assert.equal((await voter.next(({ type }) => type === 'bye')).reason, 'online-off');
  const again = (search) => firstMessage({ listen, code: workshop.code }, search, { role: 'voter' });
  assert.ok((await again(query)).retry_ms > 0, 'a phone with the right link keeps trying');
  assert.equal((await again('?long=guess')).reason, 'wrong-long-code');
  assert.ok(await isRefused(await fetch(`http://${listen}/${workshop.code}${query}`)));
  assert.equal((await Facilitator.open(workshop)).welcome.join.online, undefined);
});

test('pages get their style sheet, and every dead link gets the same page', async (t) => {
  const { workshop, listen, query } = await onlineLaptop(t),
    get = (path) => fetch(`http://${listen}${path}`, { headers: { accept: 'text/html', 'accept-language': 'en' } }),
    [, sheet] = /href="([^"]+\.css[^"]*)"/.exec(await (await get(`/plain/${workshop.code}${query}`)).text());
  assert.match((await get(sheet)).headers.get('content-type'), /^text\/css/);
  const pages = [];
  for (const code of [workshop.code, '000000']) {
    const answer = await get(`/${code}`);
    pages.push(`${answer.status} ${(await answer.text()).replaceAll(code, 'CODE')}`);
  }
  assert.match(pages[0], /^404 [^]*This link does not work/);
  assert.equal(pages[1], pages[0]);
});

test('wrong settings are refused with the cause, and a page cannot choose the program of a server', async (t) => {
  const { workshop, online } = await startLaptop(t, []),
    workshops = [workshop.code];
  assert.equal((await online({ workshops, command: 'true' })).error.reason, 'tunnel-program-fixed');
  assert.equal((await online({ workshops: ['000000'], url })).error.reason, 'unknown-workshop');
  assert.match((await online({ workshops })).error.text, /public address/);
  for (const wrong of ['http://vote.example.org', `${url}/path`])
    assert.match((await online({ workshops, url: wrong })).error.text, /https:\/\//);
  const { state, port } = await online();
  assert.deepEqual([state, port], ['off', '']);
});
