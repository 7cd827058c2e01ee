import test from 'node:test';
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { compareRounds } from '../../recount/compare.js';
import { createTree, shortCode } from '../../shared/merkle.js';
import { countRound } from '../../recount/round.js';
import { replay } from '../../recount/replay.js';
import { describeVotes } from '../../recount/results.js';
import { agenda, ballot, close, events, log, open } from './small_log.js';

test('the last ballot of a voter counts, while the round is open, and entries that the rules refuse are named', () => {
  const book = replay(log(events).join('\n') + '\n');
  const rounds = book.items.get('first')?.rounds ?? [];
  assert.deepEqual(
    [...rounds[0].ballots].map(([voter, cast]) => [voter, cast.ballot]),
    [
      ['v1', { choice: 'B' }],
      ['v2', { choice: 'B' }],
      ['v3', {}],
    ],
  );
  assert.equal(rounds[0].superseded, 1);
  assert.deepEqual([...rounds[1].ballots.keys()], ['v1']);
  assert.equal(book.participants, 2);
  assert.deepEqual(book.faults, []);
  assert.deepEqual(
    book.refusals.map(({ entry, reason }) => [entry, reason]),
    [
      [2, 'not-open'],
      [7, 'group-needed'],
      [12, 'invalid-ballot'],
      [14, 'closed'],
      [17, 'wrong-round'],
    ],
  );
});

test('group weights of the agenda count in the whole and not inside a group', () => {
  const book = replay(log(events).join('\n'));
  const item = /** @type {import('../../recount/replay.js').Item} */ (book.items.get('first'));
  assert.deepEqual(countRound(item, item.rounds[0])?.scores, { A: '0', B: '3' });
  assert.deepEqual(countRound(item, item.rounds[0], ['g2'])?.scores, { A: '0', B: '1' });
});

test('where groups weigh their share, a ballot of a group without a weight is refused', () => {
  const params = { group_mode: 'share', group_weights: { g2: '1' } };
  const shares = { ...agenda, items: [{ ...agenda.items[1], params }] };
  const all = [open, ballot('v1', 'A'), ballot('v2', 'B', { group: 'g2' })];
  const lines = [{ type: 'workshop', code: '482913', agenda: shares }, ...all].map((event, index) =>
    JSON.stringify({ entry: index + 1, ...event }),
  );
  const book = replay(lines.join('\n'));
  assert.deepEqual(
    book.refusals.map(({ entry, reason }) => [entry, reason]),
    [[3, 'invalid-ballot']],
  );
  assert.deepEqual([...(book.items.get('first')?.rounds[0].ballots.keys() ?? [])], ['v2']);
});

test('what is void is counted all the same, is closed for good, and can stand again', () => {
  const nullify = { type: 'void', by: 'facilitator', id: 'void-0001', item: 'first', round: 1, text: 'guests voted' };
  const of_option = { ...nullify, id: 'void-0002', option: 'A' };
  const restore = { type: 'restore', by: 'facilitator', id: 'back-0001', item: 'first', round: 1 };
  const acts = [
    nullify,
    open,
    { ...of_option, id: 'void-0003' },
    ballot('v1', 'A'),
    { ...nullify, id: 'void-0004', text: undefined },
    { ...nullify, id: 'void-0005' },
    ballot('v2', 'B'),
    { ...open, id: 'open-0009' },
    of_option,
    { ...of_option, id: 'void-0006', option: 'Z' },
  ];
  const book = replay(log(acts).join('\n'));
  const [round] = book.items.get('first')?.rounds ?? [];
  assert.equal(round.status, 'closed');
  assert.match(round.check ?? '', /^[0-9A-Z]{4}-[0-9A-Z]{4}$/);
  assert.equal(round.void, 'guests voted');
  assert.deepEqual([...round.void_options], [['A', 'guests voted']]);
  assert.equal(round.ballots.size, 1);
  assert.deepEqual(
    book.refusals.map(({ entry, reason }) => [entry, reason]),
    [
      [2, 'not-open'],
      [4, 'bad-act'],
      [6, 'bad-act'],
      [8, 'closed'],
      [9, 'bad-act'],
      [11, 'bad-act'],
    ],
  );
  const again = replay(
    log([...acts, restore, { ...restore, id: 'back-0002', option: 'A' }, { ...restore, id: 'back-0003' }]).join('\n'),
  );
  const [stands] = again.items.get('first')?.rounds ?? [];
  assert.equal(stands.void, undefined);
  assert.equal(stands.void_options.size, 0);
  assert.deepEqual(again.refusals.at(-1), { entry: 14, type: 'restore', item: 'first', reason: 'bad-act' });
});

test('the check code is that of the tree right after the close', () => {
  const lines = log(events);
  const tree = createTree();
  for (const line of lines.slice(0, 13)) tree.add(line);
  const book = replay(lines.join('\n'));
  assert.equal(book.items.get('first')?.rounds[0].check, shortCode(tree.root()));
  const changed = lines.map((line, index) => (index === 6 ? line.replace('08:00', '08:01') : line));
  assert.notEqual(
    replay(changed.join('\n')).items.get('first')?.rounds[0].check,
    book.items.get('first')?.rounds[0].check,
  );
});

