// A hybrid workshop through OpenSSH and Caddy, and a public server that one command sets up.

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { chmodSync, existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';

import { Facilitator } from '../support/client.mjs';
import { readJson } from '../support/http.mjs';
import { need, top } from '../support/packages.mjs';
import { program } from '../support/program.mjs';
import { timeLimit } from '../support/time_limit.mjs';
import { until } from '../support/until.mjs';
import { logOf } from '../transfer/workshops.mjs';
import { startLaptop } from './laptop.mjs';
import { DOMAIN, FOLDER, LAN_ADDRESS, programs, sh, SSH_ADDRESS, startPublicHost } from './public_host.mjs';

const WebSocket = need('ws');
const service = join(top, 'server/service');
const patiently = { timeoutMs: 90_000 };

let host;
before(async () => (host = await startPublicHost()));
after(() => host.stop());

/** As the participant page does, it reconnects and sends again what has no answer. */
function phoneAt(t, address, options) {
  const phone = { answers: new Map(), connections: 0 },
    pending = new Map();
  let socket, token, timer;
  (function connect() {
    socket = new WebSocket(address, 'sawt.1', { handshakeTimeout: timeLimit(5000), ...options });
    socket.on('open', () => socket.send(JSON.stringify({ type: 'hello', role: 'voter', group: 'makers', token })));
    socket.on('error', () => {}).on('close', () => (timer = setTimeout(connect, 500)));
    socket.on('message', (text) => {
      const message = JSON.parse(text);
      if (pending.delete(message.id)) phone.answers.set(message.item, message);
      if (message.type !== 'welcome') return;
      ({ token } = message.you);
      phone.connections += 1;
      pending.forEach((cast) => socket.send(cast));
    });
  })();
  t.after(() => (clearTimeout(timer), socket.removeAllListeners('close').terminate()));
  phone.cast = (item, choice) => {
    const id = `${item}-${token.slice(0, 12)}`;
    pending.set(id, JSON.stringify({ type: 'cast', id, item, round: 1, ballot: { choice } }));
    if (socket.readyState === WebSocket.OPEN) socket.send(pending.get(id));
  };
  return phone;
}

const haveAnswers = (phones, item) =>
  until(`each has an answer for ${item}`, () => phones.every(({ answers }) => answers.has(item)), patiently);

test('30 phones vote in the room and 30 through a tunnel that is cut and returns', async (t) => {
  host.startSshd();
  process.env.SSL_CERT_FILE = `${FOLDER}/root.pem`;
  const caddy = host.startCaddy(join(service, 'Caddyfile'), { SAWT_DOMAIN: DOMAIN, SAWT_UPSTREAM: '127.0.0.1:8081' });
  t.after(() => (caddy.kill('SIGKILL'), once(caddy, 'exit')));
  const words = ['--tunnel-ssh', `tunnel@${SSH_ADDRESS}`, '--online-url', `https://${DOMAIN}`],
    laptop = await startLaptop(t, words, { listen: '0.0.0.0:8080' }),
    { code, keys } = laptop.workshop;
  await laptop.online({ workshops: [code] });
  await laptop.reaches('the tunnel is up', ({ state }) => state === 'connected');
  const link = await laptop.link(),
    status = (url) => sh(`curl -s -o /dev/null -w '%{http_code}' --cacert ${FOLDER}/root.pem '${url}' || true`);
  await until('the page is served with a valid certificate', () => status(link) === '200', patiently);
  assert.equal(status(`${link.origin}/desk`), '404');

  const thirty = (...where) => Array.from({ length: 30 }, () => phoneAt(t, ...where)),
    room = thirty(`ws://${LAN_ADDRESS}:8080/ws/${code}`),
    remote = thirty(`wss://${DOMAIN}/ws/${code}${link.search}`, { ca: host.root, origin: link.origin }),
    desk = await Facilitator.open({ port: 8080, code, keys });
  t.after(desk.close);
  const newest = (type) => desk.connection.messages.findLast((message) => message.type === type);
  await until('everyone has joined', () => [...room, ...remote].every(({ connections }) => connections > 0), patiently);

  await desk.act('open', { item: 'first' });
  const [early, late] = [remote.slice(0, 10), remote.slice(10)];
  early.forEach((phone) => phone.cast('first', 'b'));
  await haveAnswers(early, 'first');
  sh('ip link set tunnel down');
  late.forEach((phone) => phone.cast('first', 'b'));
  room.forEach((phone) => phone.cast('first', 'a'));
  await haveAnswers(room, 'first');
  await until(
    'the console is told',
    () => newest('join')?.join.online.down && newest('room').cut_off?.makers === 20,
    patiently,
  );
  assert.deepEqual(
    late.filter(({ answers }) => answers.size > 0),
    [],
  );

  sh('ip link set tunnel up');
  await haveAnswers(late, 'first');
  await until('nobody is cut off', () => newest('room').connected === 60 && !newest('room').cut_off, patiently);
  early.forEach((phone) => (phone.answers.clear(), phone.cast('first', 'b'))); // as if their receipts were lost
  await haveAnswers(early, 'first');
  await desk.act('close', { item: 'first' });

  await desk.act('open', { item: 'second' });
  sh('ip link set tunnel down');
  [...room, ...remote].forEach((phone) => phone.cast('second', 'c'));
  await haveAnswers(room, 'second');
  await until('all of them are cut off', () => newest('room').cut_off?.makers === 30, patiently);
  await desk.act('close', { item: 'second' });
  sh('ip link set tunnel up');
  await haveAnswers(remote, 'second');
  assert.deepEqual([...new Set(remote.map(({ answers }) => answers.get('second').reason))], ['closed']);

  assert.deepEqual([...new Set(room.map(({ connections }) => connections))], [1]);
  const { items } = await readJson(laptop.workshop, 'results');
  assert.deepEqual(
    items.map(({ rounds }) => rounds[0].result.scores),
    [
      { a: 30, b: 30, c: 0 },
      { a: 0, b: 0, c: 30 },
    ],
  );
  assert.equal((await logOf(laptop.workshop)).split('"type":"sealed"').length - 1, 90);
  assert.equal(host.output().includes(link.searchParams.get('long')), false, 'the proxy logs no link');
});

test('sawt-public takes a domain, and ends with HTTPS and the link of the start page', async () => {
  const bin = `${FOLDER}/bin`,
    env = { PATH: `${bin}:${programs}/bin:${process.env.PATH}:/usr/sbin`, CURL_CA_BUNDLE: `${FOLDER}/root.pem` };
  mkdirSync(bin);
  symlinkSync(program, `${bin}/sawt`);
  // There is no systemd here, so this test starts the two services.
  writeFileSync(`${bin}/systemctl`, `#!/bin/sh\necho "$*" >${FOLDER}/$1\n`);
  chmodSync(`${bin}/systemctl`, 0o755);
  writeFileSync(
    '/etc/default/sawt',
    readFileSync(join(service, 'sawt.default'), 'utf8').replace('=/var/lib', `=${FOLDER}`),
  );
  async function setUp(domain) {
    const script = host.run([join(service, 'sawt-public'), domain], env);
    let text = '';
    for (const stream of [script.stdout, script.stderr]) stream.on('data', (piece) => (text += piece));
    return { status: (await once(script, 'close'))[0], text };
  }
  assert.match((await setUp(`https://${DOMAIN}`)).text, /is not a domain/);
  sh('mkdir -p /etc/caddy; echo other.example.test >/etc/caddy/Caddyfile');
  assert.match((await setUp(DOMAIN)).text, /has other sites/);
  sh('rm /etc/caddy/Caddyfile');

  const done = setUp(DOMAIN);
  await until('the services are started', () => existsSync(`${FOLDER}/restart`));
  host.run(['sh', '-ac', '. /etc/default/sawt; exec sawt serve --no-keys'], env);
  host.startCaddy('/etc/caddy/Caddyfile');
  const { status, text } = await done;
  assert.equal(status, 0, text);
  const [, key] = new RegExp(`https://${DOMAIN}/desk#key=(\\S+)`).exec(text);
  const listed = sh(
    `curl -sf --cacert ${FOLDER}/root.pem -H 'Authorization: Bearer ${key}' https://${DOMAIN}/api/workshops`,
  );
  assert.deepEqual(JSON.parse(listed).workshops, []);
  assert.equal(readFileSync(`${FOLDER}/enable`, 'utf8'), 'enable sawt caddy\n');
});
