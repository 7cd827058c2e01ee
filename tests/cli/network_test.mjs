// A laptop that comes from one network to another while the workshop runs: its wall must send phones where they can come. The adapters are made in a network
// of its own, which takes root and the commands `unshare` and `ip`; without them the test is skipped (77).
//
//   SAWT_PROGRAM=… node tests/cli/network_test.mjs

import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';

import { Connection } from '../support/client.mjs';
import { get } from '../support/http.mjs';
import { program, scratchFolder } from '../support/program.mjs';
import { PHONE, visitFrom } from './desktop_app.mjs';

const inside = 'in a network of its own';

if (process.argv[2] === inside) {
  await comeAndGo();
} else if (spawnSync('unshare', ['-n', 'ip', 'link', 'set', 'lo', 'up']).status !== 0) {
  console.log('skipped: needs root, unshare and ip');
  process.exitCode = 77;
} else {
  const words = ['-n', process.execPath, fileURLToPath(import.meta.url), inside];
  process.exitCode = spawnSync('unshare', words, { stdio: 'inherit' }).status ?? 1;
}

function ip(words) {
  const { status, stderr } = spawnSync('ip', words.split(' '), { encoding: 'utf8' });
  assert.equal(status, 0, `ip ${words}: ${stderr}`);
}

/** One end of a cable under the adapter's name; the other end lies about. */
function plug(name, address) {
  ip(`link add ${name} type veth peer name end_${name}`);
  ip(`link set end_${name} up`);
  ip(`link set ${name} up`);
  ip(`addr add ${address} dev ${name}`);
}

/** As containers and virtual machines get it, before the first of them runs. */
function bridge(name, address) {
  ip(`link add ${name} type bridge`);
  ip(`link set ${name} up`);
  ip(`addr add ${address} dev ${name}`);
}

function tunnel(name, address) {
  ip(`tuntap add dev ${name} mode tun`);
  ip(`link set ${name} up`);
  ip(`addr add ${address} dev ${name}`);
}

async function comeAndGo() {
  ip('link set lo up');
  const folder = scratchFolder();
  const agenda = fileURLToPath(new URL('../../server/agendas/hebron-sample.json', import.meta.url));
  const server = spawn(program, ['serve', agenda, '--data', join(folder.path, 'data'), '--listen', '0.0.0.0:8080'], {
    stdio: ['ignore', 'pipe', 'inherit'],
    env: { ...process.env, SAWT_PRINT_KEYS: 'true', PATH: folder.path }, // no systemd-inhibit, so this machine's sleep is left alone
  });
  process.once('exit', () => server.kill('SIGKILL'));
  const printed = [];
  for await (const line of createInterface(server.stdout)) {
    printed.push(line);
    if (line.startsWith('ready ')) break;
  }
  const ready = JSON.parse(printed.at(-1).slice(6));
  assert.equal(ready.url, 'http://127.0.0.1:8080');
  assert.match(printed.join('\n'), /phones cannot reach this computer/);

  const [{ code, keys }] = ready.workshops;
  const wall = await Connection.open({ port: 8080, code }, { role: 'stage', key: keys.stage });
  const desk = await Connection.open({ port: 8080, code }, { role: 'facilitator', key: keys.facilitator });
  assert.equal((await nextAddress(wall)).join.alone, true);
  await nextAddress(desk);

  const reached = async () =>
    JSON.parse((await get({ listen: '127.0.0.1:8080' }, '/api/connection', ready.admin_key)).text).addresses.map(
      (address) => address.reached,
    );
  assert.deepEqual(await reached(), []);

  plug('eth0', '10.1.2.3/24');
  await hears(wall, '10.1.2.3');
  await hears(desk, '10.1.2.3');
  await visitFrom('10.1.2.3', 'http://10.1.2.3:8080/test');
  assert.deepEqual(await reached(), [false], 'the laptop itself is not a phone');
  await visitFrom(PHONE, 'http://10.1.2.3:8080/test');
  assert.deepEqual(await reached(), [true]);
  // What a laptop has besides, each with its own address, which no phone in the hall can reach.
  const others = [
    ['docker0', 'hidden', bridge],
    ['virbr0', 'hidden', bridge],
    ['vboxnet0', 'hidden', plug],
    ['vmnet8', 'hidden', plug],
    ['tun0', 'hidden', tunnel],
    ['tailscale0', 'hidden', tunnel],
    ['wg0', 'hidden', plug],
    ['usb0', 'modem', plug],
  ];
  for (const [index, [name, by, appears]] of others.entries()) {
    const address = `172.20.${index}.1`;
    appears(name, `${address}/24`);
    let told;
    do told = await hears(desk, '10.1.2.3');
    while (!told.pages.hosts.some(({ host }) => host === `${address}:8080`));
    assert.equal(told.pages.hosts.find(({ adapter }) => adapter === name).by, by);
  }
  for (const [name] of others) ip(`link del ${name}`);
  tunnel('tun1', '10.8.0.2/24');
  plug('wlp3s0', '10.42.0.1/24'); // the laptop's own hotspot
  await hears(wall, '10.42.0.1');
  const { pages } = await hears(desk, '10.42.0.1');
  assert.deepEqual(await reached(), [false, false], 'a change of network resets the connection check');
  assert.match(pages.phone, /^http:\/\/10\.42\.0\.1:8080\/\d{6}$/);
  assert.deepEqual(
    pages.hosts.map(({ host, by }) => [host, by]),
    [
      ['10.42.0.1:8080', 'own-wifi'],
      ['10.1.2.3:8080', 'cable'],
      ['127.0.0.1:8080', 'nowhere'],
      ['10.8.0.2:8080', 'hidden'],
    ],
  );
  desk.send({ type: 'address', host: '10.1.2.3:8080' });
  await hears(wall, '10.1.2.3');
  await hears(desk, '10.1.2.3');
  ip('link del eth0');
  await hears(wall, '10.42.0.1');

  server.kill('SIGTERM');
  const [status] = await new Promise((done) => server.once('exit', (...how) => done(how)));
  assert.equal(status, 0);
  folder.remove();
  process.exit(0);
}

/** The next message that has the join address. */
function nextAddress(page) {
  return page.next((message) => message.join, 20_000);
}

/** The address it is told in the end: a new adapter may be seen before its address is. */
async function hears(page, host) {
  for (;;) {
    const told = await nextAddress(page);
    if (told.join.host === `${host}:8080`) return told;
  }
}
