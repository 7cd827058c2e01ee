import assert from 'node:assert/strict';
import { test } from 'node:test';

import { findTopics, similarTopic } from '../../desk/board/finding.js';
import { boardCommand } from '../../desk/board/keys.js';
import { positionsOf } from '../../desk/board/model.js';
import { REACTION_MS, createSession } from '../../desk/board/session.js';
import { termHash } from '../../shared/term_of.js';

const idea = (term, more) => ({ term, text: term, count: 1, ...more });

/** A session whose server answers only when the test does. */
function opened(ideas, page = 'one', colleagues = []) {
  const world = { now: 0, asked: [], hear: (message) => message };
  const desk = {
    page,
    send() {},
    reportWork() {},
    colleagues: () => colleagues.map((one) => ({ task: 'sorting', item: 'ideas', round: 1, ...one })),
    clock: () => world.now,
    onMessage: (listener) => (world.hear = listener),
    ask: (command) => new Promise((answer) => world.asked.push({ command, answer })),
  };
  const session = createSession(/** @type {any} */ (desk), 'ideas', 1, new Map()),
    tell = (message) => world.hear({ type: 'board', item: 'ideas', round: 1, entry: 5, ...message });
  session.open();
  tell({ whole: true, ideas });
  return { session, view: session.view, world, tell };
}

test('the next idea comes before the server answers, and a refused one returns with the reason', async () => {
  const { session, view, world } = opened(['a', 'b', 'c'].map((term) => idea(term)));
  session.create('Title');
  const second = session.put(view.topics[0]);
  assert.deepEqual([view.current?.term, view.topics[0].text, view.topics[0].count], ['c', 'Title', 2]);
  world.asked[1].answer({ done: false, text: 'Refused' });
  await second;
  assert.deepEqual([view.current?.term, view.unsorted.length, view.news.text], ['c', 2, 'Refused']);
  session.undo();
  assert.deepEqual([view.current?.term, view.topics, session.canUndo()], ['a', [], false]);
});

test('new ideas join the end, also after reconnecting, and postponed ones come last', () => {
  const { session, view, tell } = opened([idea('m'), idea('z')]);
  tell({ whole: true, ideas: [idea('a'), idea('m'), idea('z')] });
  session.later();
  assert.deepEqual(
    view.unsorted.map(({ term }) => term),
    ['z', 'a', 'm'],
  );
});

test('a press meant for an idea that has just gone does not sort the next one', () => {
  const { session, view, world, tell } = opened([idea('a'), idea('b')]);
  tell({ gone: ['a'] });
  session.create();
  assert.deepEqual([view.news.key, world.asked.length], ['board_withdrawn', 0]);
  world.now += REACTION_MS;
  session.create();
  assert.deepEqual(world.asked[0].command.options, ['b']);
});

test('two people start on different ideas', () => {
  const ideas = [idea('a'), idea('b')],
    start = (page, other) => opened(ideas, page, [other]).view.current?.term;
  assert.notEqual(start('one', { page: 'two' }), start('two', { page: 'one' }));
  for (const { term } of ideas) assert.notEqual(start('one', { page: 'two', detail: termHash(term) }), term);
});

test('beside a colleague, the queue shows what comes next, and an idea that was read stays', () => {
  const colleague = { page: 'two' },
    { session, view, world } = opened(
      [...'abcdef'].map((term) => idea(term)),
      'one',
      [colleague],
    );
  for (const { term } of session.queue()) {
    world.now += 2000;
    colleague.detail = termHash(term);
    world.hear({ type: 'room' });
    assert.equal(view.current?.term, term);
    session.create();
  }
  assert.equal(view.topics.length, 6);
});

test('an idea is offered only the topics of its category', () => {
  const { session, view } = opened(['good', 'bad', 'good'].map((id, at) => idea(`i${at}`, { categories: [id] })));
  session.create();
  assert.deepEqual([view.current?.term, view.positions.length], ['i2', 1]);
  session.put(view.topics[0]);
  assert.deepEqual([view.current?.term, view.positions], ['i1', []]);
});

test('a topic keeps its key when others go and come', () => {
  assert.deepEqual(positionsOf(['a', 'b', 'c'], ['a', 'c']), ['a', 'b', 'c']);
  assert.deepEqual(positionsOf(['a', 'b', 'c'], ['a', 'c', 'd', 'e']), ['a', 'd', 'c', 'e']);
});

test('the keys work on Arabic and French keyboards', () => {
  const presses = [
    [{ key: '٣', code: '' }, 3],
    [{ key: 'é', code: 'Digit2' }, 2],
    [{ key: '0', code: 'Numpad0' }, 'create'],
    [{ key: 'ArrowDown', code: 'Numpad2' }, 'later'],
    [{ key: 'ئ', code: 'KeyZ', ctrlKey: true }, 'undo'],
    [{ key: 'z', code: 'KeyW', ctrlKey: true }, 'undo'],
    [{ key: 'ت', code: 'KeyJ' }, 'search'],
  ];
  for (const [event, command] of presses) assert.equal(boardCommand(/** @type {any} */ (event)), command);
});

test('a topic is found without its article, and highlighted only for similar wording', () => {
  const topics = ['مختبر لفحص الجلود', 'تدريب الشباب'].map((text) => ({ id: text, text, count: 0, ideas: [] }));
  assert.deepEqual(findTopics(topics, 'التدريب'), [topics[1]]);
  assert.equal(similarTopic(topics, 'مختبر فحص'), topics[0].id);
  assert.equal(similarTopic(topics, 'قروض ميسرة'), undefined);
});
