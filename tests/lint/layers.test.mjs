import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';

const HEADERS = [
  'include/sawt/counting.hpp',
  'include/sawt/verdict.hpp',
  'server/core/frames.hpp',
  'server/hall/hall.hpp',
  'server/platform/file.hpp',
  'server/record/explain/telling.hpp',
  'tests/catch.hpp',
];

/** Runs the check on a small tree in which `file` has these includes. */
function check(file, ...includes) {
  const root = mkdtempSync(join(tmpdir(), 'sawt-layers-'));
  try {
    for (const path of [...HEADERS, file]) {
      mkdirSync(dirname(join(root, path)), { recursive: true });
      writeFileSync(join(root, path), path === file ? includes.map((one) => `#include ${one}\n`).join('') : '');
    }
    const script = fileURLToPath(new URL('layers.mjs', import.meta.url));
    const { status, stderr } = spawnSync(process.execPath, [script, root], { encoding: 'utf8' });
    return { status, stderr };
  } finally {
    rmSync(root, { recursive: true });
  }
}

function assertFails(found, pattern) {
  assert.equal(found.status, 1);
  assert.match(found.stderr, pattern);
}

const PASSES = { status: 0, stderr: '' };

test('lower layers, standard headers and known libraries pass', () => {
  const includes = ['"server/core/frames.hpp"', '"hall.hpp"', '<sawt/verdict.hpp>', '<string_view>', '<sodium.h>'];
  assert.deepEqual(check('server/hall/a.cpp', ...includes), PASSES);
});

test('an include that points up fails, however its path is written', () => {
  assertFails(check('server/room/a.cpp', '<map>', '"server/hall/hall.hpp"'), /^server\/room\/a.cpp:2: .* higher layer/);
  assertFails(check('server/room/a.cpp', '<server/hall/hall.hpp>'), /higher layer/);
  assertFails(check('server/record/counting/a.cpp', '"../explain/telling.hpp"'), /higher layer/);
  assertFails(check('server/core/a.cpp', '"server/platform/file.hpp"'), /higher layer/);
  assertFails(check('server/cli/a.cpp', '"tests/catch.hpp"'), /in no layer/);
});

test('public headers have layers too', () => {
  assert.deepEqual(check('server/record/counting/a.cpp', '<sawt/counting.hpp>'), PASSES);
  assertFails(check('server/record/counting/a.cpp', '<sawt/verdict.hpp>'), /higher layer/);
  assertFails(check('include/sawt/a.hpp', '"server/core/frames.hpp"'), /higher layer/);
});

test('only the implementations of the platform layer may include system headers', () => {
  assert.deepEqual(check('server/platform/posix/a.cpp', '<unistd.h>', '<sys/stat.h>'), PASSES);
  for (const header of ['<unistd.h>', '"unistd.h"', '<sys/stat.h>', '<boost/asio/posix/stream_descriptor.hpp>'])
    assertFails(check('server/log/a.cpp', header), /system header/);
  assertFails(check('server/platform/a.hpp', '<unistd.h>'), /system header/);
});

test('a folder that is missing from the table fails, also below a known one', () => {
  assertFails(check('server/images/a.cpp'), /missing from the table/);
  assertFails(check('server/room/questions/a.cpp'), /missing from the table/);
});
