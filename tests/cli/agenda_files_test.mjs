// An agenda file as people really save it reads like a clean one, on the command line and through the API.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { agendaOf, poll } from '../support/agenda.mjs';
import { admin, readJson } from '../support/http.mjs';
import { program, runAsync, scratchFolder } from '../support/program.mjs';
import { startProcess } from '../support/server.mjs';

const agenda = agendaOf([poll('one')], { title: { ar: 'ورشة\u200f تجريبية', en: 'Sample' }, languages: ['ar', 'en'] });
const clean = JSON.stringify(agenda, null, 2);
const variants = {
  clean,
  'byte-order mark and CRLF': `\ufeff${clean.replaceAll('\n', '\r\n')}`,
};
const windows1256 = Buffer.concat([
  Buffer.from('{\n"title": "'),
  Buffer.from([0xe6, 0xd1, 0xd4, 0xc9]),
  Buffer.from('"}'),
]);

test('all variants of a file are one workshop, and give the same agenda through the API', async (t) => {
  const { path } = scratchFolder(),
    files = Object.entries(variants).map(
      ([name, content]) => (writeFileSync(join(path, name), content), join(path, name)),
    ),
    { ready, workshop } = await startProcess(t, [...files, '--data', join(path, 'data')]);
  assert.deepEqual(
    ready.workshops.map(({ title }) => title),
    [agenda.title],
  );
  const expected = await readJson(workshop, 'agenda.json'),
    post = async (content) => (await admin(ready, 'workshops', Buffer.from(content))).json();
  for (const [name, content] of Object.entries({ ...variants, 'capital letters': clean.replace('"ar":', '"AR":') }))
    assert.deepEqual(await readJson({ listen: ready.listen, ...(await post(content)) }, 'agenda.json'), expected, name);
  assert.match((await post(windows1256)).error.text, /line 2, column 11.*save it as UTF-8/);
});

const refused = {
  'Windows-1256': [windows1256, /is not UTF-8 text \(line 2, column 11\); save it as UTF-8/],
  'UTF-16': [Buffer.from(`\ufeff${clean}`, 'utf16le'), /is not UTF-8 text .*; save it as UTF-8/],
  'UTF-16 without a byte-order mark': [Buffer.from(clean, 'utf16le'), /is not UTF-8 text .*; save it as UTF-8/],
  'no-break spaces': [clean.replaceAll('  ', '\u00a0\u00a0'), /line 2, column 1: character U\+00A0/],
};
for (const [name, [content, message]] of Object.entries(refused))
  test(`a file with ${name} is refused with the cause`, async () => {
    const { path } = scratchFolder(),
      file = join(path, 'agenda.json');
    writeFileSync(file, content);
    const { code, stderr } = await runAsync(['serve', file, '--listen', '127.0.0.1:0', '--data', path]);
    assert.equal(code, 2);
    assert.match(stderr, message);
  });

test('a file whose name is not UTF-8 is served', () => {
  const { path } = scratchFolder();
  writeFileSync(Buffer.concat([Buffer.from(`${path}/`), Buffer.from([0xcc, 0xcf]), Buffer.from('.json')]), clean);
  // Node.js cannot pass such an argument, so a shell finds the file. The missing second file ends the start.
  const script = 'exec "$0" serve "$1"/*.json "$1/missing" --data "$1/data" --listen 127.0.0.1:0';
  assert.match(spawnSync('sh', ['-c', script, program, path], { encoding: 'utf8' }).stderr, /missing cannot be read/);
  assert.match(spawnSync(program, ['keys', '--data', join(path, 'data')], { encoding: 'utf8' }).stdout, /join code/);
});

test('an unknown command is named, with the commands that exist', async () => {
  const { code, stderr } = await runAsync(['serv', 'agenda.json']);
  assert.equal(code, 2);
  assert.match(stderr, /"serv" is not a command\. The commands are: serve, .*verify/);
});
