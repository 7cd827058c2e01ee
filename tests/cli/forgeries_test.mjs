// A log is forged in every way that came to mind, and `sawt verify` and the page that checks must say the same of it, at the same entry.
//
//   SAWT_PROGRAM=… node --test tests/cli/forgeries_test.mjs

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';

import { readDropped } from '../../web/check/dropped_file.js';
import { examine } from '../../web/check/examine.js';
import { compareRounds } from '../../web/recount/compare.js';
import { replay } from '../../web/recount/replay.js';
import { createTree, leafHash, shortCode } from '../../web/shared/merkle.js';
import '../../web/test/unit/file_reader.js';
import { entries, logKey, seal } from '../../web/test/unit/sealed_log.js';
import { program, scratchFolder } from '../support/program.mjs';
import { foundByCommand, foundByPage } from './both_verifiers.mjs';

const options = ['a', 'b'].map((id) => ({ id, text: `Café ${id}` }));
const vote = (id) => ({ id, kind: 'vote', method: 'plurality', params: {}, title: id, options });
const act = (type, item) => ({ type, by: 'facilitator', id: `${type}-${item}-01`, item, round: 1 });
const ballot = (item, voter, choice) => ({
  ...{ type: 'ballot', id: `${item}-of-${voter}`, item, round: 1, voter, channel: 'phone', ballot: { choice } },
});
const voters = ['v1', 'v2', 'v3', 'v4', 'v5'];
const events = [
  {
    type: 'workshop',
    code: '482913',
    agenda: { sawt: 1, title: 'Sample', languages: ['en'], sample: true, items: [vote('one'), vote('two')] },
  },
  ...voters.map((_, i) => ({ type: 'join', participant: `p${i}` })),
  act('open', 'one'), // 7
  ...voters.map((voter, i) => ballot('one', voter, i < 3 ? 'a' : 'b')),
  act('close', 'one'), // 13
  act('open', 'two'),
  ...voters.map((voter, i) => ballot('two', voter, i < 2 ? 'a' : 'b')),
  act('close', 'two'), // 20
  act('reveal', 'two'),
];

const key = logKey('482913'),
  stranger = logKey('482913', 3),
  other = logKey('482914');
const log = entries(events),
  [list, end] = seal(log, key),
  file = [...log, list, end];
const ballotAt = 9; // the second one, by its entry

const codeAfter = (lines, size) => {
  const tree = createTree();
  lines.slice(0, size).forEach(tree.add);
  return shortCode(tree.root());
};
const wall = codeAfter(log, 20);
const turned = log.map((line) => line.replace('"choice":"a"', '"choice":"b"'));
const forged = [...turned, ...seal(turned, stranger)];
const until = (size, by = key) => [...log.slice(0, size), ...seal(log.slice(0, size), by)];

const text = (lines) => `${lines.join('\n')}\n`;
const utf16 = (content) => Buffer.from(`\ufeff${content.replaceAll('\n', '\r\n')}`, 'utf16le');
const at = (entry, change) => text(file.map((line, i) => (i === entry - 1 ? change(line) : line)));
const without = (...places) => text(file.filter((_, i) => !places.includes(i + 1)));
const put = (line, before) => text([...file.slice(0, before - 1), line, ...file.slice(before - 1)]);
const swapped = (one, two) =>
  text(file.map((line, i) => (i === one - 1 ? file[two - 1] : i === two - 1 ? file[one - 1] : line)));
const choice = (written) => (line) => line.replace('"choice":"a"', written);
const round = (written) => (line) => line.replace('"round":1', written);
const signed = (lines) => text([...lines, ...seal(lines, key)]);
const signedAs = (entry, change) => signed(log.map((line, i) => (i === entry - 1 ? change(line) : line)));
const followedBy = (event) => signed(entries([...events, event]));
const extra = (number) => entries([{ ...ballot('two', 'v9', 'a') }])[0].replace('"entry":1', `"entry":${number}`);

