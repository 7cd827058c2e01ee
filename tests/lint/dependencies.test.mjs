// packaging/dependencies.sh on made-up systems. PATH has only stubs and a few text tools, so nothing is installed.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { test } from 'node:test';

import { top } from '../support/packages.mjs';

const [DEBIAN, UBUNTU, MINT, FEDORA] = [
  'ID=debian',
  'ID=ubuntu\nID_LIKE=debian',
  'ID=linuxmint\nID_LIKE="ubuntu debian"',
  'ID=fedora',
];

/** Runs `install_missing`. @param {Record<string, string>} [files] shell scripts, by their paths in the system */
function install(system, packages, files = {}, env = {}) {
  const root = mkdtempSync(join(tmpdir(), 'sawt-system-')),
    stubs = {
      'os-release': system,
      'bin/id': 'echo 0',
      'bin/dpkg-query': 'echo " libfmt-dev=installed  curl=config-files "',
      'bin/apt-cache': `echo "Candidate: ${system === DEBIAN ? '1.74.0.3' : '1.83.0.1ubuntu2'}"`,
      'bin/apt-get': 'echo "$*" >>apt.log',
      'apt.log': '',
    };
  try {
    for (const [path, text] of Object.entries({ ...stubs, ...files })) {
      mkdirSync(dirname(join(root, path)), { recursive: true });
      writeFileSync(join(root, path), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
    }
    symlinkSync(join(top, 'tests'), join(root, 'tests'));
    const script = `set -euo pipefail
      ln -s $(type -P bash env awk grep sort mkdir tail chmod) bin
      . "$0"
      PATH=$tools_folder/bin:$PWD/bin os_release=./os-release system_prefixes=usr
      install_missing ${packages}`;
    const { status, stderr } = spawnSync('bash', ['-c', script, join(top, 'packaging/dependencies.sh')], {
      cwd: root,
      encoding: 'utf8',
      env: { PATH: process.env.PATH, ...env },
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    const installed = /--no-remove (.*)/.exec(readFileSync(join(root, 'apt.log'), 'utf8'))?.[1] ?? '';
    return { status, installed, named: stderr.match(/(?<=^ {2}).*/gm) ?? [] };
  } finally {
    rmSync(root, { recursive: true });
  }
}

const passed = (installed = '') => ({ status: 0, installed, named: [] });

test('Debian installs only what is missing', () => {
  const apt = 'echo "$*" >>apt.log; : >bin/chromium-headless-shell; chmod +x bin/chromium-headless-shell';
  assert.deepEqual(
    install(DEBIAN, 'libfmt-dev curl ninja-build boost browser', { 'bin/ninja': '', 'bin/apt-get': apt }),
    passed('curl libboost-url1.81-dev chromium-headless-shell'),
  );
  assert.deepEqual(install(DEBIAN, ''), passed());
});

test('Ubuntu and its derivatives get their own Boost, and neither install nor accept a snap', () => {
  for (const system of [UBUNTU, MINT]) {
    const { status, installed, named } = install(system, 'boost browser', {
      'bin/chromium-browser': 'exec /snap/bin/chromium',
    });
    assert.deepEqual([status, installed], [1, 'libboost-url1.83-dev']);
    assert.match(named.join('\n'), /^a browser .* SAWT_CHROMIUM$/);
  }
});

test('a browser on PATH or in the setting is accepted, and a wrong setting is named', () => {
  const chrome = { 'bin/google-chrome': '' },
    setting = { SAWT_CHROMIUM: 'opt/chrome' };
  assert.deepEqual(install(DEBIAN, 'browser', chrome), passed());
  assert.deepEqual(
    install(UBUNTU, 'browser chromium chromium-headless-shell', { 'opt/chrome': '' }, setting),
    passed(),
  );
  assert.deepEqual(install(UBUNTU, 'browser', chrome, setting).named, [
    'SAWT_CHROMIUM is opt/chrome, which is not a program',
  ]);
});

test('libraries under another prefix are accepted, except for release files', () => {
  const files = { 'opt/lib64/cmake/boost_url-1.86.0/boost_url-config.cmake': '', 'opt/lib/pkgconfig/libsodium.pc': '' },
    prefix = { CMAKE_PREFIX_PATH: 'other:opt' };
  assert.deepEqual(install(DEBIAN, 'boost libsodium-dev', files, prefix), passed());
  assert.deepEqual(install(DEBIAN, 'boost', files, { Boost_ROOT: 'opt' }), passed());
  assert.deepEqual(
    install(DEBIAN, 'libsodium-dev', files, { ...prefix, exact_packages: 'yes' }),
    passed('libsodium-dev'),
  );
});

test('another system is told exactly what it lacks, even if it has apt', () => {
  const files = { 'bin/cmake': 'echo cmake version 4.3.9', 'usr/include/zlib.h': '' };
  assert.deepEqual(install(FEDORA, 'cmake ccache zlib1g-dev libfmt-dev', files), {
    status: 1,
    installed: '',
    named: ['CMake 4.4 or newer (or micromamba, to fetch it)', 'libfmt-dev (its package name on Debian)'],
  });
});

test('a failure of apt stops the run', () => {
  assert.equal(install(DEBIAN, 'curl', { 'bin/apt-get': 'case "$*" in *install*) exit 100 ;; esac' }).status, 1);
});

test('tools that are too old are fetched with micromamba, and named without it', () => {
  const old = { 'bin/c++': 'echo 15.2.0', 'bin/node': 'echo v24.1.0', 'bin/npm': '' },
    fetch = `mkdir -p "$1/bin"; cd "$1/bin"; echo 'echo 16.2.0' >c++; echo 'echo v26.0.0' >node; chmod +x c++ node`;
  assert.deepEqual(install(DEBIAN, 'g++ nodejs', old), {
    status: 1,
    installed: '',
    named: [
      'GCC 16 or newer (or micromamba, to fetch it)',
      'Node.js 26 or newer, with npm (or micromamba, to fetch it)',
    ],
  });
  assert.deepEqual(
    install(DEBIAN, 'g++ nodejs', { ...old, 'bin/micromamba': '', 'packaging/install_tools': fetch }),
    passed(),
  );
});

test('a failure of micromamba is reported with its cause', (t) => {
  const root = mkdtempSync(join(tmpdir(), 'sawt-system-'));
  t.after(() => rmSync(root, { recursive: true }));
  // Like the real one, it says nothing with --quiet.
  writeFileSync(join(root, 'micromamba'), '#!/bin/sh\ncase "$*" in *--quiet*) ;; *) echo no network ;; esac\nexit 1', {
    mode: 0o755,
  });
  const { status, stderr } = spawnSync(join(top, 'packaging/conda_environment'), [join(root, 'tools'), 'cmake=4.4'], {
    env: { PATH: `${root}:${process.env.PATH}` },
    encoding: 'utf8',
  });
  assert.deepEqual([status, stderr], [1, 'no network\nmicromamba could not fetch: cmake=4.4\n']);
});

test('the test run waits for npm, and stops if npm fails', () => {
  const script = `set -euo pipefail
    . packaging/dependencies.sh
    . tests/gate.sh
    build_packages=()
    npm_packages() { return 7; }
    install_build_tools`;
  assert.equal(spawnSync('bash', ['-c', script], { cwd: top }).status, 7);
});

test('on macOS, ./dev stops at once and names what to use instead', () => {
  const env = { PATH: process.env.PATH, OSTYPE: 'darwin24' },
    { status, stdout, stderr } = spawnSync('./dev', ['help'], { cwd: top, env, encoding: 'utf8' });
  assert.deepEqual([status, stdout], [1, '']);
  assert.match(stderr, /docker compose up.*sawt-macos-arm64/);
});

test('the manual lists the packages that ./dev installs on a bare Debian 12', () => {
  const [, listed] = /^sudo apt-get install (.*)$/m.exec(readFileSync(join(top, 'docs/install.md'), 'utf8'));
  assert.equal(listed, install(DEBIAN, '"${build_packages[@]}" tzdata', { 'bin/dpkg-query': '' }).installed);
});
