// `sawt verify` and the verification page open the ZIP export, and call no file altered that is merely not a log.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { readDropped } from '../../web/check/dropped_file.js';
import { examine } from '../../web/check/examine.js';
import '../../web/test/unit/file_reader.js';
import { entries, logKey, seal } from '../../web/test/unit/sealed_log.js';
import { agendaOf, poll } from '../support/agenda.mjs';
import { need } from '../support/packages.mjs';
import { program, scratchFolder } from '../support/program.mjs';

const { zipSync } = need('fflate');
const folder = scratchFolder().path;

const key = logKey('482913');
const lines = entries([
  { type: 'workshop', code: '482913', agenda: agendaOf([poll('one')]) },
  { type: 'open', by: 'facilitator', id: 'open-one-01', item: 'one', round: 1 },
  { type: 'ballot', id: 'ballot-01', item: 'one', round: 1, voter: 'v1', channel: 'phone', ballot: { choice: 'a' } },
]);
const log = `${[...lines, ...seal(lines, key)].join('\n')}\n`;
const zip = (files, level = 6) =>
  Buffer.from(
    zipSync(Object.fromEntries(Object.entries(files).map(([name, text]) => [name, Buffer.from(text)])), { level }),
  );
const archive = zip({ 'sawt-482913/READ-ME.txt': 'Sample', 'sawt-482913/log.jsonl': log });

function saved(content, name = 'file') {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}
const verify = (file, words = ['--key', key.text], input) =>
  spawnSync(program, ['verify', file, ...words], { encoding: 'utf8', input });
const dropped = (content) => readDropped(new File([content], 'dropped'));

test('the log in a ZIP archive is verified', async () => {
  for (const content of [archive, zip({ 'log.jsonl': log, '__MACOSX/._log.jsonl': 'x' }, 0)]) {
    const { status, stdout } = verify(saved(content));
    assert.equal(status, 0);
    assert.match(stdout, /VERIFIED up to entry 3[^]*Only log.jsonl in this archive/);
    assert.equal(await (await dropped(content)).log.text(), log);
  }
  assert.equal(verify('-', undefined, archive).status, 0);
  assert.equal(verify(saved(zip({ 'log.jsonl': log.replace('"choice":"a"', '"choice":"b"') }))).status, 1);
});

test('an archive that is damaged, has no log or has two is refused with the cause', async () => {
  const wrong_checksum = Buffer.from(archive);
  for (const at of [archive.lastIndexOf('PK\x03\x04') + 14, archive.lastIndexOf('PK\x01\x02') + 16])
    wrong_checksum[at] ^= 1;
  for (const [content, message, problem] of [
    [archive.subarray(0, -100), /download it again/, 'archive_damaged'],
    [wrong_checksum, /download it again/, 'archive_damaged'],
    [zip({ 'report.html': '' }), /without a log.jsonl/, 'file_unknown'],
    [zip({ 'a/log.jsonl': log, 'b/log.jsonl': log }), /more than one log.jsonl/, 'file_unknown'],
  ]) {
    const { status, stdout, stderr } = verify(saved(content));
    assert.deepEqual([status, stdout], [2, '']);
    assert.match(stderr, message);
    assert.deepEqual(await dropped(content), { problem });
  }
});

test('a file that is not a log is not called altered', async () => {
  const reformatted = lines.map((line) => JSON.stringify(JSON.parse(line), null, 2)).join('\n');
  for (const content of [Buffer.alloc(5000), 'entry,type\n1,join\n', JSON.stringify(agendaOf([])), reformatted]) {
    const { status, stderr } = verify(saved(content));
    assert.equal(status, 2);
    assert.match(stderr, /is not a Sawt log/);
    assert.equal((await examine(new Blob([content]), {})).end, 'not-a-log');
  }
});

