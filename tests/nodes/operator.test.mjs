// What docs/deployment.md promises to whoever runs nodes: the move up and back, folders of earlier versions, a service that prints
// no keys and takes a new certificate, and the files for nginx, HAProxy, Prometheus and Grafana as they are.

import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import http from 'node:http';
import https from 'node:https';
import { join } from 'node:path';
import { after, before, describe, test } from 'node:test';
import { connect } from 'node:tls';
import { fileURLToPath } from 'node:url';
import { gunzipSync } from 'node:zlib';

import { entriesOf } from '../kill/ledger.mjs';
import { assertFeatures } from '../releases/features.mjs';
import { assertTiedDay } from '../releases/features_0_4.mjs';
import { assertMeeting } from '../releases/features_0_5.mjs';
import { assertStrategy } from '../releases/features_0_6.mjs';
import { assertPlanning } from '../releases/features_0_7.mjs';
import { assertRounds } from '../releases/features_0_8.mjs';
import { assertAssembly } from '../releases/features_0_9.mjs';
import { assertAgreedDay } from '../releases/features_0_10.mjs';
import { writeAgenda } from '../support/agenda.mjs';
import { get } from '../support/http.mjs';
import { need } from '../support/packages.mjs';
import { runAsync, scratchFolder } from '../support/program.mjs';
import { ServerProcess } from '../support/server.mjs';
import { until } from '../support/until.mjs';
import { addWorkspace, api, using } from '../workspaces/programme.mjs';
import { Databases, freePort, tool } from './databases.mjs';
import { deskAt, Node, publicUrl, startNodes, stopNodes, voterAt } from './nodes.mjs';
import { assertServesLog, checkCodesAt, recordedKeysIn } from './recorded.mjs';

process.setMaxListeners(0); // each scratch folder has one

const WebSocket = need('ws');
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

/** The status and headers of a request for vote.example.org at a local port. */
async function head(protocol, port, path, tls) {
  const headers = { host: 'vote.example.org' };
  const [answer] = await once(
    protocol.get({ host: '127.0.0.1', port, path, headers, agent: false, ...tls }),
    'response',
  );
  return answer.resume();
}

