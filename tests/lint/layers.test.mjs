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
  'server/export/html/report.hpp',
  'server/hall/hall.hpp',
  'server/platform/file.hpp',
  'server/record/explain/telling.hpp',
  'tests/catch.hpp',
];

/** Runs the check on a small tree in which `file` has this source. */
function checkSource(file, source) {
  const root = mkdtempSync(join(tmpdir(), 'sawt-layers-'));
  try {
    for (const path of [...HEADERS, file]) {
      mkdirSync(dirname(join(root, path)), { recursive: true });
      writeFileSync(join(root, path), path === file ? source : '');
    }
    const script = fileURLToPath(new URL('layers.mjs', import.meta.url));
    const { status, stderr } = spawnSync(process.execPath, [script, root], { encoding: 'utf8' });
    return { status, stderr };
  } finally {
    rmSync(root, { recursive: true });
  }
}

const check = (file, ...includes) => checkSource(file, includes.map((one) => `#include ${one}\n`).join(''));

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

test('code that writes messages or pages cannot name the state or ask a room for it', () => {
  const writers = [
    'server/core/new_frames.cpp',
    'server/plain/a.hpp',
    'server/hall/first_pages.cpp',
    'server/hall/plan_pages.cpp',
  ];
  for (const file of writers)
    assertFails(
      checkSource(file, '/* one\n two */\nstd::string frame(const workshop& of);'),
      /:3: .* disclosure policy/,
    );
  for (const line of ['const sawt::item_state* it;', `f('"', 1'000, vote_round{}, '"');`, 'auto& all = host->state();'])
    assertFails(checkSource('server/core/views.cpp', line), /disclosure policy/);
  assertFails(check('server/core/views.cpp', '<sawt/workshop.hpp>'), /disclosure policy/);
  assertFails(check('server/disclosure/a.cpp', '"server/core/frames.hpp"'), /higher layer/);
});

test('views, comments and texts pass, and so does code that needs the state', () => {
  const source =
    'f(const visible_workshop& of, json& workshop, "a workshop here", R"({"workshop":")");  // of a workshop';
  assert.deepEqual(checkSource('server/core/views.cpp', source), PASSES);
  for (const file of ['server/core/decide.cpp', 'server/disclosure/a.cpp', 'server/room/a.cpp'])
    assert.deepEqual(checkSource(file, 'void f(const workshop& state);'), PASSES);
});

test('only the listed route handlers may ask a room for its state', () => {
  assertFails(checkSource('server/api/api_new.cpp', 'done(text_of(room.state()));'), /disclosure policy/);
  assert.deepEqual(checkSource('server/api/api_cards.cpp', 'room.state().cards();'), PASSES);
});

test('an output may not read raw history fields, count people or choose votes by role', () => {
  for (const [file, line] of [
    ['server/export/docx/a.cpp', 'if (round.was_reopened) warn();'],
    ['server/export/content/a.cpp', 'for (const amendment& one : it.amended) warn();'],
    ['server/cli/verified.cpp', 'to << round.annulled.in(language);'],
    ['web/stage/a.js', 'const is_edited = round?.edited;'],
  ])
    assertFails(checkSource(file, line), /raw history field/);
  assertFails(checkSource('server/export/content/a.cpp', 'print(state.voters());'), /counts people itself/);
  assertFails(checkSource('server/export/pptx/a.cpp', 'if (of.role == item_role::aside) return;'), /decides what/);
  assertFails(check('server/export/content/a.cpp', '"server/export/html/report.hpp"'), /higher layer/);
  assert.deepEqual(checkSource('server/export/docx/a.cpp', 'for (const notice& one : of.notices) print(one);'), PASSES);
  assert.deepEqual(checkSource('server/export/content/minutes.cpp', 'use(round.annulled_options);'), PASSES);
});