test('a key or checkpoint may bring spaces, direction marks and Windows line ends along', async () => {
  const file = saved(log),
    checkpoint = key.checkpoint(lines).replaceAll('\n', '\r\n');
  for (const pasted of [`${key.text} `, `\u200e${key.text}\u200f`, `\u00a0\u202a${key.text}\u202c\r\n`])
    assert.equal(verify(file, ['--key', pasted]).status, 0, pasted);
  assert.equal(verify(file, ['--checkpoint', ` \u200e${checkpoint}\r\n`]).status, 0);
  const marked = (text, encoding) => Buffer.from(`\ufeff${text}`, encoding),
    as_files = ['--key', saved(marked(key.text), 'key'), '--checkpoint', saved(marked(checkpoint), 'checkpoint')];
  assert.equal(JSON.parse(verify(file, [...as_files, '--json']).stdout).kept_checkpoint_matches, true);
  assert.deepEqual(await dropped(marked(checkpoint, 'utf16le')), { checkpoint: key.checkpoint(lines) });
});

const MAIL_PROGRAMS = {
  hyphen: (text) => text.replace('\u2014', '-'),
  'two hyphens': (text) => text.replace('\u2014', '--'),
  'en dash and non-breaking spaces': (text) => text.replace('\u2014', '\u2013').replaceAll(' ', '\u00a0'),
  quoted: (text) => `On Monday you wrote:\n${text.replace(/^/gm, '> > ')}Regards`,
  'rewrapped and quoted': (text) => text.replace(/.{40}/g, '$&\n').replace(/^/gm, '> '),
  'one line in quotation marks': (text) => `“${text.replace(/\s+/g, ' ')}”`,
  'double spaced': (text) => text.replaceAll('\n', '\n\n'),
};

test('a checkpoint that a mail program reformatted still proves the log, and still finds a forgery', async () => {
  const turned = lines.map((line) => line.replace('"choice":"a"', '"choice":"b"')),
    forged = saved(`${[...turned, ...seal(turned, key)].join('\n')}\n`, 'forged');
  for (const [name, reformat] of Object.entries(MAIL_PROGRAMS)) {
    const mailed = reformat(key.checkpoint(lines));
    assert.equal(verify(saved(log), ['--checkpoint', mailed]).status, 0, name);
    assert.equal(verify(forged, ['--checkpoint', mailed]).status, 1, name);
    const { checkpoint } = await dropped(mailed),
      onPage = async (text) => (await examine(new Blob([text]), { key: key.text, checkpoint })).finding;
    assert.equal((await onPage(log)).kept_matches, true, name);
    assert.equal((await onPage(readFileSync(forged))).verdict, 'altered', name);
  }
});

test('a damaged checkpoint cannot be read, and says nothing against the log', async () => {
  const whole = key.checkpoint(lines);
  for (const damaged of [whole.slice(0, -20), whole.replace('\n3\n', '\n2\n'), whole.split('\u2014')[0], 'Dear\nall']) {
    const { status, stdout, stderr } = verify(saved(log), ['--key', key.text, '--checkpoint', damaged]);
    assert.deepEqual([status, stdout], [2, ''], damaged);
    assert.match(stderr, /the checkpoint cannot be read/);
    const { finding } = await examine(new Blob([log]), { key: key.text, checkpoint: damaged });
    assert.deepEqual([finding.verdict, finding.bad_checkpoint], ['unproven', true], damaged);
  }
});

test('a huge file is refused by its size or its start, without being read', () => {
  const huge = saved('', 'huge');
  truncateSync(huge, 3e9); // sparse: it takes no disk space
  const serve = ['serve', '--log', 'memory', '--listen', '127.0.0.1:0', '--data', join(folder, 'data')];
  for (const [words, message] of [
    [['verify', huge], /is not a Sawt log/],
    [['verify', saved(log), '--key', huge], /has 3000000000 bytes; at most 65536/],
    [['verify', saved(log), '--checkpoint', huge], /has 3000000000 bytes; at most 65536/],
    [['count', huge], /has 3000000000 bytes/],
    [[...serve, huge], /has 3000000000 bytes; at most 1048576/],
    [[...serve, '--wifi-name', 'Hall', '--wifi-password-file', huge], /has 3000000000 bytes; at most 65536/],
  ]) {
    const { status, stderr } = spawnSync(program, words, { encoding: 'utf8' });
    assert.equal(status, 2, words.join(' '));
    assert.match(stderr, message);
  }
});
