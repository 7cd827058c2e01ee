// A public machine in a second network namespace, with Pebble as its certificate authority. One link leads to it for the
// tunnel, and another for the phones elsewhere. Only for a process that in_namespaces.mjs has started.

import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { appendFileSync, existsSync, mkdirSync, readFileSync, readlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { top } from '../support/packages.mjs';
import { until } from '../support/until.mjs';

export const DOMAIN = 'vote.example.test';
export const LAN_ADDRESS = '192.168.50.1';
export const SSH_ADDRESS = '198.51.100.2';
export const FOLDER = '/run/public';
export const programs = join(top, 'build/public_host/usr');

export const sh = (script) => execFileSync('sh', ['-ec', script], { encoding: 'utf8', stdio: 'pipe' });

/** The machine's own files stay as they are: /run is empty here, and /etc is a copy. */
function makePrivateFiles() {
  assert.equal(process.env.SAWT_IN_NAMESPACES, '1', 'run this through in_namespaces.mjs');
  sh(
    `mount -t tmpfs -o mode=755 tmpfs /run; cp -a /etc /run/etc; mount --bind /run/etc /etc; mkdir /run/sshd ${FOLDER}`,
  );
  writeFileSync('/etc/hosts', `127.0.0.1 localhost\n203.0.113.2 ${DOMAIN}\n`);
  writeFileSync(
    '/etc/passwd',
    [
      'root:*:0:0::/run/public:/bin/sh',
      'sshd:*:4201:65534::/run/sshd:/bin/false',
      'tunnel:*:4202:65534::/:/bin/false',
      'sawt:*:0:0::/:/bin/sh',
      '',
    ].join('\n'),
  );
}

export async function startPublicHost() {
  makePrivateFiles();
  const holder = spawn('unshare', ['--net', 'sleep', '600'], { stdio: 'ignore' }),
    children = [holder],
    enter = ['nsenter', `--net=/proc/${holder.pid}/ns/net`];
  await until(
    'the namespace exists',
    () => readlinkSync(`/proc/${holder.pid}/ns/net`) !== readlinkSync('/proc/self/ns/net'),
  );
  const there = (script) => sh(`${enter.join(' ')} sh -ec '${script}'`);
  sh(`ip link set lo up; ip address add ${LAN_ADDRESS}/32 dev lo`);
  there('ip link set lo up');
  for (const [name, network] of Object.entries({ tunnel: '198.51.100', phones: '203.0.113' })) {
    sh(
      `ip link add ${name} type veth peer name ${name} netns ${holder.pid}; ip address add ${network}.1/24 dev ${name}; ip link set ${name} up`,
    );
    there(`ip address add ${network}.2/24 dev ${name}; ip link set ${name} up`);
  }
  // A proxy of the machine cannot be reached from here.
  for (const name of Object.keys(process.env)) if (/^(https?|all)_proxy$/i.test(name)) delete process.env[name];

  /** Its output goes to FOLDER/output. */
  function run(words, env) {
    const child = spawn(enter[0], [enter[1], ...words], { cwd: FOLDER, env: { ...process.env, HOME: FOLDER, ...env } });
    for (const stream of [child.stdout, child.stderr])
      stream.on('data', (text) => appendFileSync(`${FOLDER}/output`, text));
    children.push(child);
    return child;
  }

  sh(`openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN=localhost \\
      -addext subjectAltName=DNS:localhost -keyout ${FOLDER}/pebble.key -out ${FOLDER}/pebble.pem`);
  const pebble = {
    listenAddress: '127.0.0.1:14000',
    managementListenAddress: '127.0.0.1:15000',
    httpPort: 80,
    tlsPort: 443,
  };
  writeFileSync(
    `${FOLDER}/pebble.json`,
    JSON.stringify({ pebble: { ...pebble, certificate: 'pebble.pem', privateKey: 'pebble.key' } }),
  );
  run([`${programs}/bin/pebble`, '-config', 'pebble.json'], { PEBBLE_VA_NOSLEEP: '1', PEBBLE_WFE_NONCEREJECT: '0' });
  const root = await until('Pebble answers', () =>
    there(`curl -sf --cacert ${FOLDER}/pebble.pem https://localhost:15000/roots/0 || true`),
  );
  writeFileSync(`${FOLDER}/root.pem`, root);

  return {
    ...{ root, there, run },
    stop: () => children.forEach((child) => child.kill('SIGKILL')),
    output: () => readFileSync(`${FOLDER}/output`, 'utf8'),
    /** With that file, and Pebble in place of a public authority. */
    startCaddy(file, env) {
      const authority = `{\nacme_ca https://localhost:14000/dir\nacme_ca_root ${FOLDER}/pebble.pem\n`;
      writeFileSync(`${FOLDER}/Caddyfile`, readFileSync(file, 'utf8').replace(/^\{\n/m, authority));
      return run([`${programs}/bin/caddy`, 'run', '--config', 'Caddyfile'], env);
    },
    /** For the user `tunnel`, with the settings of the guide. The laptop knows its host key. */
    startSshd() {
      mkdirSync(`${FOLDER}/.ssh`);
      sh(
        `cd ${FOLDER}; for key in host .ssh/id_ed25519; do ssh-keygen -q -t ed25519 -N '' -f $key; done; cp .ssh/id_ed25519.pub allowed`,
      );
      writeFileSync(`${FOLDER}/.ssh/known_hosts`, `${SSH_ADDRESS} ${readFileSync(`${FOLDER}/host.pub`, 'utf8')}`);
      const helpers = { SshdSessionPath: 'sshd-session', SshdAuthPath: 'sshd-auth' }; // of newer versions
      const settings = [
        ...[`HostKey ${FOLDER}/host`, `AuthorizedKeysFile ${FOLDER}/allowed`, 'StrictModes no', 'PidFile none'],
        ...['AllowTcpForwarding remote', 'PermitListen 8081', 'ClientAliveInterval 3', 'ClientAliveCountMax 2'],
        ...Object.entries(helpers)
          .map(([name, file]) => [name, `${programs}/lib/openssh/${file}`])
          .flatMap(([name, path]) => (existsSync(path) ? `${name} ${path}` : [])),
      ];
      writeFileSync(`${FOLDER}/sshd_config`, `${settings.join('\n')}\n`);
      run([`${programs}/sbin/sshd`, '-D', '-e', '-f', `${FOLDER}/sshd_config`]);
    },
  };
}
