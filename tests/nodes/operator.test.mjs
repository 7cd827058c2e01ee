// What docs/deployment.md promises to whoever runs nodes: the move up and back, folders of earlier versions, a service that prints
// no keys and takes a new certificate, and the files for nginx, HAProxy, Prometheus and Grafana as they are.

import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { after, before, describe, test } from 'node:test';
import { connect } from 'node:tls';
import { fileURLToPath } from 'node:url';
import { gunzipSync } from 'node:zlib';

import { until } from '../browser/engines/until.mjs';
import { entriesOf } from '../kill/ledger.mjs';
import { get, Life, ran, scratchFolder, writeAgenda } from '../kill/program.mjs';
import { Databases, freePort } from './databases.mjs';
import { deskAt, Node, publicUrl, startNodes, stopNodes, voterAt } from './nodes.mjs';

const WebSocket = createRequire(new URL('../../web/package.json', import.meta.url))('ws');
const inTree = (path) => fileURLToPath(new URL(`../../${path}`, import.meta.url));
const serviceFile = (name) => readFileSync(inTree(`server/service/${name}`), 'utf8');

function certificate(folder, name = 'vote.example.org') {
  const file = join(folder, 'vote.pem');
  execFileSync(
    'openssl',
    [
      ...'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 1'.split(' '),
      '-subj',
      `/CN=${name}`,
      '-out',
      file,
      '-keyout',
      `${file}.key`,
    ],
    { stdio: 'ignore' },
  );
  return file;
}

async function succeeds(...words) {
  const { code, text, said } = await ran(words);
  assert.equal(code, 0, said);
  return text;
}