// What is given: the true key unless a row says otherwise.
const yours = { key: key.text };
const changed = [
  ['a vote turned', at(ballotAt, choice('"choice":"b"'))],
  ['another time', at(ballotAt, (line) => line.replace('08:00', '08:01'))],
  ['another voter', at(ballotAt, (line) => line.replace('"voter":"v2"', '"voter":"v9"'))],
  ['a member more', at(ballotAt, (line) => line.replace('"type"', '"twice":1,"type"'))],
  ['a number with a point', at(ballotAt, round('"round":1.0'))],
  ['a number with an exponent', at(ballotAt, round('"round":1e0'))],
  ['a number beyond 64 bits', at(ballotAt, round('"round":18446744073709551617'))],
  ['a letter as an escape', at(ballotAt, choice('"choice":"\\u0061"'))],
  ['a member twice, the later one turned', at(ballotAt, choice('"choice":"a","choice":"b"'))],
  ['a member twice, the earlier one turned', at(ballotAt, choice('"choice":"b","choice":"a"'))],
  ['a space', at(ballotAt, (line) => line.replace(':', ': '))],
  ['a space at the end', at(ballotAt, (line) => `${line} `)],
  [
    'members in another order',
    at(ballotAt, (line) => line.replace('"item":"one","round":1', '"round":1,"item":"one"')),
  ],
  ['letters and their marks apart', at(1, (line) => line.normalize('NFD'))],
  ['a character that is none', at(ballotAt, choice('"choice":"\0"'))],
  ['half a character', at(ballotAt, choice('"choice":"\\ud800"'))],
  ['one line end of Windows', at(ballotAt, (line) => `${line}\r`)],
  ['half a line', at(ballotAt, (line) => line.slice(0, 40))],
  ['100,000 levels', at(ballotAt, choice(`"choice":${'['.repeat(1e5)}${']'.repeat(1e5)}`))],
  ['five megabytes', at(ballotAt, choice(`"choice":"${'a'.repeat(5e6)}"`))],
].map(([name, forgery]) => [name, forgery, 'altered', name.startsWith('letters') ? 1 : ballotAt]);