async function succeeds(...words) {
  const { code, stdout: text, stderr } = await runAsync(words);
  assert.equal(code, 0, stderr);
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
      leather = await addWorkspace(laptop.ready, 'Leather'),
      receipts = [];
    await api(laptop.ready, `workshops/${workshop.code}/details`, { workspace: leather.id });
    const vote = async (node) => {
      assert.equal((await api(using(node.ready, leather.viewer), 'workshops')).workshops[0].code, workshop.code);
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
    assert.equal((await runAsync(up)).code, 1, 'not while the laptop goes on');
    await laptop.end('SIGTERM');
    await succeeds(...up);
    assert.match((await runAsync(up)).stderr, /already has Sawt data/);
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
    assert.match((await runAsync(['serve', '--log', address, '--data', data])).stderr, /--public-url/);
  });

  // Each is the sawt.db that an earlier version left of a sample workshop, beside the entries that it exported.
  for (const name of readdirSync(inTree('tests/nodes/earlier')).filter((file) => file.endsWith('.db.gz')))
    test(`goes on with a folder of an earlier version, and takes it into a database: ${name}`, async (t) => {
      const data = join(scratchFolder().path, 'data'),
        { address } = await database(),
        kept = (file) => readFileSync(inTree(`tests/nodes/earlier/${file}`));
      recordedKeysIn(data);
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

  // record_release.mjs makes these files.
  for (const name of readdirSync(inTree('tests/nodes/earlier')).filter((file) => file.endsWith('.sql.gz')))
    test(`restores the database of an earlier version, and finishes its open votes: ${name}`, async (t) => {
      const { path } = scratchFolder(),
        { address } = await database(),
        kept = (ending) => readFileSync(inTree(`tests/nodes/earlier/${name.replace('.sql.gz', ending)}`)),
        entries = String(gunzipSync(kept('.sql.jsonl.gz'))),
        recorded = JSON.parse(gunzipSync(kept('.sql.json.gz'))),
        { checkCodes, logKey, keys, features, tiedDay, meeting, strategy, planning, changedRounds, assembly } =
          recorded;
      chmodSync(path, 0o755);
      writeFileSync(join(path, 'dump.sql'), gunzipSync(kept('.sql.gz')));
      await tool('psql', '-Xq', '-v', 'ON_ERROR_STOP=1', '-f', join(path, 'dump.sql'), address);
      const node = await served(t, ['--log', address, '--one-copy'], recordedKeysIn(join(path, 'data')));
      node.ready.workshops = node.ready.workshops.filter(({ log_key }) => log_key === logKey);
      assert.deepEqual(node.workshop.keys, keys);
      await assertServesLog(node, entries);
      assert.deepEqual(await checkCodesAt(node), checkCodes);
      if (features) await assertFeatures(node.ready, features);
      if (tiedDay) await assertTiedDay(node.ready, tiedDay);
      if (meeting) await assertMeeting(node.ready, meeting);
      if (strategy) await assertStrategy(node.ready, strategy);
      if (planning) await assertPlanning(node.ready, planning);
      if (changedRounds) await assertRounds(node.ready, changedRounds);
      if (assembly) await assertAssembly(node.ready, assembly);
      if (recorded.agreedDay) await assertAgreedDay(node.ready, recorded.agreedDay);

      const desk = await deskAt(t, node);
      for (const item of ['open', 'open-secret']) {
        assert.equal((await (await voterAt(t, node)).cast(item, { choice: 'b' })).type, 'receipt');
        await desk.act('close', item);
        await until('the vote has a check code', async () => (await checkCodesAt(node))[item]);
        const { items } = JSON.parse((await node.read('results')).text);
        assert.deepEqual(items.find(({ id }) => id === item).rounds[0].result.scores, { a: 3, b: 2, c: 1 });
      }
      writeFileSync(join(path, 'log.jsonl'), (await node.read('log.jsonl')).text);
      const codes = Object.values(checkCodes).flatMap((code) => ['--code', code]);
      await succeeds('verify', join(path, 'log.jsonl'), '--key', logKey, ...codes);
    });

  test('is warned of database settings that can lose ballots, and sees clocks drift', async (t) => {
    const { name, address } = await database(),
      inside = (sql) => tool('psql', ...databases.primary.words, '-Xq', '-d', name, '-c', sql);
    await inside(`create table public.drift as select interval '0' as ahead; grant select on public.drift to sawt;
      alter function pg_catalog.clock_timestamp rename to real_clock;
      create function pg_catalog.clock_timestamp() returns timestamptz language sql
        as 'select real_clock() + ahead from public.drift'`);
    const node = await served(t, ['--log', address, '--one-copy'], join(scratchFolder().path, 'data'));
    await until('it warns of fsync', () => /fsync = off/.test(node.life.stderr));
    await inside(`update public.drift set ahead = '30 s'`);
    await until('the gauge follows', async () => {
      const { text } = await get(node.ready, '/metrics', node.ready.admin_key);
      return text.match(/^sawt_clock_difference_seconds (\S+)/m)[1] > 25;
    });
    assert.equal(node.life.stderr.match(/fsync = off/g).length, 1);
    assert.doesNotMatch(node.life.stderr, /synchronous_standby_names/);
  });

  test('uses a prepared schema without the right to create one, and is told when sessions are shared', async (t) => {
    const inside = (sql) => tool('psql', ...databases.primary.words, '-Xq', '-d', 'managed', '-c', sql),
      words = ['--log', databases.address(databases.all, 'managed'), '--one-copy'],
      data = join(scratchFolder().path, 'data');
    await databases.primary.sql('create database managed');
    await inside('create schema sawt authorization sawt');
    await (await served(t, words, data)).end();
    // As with a pooler in transaction mode, the next transaction finds none of the prepared statements.
    await inside(`create or replace function sawt.confirm() returns void language plpgsql
      as $$ begin execute 'deallocate all'; end $$`);
    const life = new ServerProcess([...words, '--data', data, '--public-url', publicUrl]);
    t.after(() => life.end());
    await until('it names the cause', () => /pooler to session mode/.test(life.stderr));
  });

  test('has a service that is told by its environment, prints no key, and takes a new certificate', async (t) => {
    const { path } = scratchFolder(),
      file = certificate(path, 'old'),
      env = {
        SAWT_DATA: join(path, 'data'),
        SAWT_NO_KEYS: 'true',
        SAWT_PRINT_KEYS: '',
        SAWT_PUBLIC_URL: publicUrl,
        SAWT_TLS_CERT: file,
        SAWT_TLS_KEY: `${file}.key`,
        SAWT_REDIRECT_LISTEN: `127.0.0.1:${await freePort()}`,
      },
      life = new ServerProcess([writeAgenda(path)], { env });
    let printed = '';
    life.child.stdout.on('data', (text) => (printed += text));
    t.after(() => life.end());
    const port = (await life.ready).listen.split(':')[1],
      keys = (await runAsync(['keys'], env)).stdout.match(/(?<=vote\.example\.org\S+#key=)\S+/g);
    assert.equal(keys.length, 4);
    assert.deepEqual(
      keys.filter((key) => (printed + life.stderr).includes(key)),
      [],
    );
    for (const plain of [port, env.SAWT_REDIRECT_LISTEN.split(':')[1]])
      assert.equal((await head(http, plain, '/482913?lang=ar')).headers.location, `${publicUrl}/482913?lang=ar`);
    const shown = async () => {
      const socket = connect({ host: '127.0.0.1', port, rejectUnauthorized: false });
      await once(socket, 'secureConnect');
      const name = socket.getPeerCertificate().subject.CN;
      socket.destroy();
      return name;
    };
    writeFileSync(file, 'half written');
    life.child.kill('SIGHUP');
    await until('it says what is wrong', () => life.stderr.includes('keeping the old certificate'));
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
        [port, plainPort] = [await freePort(), await freePort()],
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
          .replace('*:80', `127.0.0.1:${plainPort}`)
          .replaceAll('/etc/ssl/private', path)
          .replaceAll('/var/cache', path)
          .replace(/^ *(user|group) .*/gm, ''),
      );
      const env = { PATH: `${inTree('build/balancers/usr/sbin')}:/usr/sbin:${process.env.PATH}` },
        running = spawn(balancer, wordsFor(path, site), { env, stdio: ['ignore', 'pipe', 'pipe'] });
      let logged = '';
      for (const stream of [running.stdout, running.stderr]) stream.on('data', (text) => (logged += text));
      t.after(() => running.kill('SIGKILL'));
      const comesIn = () =>
        until(
          'a phone is welcomed',
          async () => {
            const socket = new WebSocket(`wss://127.0.0.1:${port}/ws/${code}`, 'sawt.1', {
              origin: publicUrl,
              servername: 'vote.example.org',
              ca: readFileSync(file),
            });
            await once(socket, 'open');
            socket.on('error', () => {}).send('{"type":"hello","role":"voter"}');
            t.after(() => socket.terminate());
            return JSON.parse((await once(socket, 'message'))[0]).type === 'welcome';
          },
          { tell: async () => logged },
        );
      const figures = async ({ ready }) => (await get(ready, '/metrics', ready.admin_key)).text;
      for (let i = 0; i < 4; i++) await comesIn();
      for (const node of nodes) assert.match(await figures(node), /^sawt_connections [1-9]/m);
      await nodes[0].end('SIGTERM');
      for (let i = 0; i < 4; i++) await comesIn();

      const proof = `/api/workshops/${code}/proof?item=one&round=1&code=7K2M-94QD`;
      for (let i = 0; i < 4; i++) {
        const { statusCode, headers } = await head(https, port, proof, { ca: readFileSync(file) });
        assert.deepEqual([statusCode, headers['strict-transport-security']], [404, 'max-age=31536000']);
      }
      assert.equal((await head(http, plainPort, proof)).headers.location, publicUrl + proof);

      const told = await figures(nodes[1]);
      for (const name of (serviceFile('alerts.yml') + serviceFile('dashboard.json')).match(/sawt_\w+/g))
        assert.match(told, new RegExp(`^${name}\\b`, 'm'), `alerts or dashboard ask for ${name}`);
      running.kill('SIGKILL');
      await once(running, 'close');
      assert.doesNotMatch(logged, /7K2M/, 'a ballot code is in no log');
    });
});