describe('an operator', () => {
  let databases,
    made = 0;
  before(async () => (databases = await Databases.start({ servers: 1 })));
  after(() => databases.stop());

  async function database() {
    const name = `sawt${++made}`;
    await databases.primary.sql(`create database ${name} owner sawt`);
    return { name, address: databases.address(databases.all, name) };
  }
  async function served(t, words, data) {
    const node = await new Node(words, data).start();
    t.after(() => node.end());
    return node;
  }

  test('moves a secret vote from a laptop to a database and back while it is open', async (t) => {
    const { path } = scratchFolder(),
      { address } = await database(),
      [data, back] = [join(path, 'data'), join(path, 'back')],
      laptop = await served(t, [writeAgenda(path)], data),
      { workshop } = laptop,
      desk = await deskAt(t, laptop),
      receipts = [];
    const vote = async (node) => {
      assert.deepEqual(node.workshop, workshop, 'the same code and keys');
      for (const choice of 'ab') receipts.push(await (await voterAt(t, node)).cast('kept', { choice }));
    };
    await desk.act('add', undefined, {
      what: {
        id: 'kept',
        kind: 'vote',
        method: 'plurality',
        secrecy: 'secret',
        title: 'Which?',
        options: ['a', 'b'].map((id) => ({ id, text: id })),
      },
    });
    await desk.act('open', 'kept');
    await vote(laptop);
    const up = ['backup', address, '--data', data, '--one-copy'];
    assert.equal((await ran(up)).code, 1, 'not while the laptop goes on');
    await laptop.end('SIGTERM');
    await succeeds(...up);
    assert.match((await ran(up)).said, /already has Sawt data/);
    await vote(await served(t, ['--log', address, '--one-copy'], data));
    await succeeds('backup', back, '--data', data, '--log', address, '--one-copy');
    const again = await served(t, [], back);
    await vote(again);
    await (await deskAt(t, again)).act('close', 'kept');
    for (const { entry, leaf } of receipts)
      assert.equal(JSON.parse((await again.read(`proof?entry=${entry}`)).text).leaf, leaf);
    const { items } = JSON.parse((await again.read('results')).text);
    assert.deepEqual(items.find(({ id }) => id === 'kept').rounds[0].result.scores, { a: 3, b: 3 });

    await assert.rejects(
      new Node(['--log', address, '--one-copy'], join(path, 'other')).start(),
      /copy the files log-key and admin-key/,
    );
    await assert.rejects(new Node(['--log', address], data).start(), /one disk only.*--one-copy/);
    await assert.rejects(new Node(['--log', address.replace('@', ':word@')], data).start(), /PGPASSFILE/);
    assert.match((await ran(['serve', '--log', address, '--data', data])).said, /--public-url/);
  });

  // Each is the sawt.db that an earlier version left of a sample workshop, beside the entries that it exported.
  for (const name of readdirSync(inTree('tests/nodes/earlier')).filter((file) => file.endsWith('.db.gz')))
    test(`goes on with a folder of an earlier version, and takes it into a database: ${name}`, async (t) => {
      const data = join(scratchFolder().path, 'data'),
        { address } = await database(),
        kept = (file) => readFileSync(inTree(`tests/nodes/earlier/${file}`));
      mkdirSync(data);
      writeFileSync(join(data, 'sawt.db'), gunzipSync(kept(name)));
      const laptop = await served(t, [], data),
        { code } = laptop.workshop;
      assert.equal(entriesOf((await laptop.read('log.jsonl')).text), String(kept(name.replace('.db.gz', '.jsonl'))));
      assert.equal((await (await voterAt(t, laptop)).cast('one', { choice: 'a' })).type, 'receipt');
      await laptop.end('SIGTERM');
      await succeeds('backup', address, '--data', data, '--one-copy');
      assert.equal(
        await succeeds('export', code, '--data', data, '--log', address, '--one-copy'),
        await succeeds('export', code, '--data', data),
      );
    });

  test('has a service that is told by its environment, prints no key, and takes a new certificate', async (t) => {
    const { path } = scratchFolder(),
      file = certificate(path, 'old'),
      env = {
        SAWT_DATA: join(path, 'data'),
        SAWT_NO_KEYS: 'true',
        SAWT_PUBLIC_URL: publicUrl,
        SAWT_TLS_CERT: file,
        SAWT_TLS_KEY: `${file}.key`,
      },
      life = new Life([writeAgenda(path)], env);
    let printed = '';
    life.child.stdout.on('data', (text) => (printed += text));
    t.after(() => life.end());
    const port = (await life.ready).listen.split(':')[1],
      keys = (await ran(['keys'], env)).text.match(/(?<=vote\.example\.org\S+#key=)\S+/g);
    assert.equal(keys.length, 4);
    assert.deepEqual(
      keys.filter((key) => (printed + life.said).includes(key)),
      [],
    );
    const shown = async () => {
      const socket = connect({ host: '127.0.0.1', port, rejectUnauthorized: false });
      await once(socket, 'secureConnect');
      const name = socket.getPeerCertificate().subject.CN;
      socket.destroy();
      return name;
    };
    writeFileSync(file, 'half written');
    life.child.kill('SIGHUP');
    await until('it says what is wrong', () => life.said.includes('keeping the old certificate'));
    assert.equal(await shown(), 'old');
    certificate(path, 'new');
    life.child.kill('SIGHUP');
    await until('the new certificate is shown', async () => (await shown()) === 'new');
  });

  const balancers = {
    nginx: (folder, site) => {
      const scratch = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map(
        (kind) => `${kind}_temp_path ${folder}/${kind};`,
      );
      writeFileSync(
        `${site}.whole`,
        `daemon off; master_process off; pid ${folder}/pid; events {} http { access_log off; ${scratch.join(' ')} include ${site}; }`,
      );
      return ['-e', 'stderr', '-c', `${site}.whole`];
    },
    haproxy: (folder, site) => ['-db', '-n', '100', '-f', site],
  };
  for (const [balancer, wordsFor] of Object.entries(balancers))
    test(`puts ${balancer} before two nodes, and phones come in while one is away`, async (t) => {
      const { path } = scratchFolder(),
        port = await freePort(),
        file = certificate(path),
        site = join(path, 'site'),
        nodes = await startNodes(databases, 2, { ...(await database()), words: ['--one-copy'] }),
        { code } = nodes[0].workshop;
      t.after(() => stopNodes(nodes));
      chmodSync(path, 0o755);
      writeFileSync(
        site,
        serviceFile(`${balancer}.conf`)
          .replace(/node(\d):8080/g, (_, n) => nodes[n - 1].ready.listen)
          .replace('*:443', `127.0.0.1:${port}`)
          .replaceAll('/etc/ssl/private', path)
          .replaceAll('/var/cache', path)
          .replace(/^ *(user|group) .*/gm, ''),
      );
      const env = { PATH: `${inTree('build/balancers/usr/sbin')}:/usr/sbin:${process.env.PATH}` },
        running = spawn(balancer, wordsFor(path, site), { env, stdio: ['ignore', 'ignore', 'inherit'] });
      t.after(() => running.kill('SIGKILL'));
      const comesIn = () =>
        until('a phone is welcomed', async () => {
          const socket = new WebSocket(`wss://127.0.0.1:${port}/ws/${code}`, 'sawt.1', {
            origin: publicUrl,
            servername: 'vote.example.org',
            ca: readFileSync(file),
          });
          await once(socket, 'open');
          socket.on('error', () => {}).send('{"type":"hello","role":"voter"}');
          t.after(() => socket.terminate());
          return JSON.parse((await once(socket, 'message'))[0]).type === 'welcome';
        });
      const figures = async ({ ready }) => (await get(ready, '/metrics', ready.admin_key)).text;
      for (let i = 0; i < 4; i++) await comesIn();
      for (const node of nodes) assert.match(await figures(node), /^sawt_connections [1-9]/m);
      await nodes[0].end('SIGTERM');
      for (let i = 0; i < 4; i++) await comesIn();

      const told = await figures(nodes[1]);
      for (const name of (serviceFile('alerts.yml') + serviceFile('dashboard.json')).match(/sawt_\w+/g))
        assert.match(told, new RegExp(`^${name}\\b`, 'm'), `alerts or dashboard ask for ${name}`);
    });
});