const rows = [
  ...changed,
  ['the first entry dropped', without(1), 'altered', 1],
  ['a ballot dropped', without(ballotAt), 'altered', ballotAt],
  ['two ballots dropped', without(ballotAt, ballotAt + 1), 'altered', ballotAt],
  ['the last entry dropped', without(21), 'altered', 21],
  ['the list of leaves dropped', without(22), 'altered', null],
  ['the checkpoint dropped', without(23), 'altered', null],
  ['two neighbours swapped', swapped(ballotAt, ballotAt + 1), 'altered', ballotAt],
  ['the first two entries swapped', swapped(1, 2), 'altered', 1],
  ['two ballots far apart swapped', swapped(ballotAt, 18), 'altered', ballotAt],
  ['the last entry behind the list', swapped(21, 22), 'altered', 21],
  ['the list behind the checkpoint', swapped(22, 23), 'altered', null],
  ['a ballot twice', put(file[ballotAt - 1], ballotAt), 'altered', ballotAt],
  ['the last entry twice', put(file[20], 22), 'altered', 21],
  ['the list twice', put(list, 22), 'altered', null],
  ['the checkpoint twice', put(end, 23), 'altered', null],
  ['a ballot made up', put(extra(ballotAt), ballotAt), 'altered', ballotAt],
  ['a ballot made up behind the last entry', put(extra(22), 22), 'altered', 22],
  ['a ballot made up behind the checkpoint', text([...file, extra(22)]), 'altered', 22],
  ['a line of nonsense', put('nonsense', ballotAt), 'altered', ballotAt],
  ['a leaf changed in the list', at(22, (line) => line.replace(/(leaves":"..)./, '$1_')), 'altered', null],
  ['another root in the checkpoint', text([...log, list, seal(turned, key)[1]]), 'altered', null],
  ['a signature spoilt', at(23, (line) => line.replace(/.{8}\\n","type/, 'AAAAAA==\\n","type')), 'altered', null],
  ['the name of another key', at(23, (line) => line.replace(key.text, stranger.text)), 'altered', null],
  ['an old checkpoint at the end', text([...log, list, seal(log.slice(0, 13), key)[1]]), 'altered', 14],
  ['the checkpoint of another workshop', text([...log, ...seal(log, other)]), 'altered', null],
  ['a vote turned, and the list with it', text([...turned, seal(turned, key)[0], end]), 'altered', null],
  ['all turned and signed anew', text(forged), 'altered', null],
  ['the same, against a code from the wall', text(forged), 'altered', null, { knows: { code: wall } }],
  [
    'the same, against an old checkpoint',
    text(forged),
    'altered',
    null,
    { knows: { checkpoint: key.checkpoint(log.slice(0, 13)) } },
  ],
  ['the same, against nothing', text(forged), 'unproven', null, { knows: {} }],
  [
    'the same, against the key and the checkpoint of its own archive',
    text(forged),
    'unproven',
    null,
    { knows: { archive: stranger } },
  ],
  ['a log cut short, against the code of the last vote', text(until(13)), 'altered', null, { knows: { code: wall } }],
  [
    'a log cut short, against a later checkpoint',
    text(until(13)),
    'altered',
    14,
    { knows: { ...yours, checkpoint: key.checkpoint(log) } },
  ],
  ['a log cut short, which it cannot tell itself', text(until(13)), 'sound', null, { proven: 13 }],
  ['entries without an end', text(log), 'unproven', null, { knows: {} }],
  ['a byte-order mark', `\ufeff${text(file)}`, 'sound', null, { proven: 21 }],
  ['line ends of Windows', text(file).replaceAll('\n', '\r\n'), 'sound', null, { proven: 21 }],
  ['an empty line', put('', ballotAt), 'sound', null, { proven: 21 }],
  ['empty lines at the end', `${text(file)}\n \n`, 'sound', null, { proven: 21 }],
  ['no line feed at the end', file.join('\n'), 'sound', null, { proven: 21 }],
  ['an empty line, and a vote turned', `\n${at(ballotAt, choice('"choice":"b"'))}`, 'altered', ballotAt],
  ['a download that broke off in an entry', text(log).slice(0, -30), 'unproven', null, { knows: { code: wall } }],
  ['a download that broke off in the checkpoint', text(file).slice(0, -30), 'unproven', null],
  ['the same, and a vote turned', at(ballotAt, choice('"choice":"b"')).slice(0, -30), 'altered', ballotAt],
  [
    'line ends of Windows, and a vote turned',
    at(ballotAt, choice('"choice":"b"')).replaceAll('\n', '\r\n'),
    'altered',
    ballotAt,
  ],
  ['nothing', '', 'unproven', null, { knows: {} }],
  ['a line that is no entry, signed', signedAs(ballotAt, () => 'nonsense'), 'altered', ballotAt],
  ['a space, signed', signedAs(ballotAt, (line) => line.replace(':', ': ')), 'altered', ballotAt],
  ['half a character, signed', signedAs(ballotAt, choice('"choice":"\\ud800"')), 'altered', ballotAt],
  [
    'a ballot without its id, signed',
    signedAs(ballotAt, (line) => line.replace(/"id":"[^"]*",/, '')),
    'altered',
    ballotAt,
  ],
  ['a ballot dropped from entries without an end', text(log.filter((_, i) => i !== ballotAt - 1)), 'altered', ballotAt],
  [
    'a log signed anew, against its old checkpoint and the key',
    text(forged),
    'altered',
    null,
    { knows: { ...yours, checkpoint: key.checkpoint(log) } },
  ],
  // What is not forged.
  [
    'the true log, and a change to the plan, against the last code',
    followedBy({ type: 'plan', by: 'facilitator', id: 'plan-01', base: 0, set: { 'strategy:vision': 'New' } }),
    'sound',
    null,
    { knows: { code: wall }, proven: 20 },
  ],
  [
    'the true log, and an annulment, against the last code',
    followedBy({ ...act('void', 'two'), text: 'Why' }),
    'unproven',
    null,
    { knows: { code: wall }, proven: 20 },
  ],
  [
    'the true log, and a late ballot, against the last code',
    followedBy(ballot('two', 'v9', 'a')),
    'sound',
    null,
    { knows: { code: wall }, proven: 20 },
  ],
  ['the true log', text(file), 'sound', null, { proven: 21 }],
  ['the true log, against a code from the wall', text(file), 'sound', null, { knows: { code: wall }, proven: 20 }],
  [
    'the true log without its end, against that code',
    text(log),
    'sound',
    null,
    { knows: { code: wall.toLowerCase() }, proven: 20 },
  ],
  [
    'the true log, against the code of an earlier vote',
    text(file),
    'unproven',
    null,
    { knows: { code: codeAfter(log, 13) }, proven: 13 },
  ],
  ['the true log, against a receipt', text(file), 'unproven', null, { knows: { code: shortCode(leafHash(log[8])) } }],
  ['the true log, against nothing', text(file), 'unproven', null, { knows: {} }],
  ['the true log, against what lay beside it', text(file), 'unproven', null, { knows: { archive: key } }],
  ['the true log, against a code of another one', text(file), 'altered', null, { knows: { code: '7K2M-94QD' } }],
];

let folder;
before(() => (folder = scratchFolder()));
after(() => folder.remove());

/** What the program says of a file that lies in a folder with what came along. */
function verified(forgery, { key: known, code, checkpoint, archive }) {
  const lies = (name, content) => {
    writeFileSync(join(folder.path, name), content);
    return join(folder.path, name);
  };
  const words = ['verify', lies('log.jsonl', forgery), '--json'];
  if (known) words.push('--key', known);
  if (code) words.push('--code', code);
  if (checkpoint) words.push('--checkpoint', lies('checkpoint.txt', checkpoint));
  if (archive) {
    words.push('--key', lies('log-key.txt', `${archive.text}\n`));
    words.push('--checkpoint', lies('checkpoint.txt', archive.checkpoint(archive === key ? log : turned)));
  }
  const { status, stdout, stderr } = spawnSync(program, words, { encoding: 'utf8' });
  assert.equal(stderr, '');
  const found = JSON.parse(stdout);
  assert.equal(status, { sound: 0, altered: 1, unproven: 2 }[found.verdict]);
  return foundByCommand(found);
}

/** What the page says. */
async function onPage(forgery, { key: known, code, checkpoint, archive }) {
  const note = archive ? archive.checkpoint(archive === key ? log : turned) : checkpoint;
  return foundByPage(await examine(new Blob([forgery]), { key: known, code, checkpoint: note }));
}

test('there are more than fifty forgeries', () => assert.ok(rows.filter(([, , is]) => is !== 'sound').length > 50));

for (const [name, forgery, is, entry, { knows = yours, proven = 0 } = {}] of rows) {
  test(`${name}: ${is}${entry ? `, entry ${entry}` : ''}`, async () => {
    const told = verified(forgery, knows);
    assert.deepEqual([told.verdict, told.entry ?? null], [is, entry]);
    if (is !== 'altered') assert.equal(told.proven, proven);
    assert.deepEqual(await onPage(forgery, knows), told);
  });
}

// An anonymous Delphi vote of log version 11. Its first round is closed twice, and the groups b and c are merged.
const groups = ['a', 'a', 'a', 'b', 'b', 'c'];
const sealedRound = (number, id) => [
  { ...act('open', 'one'), id: `open-${id}-01`, round: number, sealed: true },
  ...groups.map((group, i) => ({
    ...{ type: 'sealed', item: 'one', round: number, voter: `v${i}`, once: `once-${id}-${i}` },
    ...{ channel: 'phone', group, sealed: 'AAAA' },
  })),
  { ...act('close', 'one'), id: `close-${id}-01`, round: number },
];
const listed = (number, close) =>
  groups.map((group, i) => ({
    ...{ type: 'opened', item: 'one', round: number, n: i + 1, code: `7K2M-100${i}`, close },
    ...{ group: group === 'a' ? 'a' : 'others', ballot: { scores: { a: i + number } } },
    ...(number > 1 && { before: 6 - i }),
  }));
const sealedEvents = [
  {
    ...events[0],
    format: 11,
    agenda: {
      ...events[0].agenda,
      groups: [...new Set(groups)].map((id) => ({ id, name: id })),
      settings: { group_limit: 3 },
      items: [{ ...vote('one'), method: 'delphi', params: { min: 1, max: 9 } }],
    },
  },
  ...sealedRound(1, 'first'),
  ...listed(1, 9), // from 10
  ...sealedRound(1, 'again'),
  ...listed(1, 23), // from 24
  { type: 'round', by: 'facilitator', id: 'round-one-01', item: 'one' },
  ...sealedRound(2, 'second'),
  ...listed(2, 38), // from 39
];
const sealedLog = entries(sealedEvents);

/** Its name, the entry and its new fields, and the first entry that is refused if the server's own key signs it. */
const forgedFields = [
  ['a sealed ballot of another group', 17, { group: 'b' }, 24],
  ['a sealed ballot of an unknown group', 22, { group: 'x' }, 22],
  ['a listed ballot of another group', 27, { group: 'a' }, 27],
  ['a listed ballot of a merged group', 29, { group: 'c' }, 29],
  ['a listed ballot without its group', 24, { group: undefined }, 24],
  ['a listed ballot of the earlier close', 24, { close: 9 }, 24],
  ['a listed ballot without its close', 24, { close: undefined }, 24],
  ['a link to a ballot that does not exist', 39, { before: 7 }, undefined],
  ['two links to one ballot', 39, { before: 5 }, undefined],
];

/** Both verifiers must accept the signature, refuse the same entries and count the same. @returns {Promise<number[]>} the refused entries */
async function refusedByBoth(lines) {
  const content = signed(lines),
    printed = JSON.parse(spawnSync(program, ['verify', '-', '--json', '--key', key.text], { input: content }).stdout),
    book = replay(content);
  assert.equal(printed.verdict, 'sound');
  assert.deepEqual(await onPage(content, yours), foundByCommand(printed));
  assert.deepEqual(
    compareRounds(book, printed.results).flatMap(({ differences }) => differences),
    [],
  );
  const refused = book.refusals.map(({ entry }) => entry);
  assert.equal(
    refused.length,
    Object.values(printed.counts.refused).reduce((sum, { count }) => sum + count, 0),
  );
  return refused;
}

test('the true log of a reopened anonymous vote has no refusal', async () =>
  assert.deepEqual(await refusedByBoth(sealedLog), []));

for (const [name, entry, fields, refused] of forgedFields) {
  const lines = entries(
    sealedEvents.map((event, i) => (i === entry - 1 ? JSON.parse(JSON.stringify({ ...event, ...fields })) : event)),
  );
  test(`${name}: altered, entry ${entry}`, async () => {
    const forgery = text([...lines, ...seal(sealedLog, key)]),
      told = verified(forgery, yours);
    assert.deepEqual([told.verdict, told.entry], ['altered', entry]);
    assert.deepEqual(await onPage(forgery, yours), told);
  });
  test(`${name}, signed`, async () => assert.equal((await refusedByBoth(lines))[0], refused));
}

test('neither gives a verdict on a log that an editor saved as UTF-16', async () => {
  for (const content of [utf16(text(file)), utf16(text(file)).swap16(), utf16(at(ballotAt, choice('"choice":"b"')))]) {
    assert.deepEqual(await readDropped(new Blob([content])), { problem: 'file_encoding' });
    const { status, stdout, stderr } = spawnSync(program, ['verify', '-'], { input: content, encoding: 'utf8' });
    assert.deepEqual([status, stdout], [2, '']);
    assert.match(stderr, /UTF-8/);
  }
});