test('a missing or broken line is a fault', () => {
  const lines = log(events);
  assert.deepEqual(
    replay([...lines.slice(0, 3), ...lines.slice(4)].join('\n')).faults.map((fault) => [fault.line, fault.reason]),
    [[4, 'out-of-order']],
  );
  assert.deepEqual(replay(`${lines[0]}\n{"entry":`).faults, [{ line: 2, reason: 'not-json' }]);
  assert.equal(replay('').faults[0].reason, 'no-workshop');
});

test('acts on the agenda: add in its place, replace without ballots, remove, amend', () => {
  const what = {
    id: 'new',
    kind: 'vote',
    title: 'New',
    method: 'dots',
    params: { dots: 3 },
    options: [{ id: 'x', text: 'x' }],
  };
  const book = replay(
    log([
      { type: 'add', what, after: 'intro' },
      { type: 'replace', item: 'new', what: { ...what, title: 'Newer' } },
      open,
      ballot('v1', 'A'),
      { type: 'replace', item: 'first', what: { ...what, id: 'first' } },
      { type: 'remove', item: 'first' },
      { type: 'remove', item: 'intro' },
      { type: 'amend', item: 'first', option: 'A', text: 'aa' },
    ]).join('\n'),
  );
  assert.deepEqual([...book.items.keys()], ['new', 'first']);
  assert.equal(book.items.get('new')?.title, 'Newer');
  assert.deepEqual(
    book.items.get('first')?.options.map((option) => option.text),
    ['aa', 'b'],
  );
  assert.deepEqual(
    book.refusals.map((refusal) => refusal.reason),
    ['has-ballots', 'has-ballots'],
  );
});

/** The results that a right server shows for `events`. */
function wall() {
  const book = replay(log(events).join('\n'));
  return structuredClone({ code: '482913', entry: book.entries, items: describeVotes(book) });
}

test('rows equal wall, also while a round is open and more ballots have come since', () => {
  const later = [...log(events), ...log([...events, ballot('late', 'B', { round: 2 })]).slice(-1)];
  const verdicts = compareRounds(replay(later.join('\n'), wall().entry), wall());
  assert.deepEqual(
    verdicts.map(({ item, round, differences }) => [item, round, differences]),
    [
      ['first', 1, []],
      ['first', 2, []],
    ],
  );
  const kindsAfter = (lines) => compareRounds(replay(lines.join('\n')), wall())[1].differences.map(({ what }) => what);
  assert.deepEqual(
    [...new Set(kindsAfter(later))],
    ['ballots', 'attendance'],
    'only the turnout of an open round is compared',
  );
  const closed = kindsAfter(
    log([...events, ballot('late', 'B', { round: 2 }), { type: 'close', item: 'first', round: 2 }]),
  );
  for (const what of ['ballots', 'decision', 'score', 'winners', 'ranking', 'tie', 'base', 'turnout-ballots', 'figure'])
    assert.ok(closed.includes(what), what);
});

test('every number that differs is named with both values', () => {
  const book = replay(log(events).join('\n'));
  const wrong = wall();
  wrong.items[0].rounds[0].result.scores.B = 4;
  wrong.items[0].rounds[0].check = '0000-0000';
  const [{ differences }] = compareRounds(book, wrong);
  assert.deepEqual(
    differences.map(({ what, option, shown }) => [what, option, shown]),
    [
      ['check', undefined, '0000-0000'],
      ['score', 'B', 4],
    ],
  );
  wrong.items[0].rounds.pop();
  assert.deepEqual(compareRounds(book, wrong)[1].differences, [{ what: 'round', log: true, shown: false }]);
});

// Three entries as a download ends with them; the hashes are computed here by Node's own SHA-256.
test('the end of a download is compared with its entries, and is no entry itself', () => {
  const lines = log(events.slice(0, 2));
  const sha = (/** @type {Buffer[]} */ ...parts) => createHash('sha256').update(Buffer.concat(parts)).digest();
  const leaves = lines.map((line) => sha(Buffer.of(0), Buffer.from(line)));
  const root = sha(Buffer.of(1), sha(Buffer.of(1), leaves[0], leaves[1]), leaves[2]);
  const list = JSON.stringify({ first: 1, leaves: Buffer.concat(leaves).toString('base64'), type: 'leaves' });
  const closing = JSON.stringify({
    key: 'sawt/482913+0+A',
    note: `sawt/482913\n3\n${root.toString('base64')}\n\n— sawt/482913 AAAA\n`,
    type: 'checkpoint',
  });
  const faults = (/** @type {string[]} */ ...file) => replay(file.join('\n')).faults;
  const book = replay([...lines, list, closing].join('\n'));
  assert.equal(book.entries, 3);
  assert.deepEqual(book.faults, []);
  assert.deepEqual(faults(lines[0], lines[1], lines[2].replace('open-0001', 'open-0009'), list, closing), [
    { line: 4, reason: 'other-leaf' },
    { line: 5, reason: 'other-root' },
  ]);
  assert.deepEqual(faults(...lines, list, closing.replace('\\n3\\n', '\\n4\\n')), [{ line: 5, reason: 'other-root' }]);
  assert.deepEqual(replay([...lines, list, closing].join('\n'), 2).faults, []);
});

