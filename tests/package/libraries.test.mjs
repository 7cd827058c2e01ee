// Packaging notices unpatched and outdated libraries, and each release file says what it contains. See run.sh.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { top } from '../support/packages.mjs';

const folder = join(top, 'build/package');
const problemsOf = (...row) =>
  execFileSync(join(top, 'packaging/check_libraries'), { input: `${row.join('\t')}\n`, encoding: 'utf8' });

test('an unpatched, outdated or unknown library is reported, and a current one is not', () => {
  assert.match(problemsOf('upstream', 'openssl', '3.0.0'), /^openssl 3.0.0 lacks Debian's patches/);
  assert.match(problemsOf('debian', 'no-such-library', '1'), /cannot be checked/);
  const [, newest] = /^openssl 3.0.0-1 is older than (\S+)/.exec(problemsOf('debian', 'openssl', '3.0.0-1'));
  assert.equal(problemsOf('debian', 'openssl', newest), '');
  assert.match(problemsOf('conda', 'zlib', '1.3.0'), /^zlib 1.3.0 is older than 1\.3\./);
});

for (const name of readdirSync(folder).filter((each) => /^sawt/.test(each) && !each.endsWith('.cdx.json'))) {
  test(`${name} has a bill of materials`, () => {
    const bytes = readFileSync(join(folder, name)),
      { metadata, components } = JSON.parse(readFileSync(join(folder, `${name}.cdx.json`), 'utf8'));
    assert.equal(metadata.component.hashes[0].content, createHash('sha256').update(bytes).digest('hex'));
    for (const library of [
      'openssl',
      'sqlite3',
      'libsodium',
      'libxlsxwriter',
      'nlohmann-json3',
      'preact',
      'pdfjs-dist',
    ])
      assert.match(components.find((each) => each.name === library)?.version ?? `no ${library}`, /^\d/);
    if (/\.(deb|tar)$/.test(name)) return; // compressed
    const reasons = metadata.component.properties.map(({ value }) => value);
    assert.equal(bytes.includes('trial build, not for publication'), reasons.length > 0);
    assert.ok(bytes.includes(reasons.join(', ')));
  });
}
