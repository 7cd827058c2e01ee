// Sealed rounds in handwritten logs of version 11.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { compareRounds } from '../../recount/compare.js';
import { replay } from '../../recount/replay.js';
import { describeVotes } from '../../recount/results.js';

const options = ['A', 'B'].map((id) => ({ id, text: id }));

/** A log with one vote, whose smallest group is 3. */
class Log {
  /** @type {string[]} */
  lines = [];
  round = 1;
  closed = 0;
  listed = 0;

  /** @param {object} [vote] @param {object} [agenda] */
  constructor(vote, agenda, format = 11) {
    const items = [{ id: 'vote', kind: 'vote', title: 'Sample', method: 'plurality', options, ...vote }],
      groups = ['a', 'b', 'c'].map((id) => ({ id, name: id })),
      settings = { group_limit: 3 };
    this.add('workshop', { code: '482913', format, agenda: { title: 'Sample', groups, settings, items, ...agenda } });
    this.open();
  }

  /** @param {string} type @param {object} [fields] */
  add(type, fields) {
    this.lines.push(JSON.stringify({ entry: this.lines.length + 1, type, item: 'vote', round: this.round, ...fields }));
    return this;
  }

  open() {
    return this.add('open', { sealed: true });
  }

  /** @param {string} groups a letter for each voter, or `-` for no group */
  cast(groups) {
    for (const [at, letter] of [...groups].entries()) {
      const group = letter === '-' ? undefined : letter;
      this.add('sealed', { voter: `v${at}`, once: `once-${this.lines.length}`, group, sealed: 'AAAA' });
    }
    return this;
  }

  /** @param {object} [fields] */
  close(fields) {
    this.closed = this.add('close', fields).lines.length;
    this.listed = 0;
    return this;
  }

  /** @param {number} many @param {string | undefined} group @param {object} [fields] */
  list(many, group, fields) {
    for (let left = many; left > 0; left--)
      this.add('opened', {
        ...{ n: ++this.listed, code: '7K2M-94QD', close: this.closed, group, ballot: { choice: 'A' } },
        ...fields,
      });
    return this;
  }

  get book() {
    return replay(this.lines.join('\n'));
  }

  get refused() {
    return this.book.refusals.map(({ type }) => type);
  }

  /** @returns {any} the latest round, as the results have it */
  get described() {
    return describeVotes(this.book)[0].rounds[this.round - 1];
  }

  get groups() {
    return this.described.groups.map((/** @type {any} */ { id, ballots }) => `${id} ${ballots}`);
  }
}

/** @param {object} [vote] @param {object} [agenda] @param {number} [format] */
const secret = (vote, agenda, format) => new Log({ secrecy: 'secret', ...vote }, agenda, format);
const OF_SECRET = { close: undefined };

test('an open anonymous round has only its turnout, and only that is compared', () => {
  const log = new Log().cast('aab').cast('b');
  assert.deepEqual([log.described.ballots, log.described.result], [3, undefined]);
  /** @param {object[]} rounds */
  const differences = (rounds) =>
    compareRounds(log.book, /** @type {any} */ ({ items: [{ id: 'vote', rounds }] })).flatMap((verdict) =>
      verdict.differences.map(({ what }) => what),
    );
  assert.deepEqual(differences([{ ...log.described, result: { scores: { A: 1 } } }]), []);
  assert.deepEqual(differences([{ ...log.described, ballots: 2 }]), ['ballots']);
  assert.deepEqual(differences([]), ['round']);
});

test('a sealed ballot needs a known group, and a secret one must have none', () => {
  assert.deepEqual(new Log().cast('ax-').refused, ['sealed', 'sealed']);
  assert.deepEqual(secret().cast('a-').refused, ['sealed']);
});

test('named votes and group work are never sealed', () => {
  for (const vote of [{ secrecy: 'named' }, { method: 'sheets' }]) assert.deepEqual(new Log(vote).refused, ['open']);
});

test('a small group is listed with the next smallest', () => {
  const log = new Log().cast('aaaabbbc').close().list(4, 'a').list(3, 'others');
  assert.deepEqual([log.described.result, log.described.check], [undefined, undefined]);
  log.list(1, 'others');
  assert.deepEqual([log.refused, log.groups], [[], ['a 4', 'others 4']]);
  assert.match(log.described.check, /^\w{4}-\w{4}$/);
});

test('a group is listed with exactly as many ballots as it sealed', () => {
  const closed = () => new Log().cast('aaaabbbc').close();
  assert.deepEqual(closed().list(5, 'a').refused, ['opened']);
  assert.deepEqual(closed().list(5, 'others').refused, ['opened']);
  for (const group of ['b', 'c', undefined]) assert.deepEqual(closed().list(1, group).refused, ['opened']);
});

test('merged groups keep their names only if they weigh differently', () => {
  /** @param {object} group_weights */
  const closed = (group_weights) => new Log({ params: { group_weights } }).cast('aaaabbbc').close().list(4, 'a');
  const equal = closed({ b: 2, c: 2 }).list(4, 'others');
  assert.deepEqual([equal.refused, equal.described.result.scores.A], [[], '12']);
  const different = closed({ b: 2, c: 5 }).list(3, 'b').list(1, 'c');
  assert.deepEqual([different.refused, different.described.result.scores.A, different.groups], [[], '15', []]);
  assert.deepEqual(closed({ b: 2, c: 5 }).list(1, 'others').refused, ['opened']);
});