test('a round can be named as the one that stands, once it is closed and has a counted ballot', () => {
  const stands = (/** @type {string} */ id, /** @type {number} */ round) => ({
    type: 'stands',
    by: 'facilitator',
    id,
    item: 'first',
    round,
  });
  const again = { type: 'round', by: 'facilitator', id: 'round-001', item: 'first' };
  const twice = [
    open,
    { type: 'join', participant: 'p1', group: 'g1' },
    ballot('v1', 'A'),
    stands('stands-01', 1), // still open
    { ...close, voters: { all: 7 } },
    again,
    { ...open, id: 'open-0002', round: 2 },
    ballot('v1', '', { round: 2, id: 'blank-00001' }),
    { ...close, id: 'close-002', round: 2 },
    stands('stands-02', 2), // nobody has chosen anything
    stands('stands-03', 1),
    stands('stands-04', 1), // as it is already
    stands('stands-05', 3), // there is none
  ];
  const book = replay(log(twice).join('\n'));
  assert.deepEqual(
    book.refusals.map(({ entry, reason }) => [twice[entry - 2].id, reason]),
    ['stands-01', 'stands-02', 'stands-04', 'stands-05'].map((id) => [id, 'bad-act']),
  );
  assert.deepEqual(
    book.items.get('first')?.rounds.map(({ attendance }) => attendance.all),
    [7, 1],
    'who could vote is fixed at the close',
  );
});

test('who came too late is not counted: behind a locked door, or after the moment that was chosen', () => {
  const came = (/** @type {string} */ participant) => ({ type: 'join', participant, group: 'g1' });
  let acts = 0;
  const act = (/** @type {string} */ type, /** @type {object} */ more = {}) => ({
    type,
    by: 'facilitator',
    id: `late-${(acts += 1)}`,
    ...more,
  });
  const ghosts = { item: 'first', round: 1, since: 5, without: ['v2', 'v3'] };
  const day = [
    open,
    came('p1'), // entry 3
    ballot('v1', 'A'),
    came('p2'), // entry 5
    ballot('v2', 'B'),
    came('p3'),
    ballot('v3', 'B'),
    act('exclude', ghosts), // still open
    close,
    act('exclude', { ...ghosts, without: ['v2', 'v9'] }), // nobody of that name
    act('exclude', ghosts),
    act('lock', { since: 5 }),
    came('p4'),
  ];
  const book = replay(log(day).join('\n')),
    item = /** @type {import('../../recount/replay.js').Item} */ (book.items.get('first'));
  assert.equal(countRound(item, item.rounds[0])?.turnout.ballots, '1');
  assert.equal(describeVotes(book)[0].rounds[0].voters, 1);
  assert.equal(book.participants, 1);
  assert.deepEqual(
    book.refusals.map(({ entry, reason }) => [entry, reason]),
    [
      [9, 'bad-act'],
      [11, 'bad-act'],
      [14, 'door-locked'],
    ],
  );
  const again = replay(log([...day, act('exclude', { item: 'first', round: 1 })]).join('\n')).items.get('first');
  assert.equal(again && countRound(again, again.rounds[0])?.turnout.ballots, '3');
});

test('raised hands are ballots of no group; the last number of an option counts, until the close', () => {
  const hands = (/** @type {string} */ option, /** @type {number} */ count, /** @type {string} */ id) => ({
    type: 'hands',
    by: 'facilitator',
    id,
    item: 'first',
    option,
    count,
  });
  const book = replay(
    log([
      hands('A', 2, 'hands-001'),
      open,
      hands('A', 14, 'hands-002'),
      ballot('v1', 'B', { channel: 'tablet' }),
      hands('A', 12, 'hands-003'),
      hands('B', 3, 'hands-004'),
      hands('B', 0, 'hands-005'),
      hands('C', 1, 'hands-006'),
      close,
      hands('A', 1, 'hands-007'),
    ]).join('\n'),
  );
  const item = /** @type {import('../../recount/replay.js').Item} */ (book.items.get('first')),
    [round] = item.rounds;
  assert.deepEqual(countRound(item, round)?.scores, { A: '12', B: '1' });
  assert.equal(countRound(item, round)?.turnout.ballots, '13');
  assert.deepEqual(countRound(item, round, [''])?.scores, { A: '12', B: '0' });
  assert.deepEqual(
    book.refusals.map(({ entry, reason }) => [entry, reason]),
    [
      [2, 'not-open'],
      [9, 'bad-act'],
      [11, 'closed'],
    ],
  );
});
