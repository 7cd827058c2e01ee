// Stands in for a tunnel service: an HTTPS port on loopback that leads to the port for online access.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { createServer } from 'node:tls';

import { scratchFolder } from '../support/program.mjs';

process.setMaxListeners(0); // each scratch folder has one

const NAMES = ['localhost', ...['vote', 'second', 'admin'].map((name) => `${name}.example.test`)];

/** Brings up the namespace's loopback, where the names under example.test then lead. */
export function useOwnNetwork() {
  assert.equal(process.env.SAWT_IN_NAMESPACES, '1', 'run this through in_namespaces.mjs');
  const hosts = join(scratchFolder().path, 'hosts');
  writeFileSync(hosts, `127.0.0.1 ${NAMES.join(' ')}\n`);
  execFileSync('sh', ['-ec', 'PATH=$PATH:/usr/sbin; ip link set lo up; mount --bind "$0" /etc/hosts', hosts]);
}

function newCertificate() {
  const [key, cert] = ['key', 'cert'].map((name) => join(scratchFolder().path, name)),
    words = 'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN=mock'.split(' '),
    names = `subjectAltName=${NAMES.map((name) => `DNS:${name}`).join()}`;
  execFileSync('openssl', [...words, '-addext', names, '-keyout', key, '-out', cert], { stdio: 'ignore' });
  return { file: cert, key: readFileSync(key), cert: readFileSync(cert) };
}

/** Servers that are started from now on trust it. */
const trusted = newCertificate();
process.env.SSL_CERT_FILE = trusted.file;

/**
 * Set `to` to the port for online access. With `answer` it responds itself, and with `is_silent` it passes nothing on.
 * `requests` has what each client sent first.
 */
export async function startService(t, { host = 'vote.example.test', is_trusted = true } = {}) {
  const service = { to: 0, answer: '', is_silent: false, requests: [] },
    sockets = [];
  const server = createServer(is_trusted ? trusted : newCertificate(), (near) => {
    sockets.push(near.on('error', () => {}));
    near.once('data', (request) => {
      service.requests.push(String(request));
      if (service.is_silent) return;
      if (service.answer || !service.to)
        return void near.end(`HTTP/1.1 ${service.answer || '502 Bad Gateway'}\r\nContent-Length: 0\r\n\r\n`);
      const far = connect(Number(service.to), '127.0.0.1').on('error', () => near.destroy());
      sockets.push(far);
      far.write(request);
      for (const [from, to] of [
        [near, far],
        [far, near],
      ])
        from.on('data', (bytes) => service.is_silent || to.write(bytes)).on('end', () => service.is_silent || to.end());
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.after(() => (server.close(), sockets.forEach((socket) => socket.destroy())));
  return Object.assign(service, { url: `https://${host}:${server.address().port}`, ca: trusted.cert });
}