test('reopening discards the list, and the next one must name its own close', () => {
  const log = new Log().cast('aaa').close().list(3, 'a'),
    stale = { close: log.closed };
  assert.deepEqual([log.open().described.result, log.described.check], [undefined, undefined]);
  log.cast('aaaa').close().list(1, 'a', stale);
  log.listed = 0;
  log.list(4, 'a', { ballot: { choice: 'B' } });
  assert.deepEqual([log.refused, log.described.result.scores], [['opened'], { A: '0', B: '4' }]);
  assert.equal(log.book.items.get('vote')?.rounds[0].has_other_winners, true);
});

test('a second list merges the same groups, although another is now smaller', () => {
  const log = new Log().cast('aaaabbbc').close().list(4, 'a').list(4, 'others');
  log.open().cast('aaaabbbcbb').close().list(4, 'a').list(6, 'others');
  assert.deepEqual([log.refused, log.groups], [[], ['a 4', 'others 6']]);
});

test('a second list does not name the groups of a few late ballots', () => {
  const log = new Log().cast('aaabbbccc').close().list(3, 'a').list(3, 'b').list(3, 'c').open();
  for (const group of 'abc') log.add('sealed', { voter: `late-${group}`, once: group, group, sealed: 'AAAA' });
  log.close().list(3, 'a').list(3, 'b').list(3, 'c').list(3, 'others');
  assert.deepEqual([log.refused, log.groups], [[], ['a 3', 'b 3', 'c 3', 'others 3']]);
  assert.deepEqual(log.described.groups.at(-1).merged, ['.reopened']);
  assert.deepEqual(log.open().close().list(4, 'a').refused, ['opened']);
});

test('a round is not reopened while it is listed, or after archiving', () => {
  const closed = () => new Log().cast('aaa').close();
  assert.deepEqual(closed().list(2, 'a').open().refused, ['open']);
  assert.deepEqual(closed().list(3, 'a').add('archive').add('unarchive').open().refused, ['open']);
});

test('late joiners are excluded only from a secret round', () => {
  const late = { since: 2, without: ['v0'] };
  assert.deepEqual(new Log().cast('aaaa').add('exclude', late).refused, ['exclude']);
  assert.equal(secret().cast('----').add('exclude', late).described.ballots, 3);
});

test('an idea is sorted while its ballot is still sealed', () => {
  const log = new Log({ method: 'words', options: [] }).cast('a');
  log.add('sort', { options: ['Water'], what: { topic: 't', new: true } });
  log.close().list(1, 'others', { ballot: { words: ['Water'] } });
  assert.deepEqual([log.refused, log.described.result.topics[0].terms], [[], ['water']]);
});

test('`before` links the ratings of two Delphi rounds', () => {
  const log = new Log({ method: 'delphi', params: { min: 1, max: 9 } }).cast('aaa').close();
  for (const A of [1, 5, 9]) log.list(1, 'a', { ballot: { scores: { A } } });
  log.add('round').round = 2;
  log.open().cast('aaaa').close();
  for (const before of [3, 2, 7, undefined]) log.list(1, 'a', { ballot: { scores: { A: 5 } }, before });
  const { both, changed } = log.described.result.shift.A;
  assert.deepEqual([log.refused, String(both), String(changed)], [[], '2', '1']);
});

test('a secret round below the minimum is withheld, and can be reopened until it is listed', () => {
  const log = secret().cast('--').close();
  assert.equal(log.described.result.decision.is, 'withheld');
  log.open().cast('---').close().list(3, undefined, OF_SECRET);
  assert.deepEqual([log.refused, log.described.result.scores.A], [[], '3']);
  assert.deepEqual(
    log.described.notices.map((/** @type {any} */ { kind }) => kind),
    ['reopened'],
  );
  assert.deepEqual(log.open().refused, ['open']);
  assert.deepEqual(secret({}, {}, 10).cast('--').close().add('format', { version: 11 }).open().refused, ['open']);
});

test('a secret round below the minimum is listed if everyone has voted', () => {
  /** @param {Log} log */
  const isWithheld = (log) => log.described.result?.decision.is === 'withheld';
  const settings = { group_limit: 5 };
  assert.ok(!isWithheld(secret({}, { settings }).cast('---').close({ present: 3 })));
  assert.ok(isWithheld(secret({}, { settings }).cast('---').close({ present: 4 })));
  assert.ok(isWithheld(secret({}, { settings }).cast('--').close({ present: 2 })));
  assert.ok(isWithheld(secret({}, { settings }, 10).cast('---').close({ present: 3 })));
  const committee = { settings, meeting: { members: 2 } };
  assert.ok(!isWithheld(secret({ decides: true }, committee).cast('--').close()));
  assert.ok(isWithheld(secret({ decides: false }, committee).cast('--').close()));
});

test('a secret ballot is listed without a group or a close', () => {
  assert.deepEqual(secret().cast('---').close().list(1, undefined).refused, ['opened']);
  assert.deepEqual(secret().cast('---').close().list(1, 'a', OF_SECRET).refused, ['opened']);
});

test('a round that is annulled while open is listed unless it is secret', () => {
  const reason = { text: 'A sample reason' },
    unread = secret().cast('----').add('void', reason).list(1, undefined, OF_SECRET).add('restore');
  assert.deepEqual([unread.refused, unread.described.ballots], [['opened', 'restore'], 4]);
  assert.deepEqual([unread.described.result.decision.is, unread.described.result.turnout.counted], ['void', '0']);
  const older = secret({}, {}, 10).cast('---').add('void', reason).list(3, undefined, OF_SECRET).add('restore');
  assert.deepEqual(older.refused, []);
  const anonymous = new Log().cast('aaa').add('void', reason);
  anonymous.list(3, 'a', { close: anonymous.lines.length }).add('restore');
  assert.deepEqual([anonymous.refused, anonymous.described.result.scores.A], [[], '3']);
});
