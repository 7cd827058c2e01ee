import test from 'node:test';
import assert from 'node:assert/strict';
import { createHand } from '../../desk/ideas/hand.js';
import { afterAct } from '../../desk/ideas/sorting.js';

// Sample ideas. A server that does as it is told, when it is let.
const TEXTS = ['test lab', 'laboratory for tests', 'young people', 'training of the young', 'a fair'];

function room(short = false) {
  let texts = short ? TEXTS.slice(0, 2) : TEXTS;
  /** @type {{act: any, answer: (done: boolean) => Promise<void>}[]} */
  const asked = [];
  let stacks = /** @type {string[][]} */ ([]),
    entry = 10;
  const it = {
    asked,
    /** @param {string} text is taken off the wall */
    cover(text) {
      texts = texts.filter((each) => each !== text);
    },
    /** @param {string[]} told */
    tell(told) {
      [texts, short] = [told, told !== TEXTS];
    },
    /** What another desk does. @param {any} act */
    other(act) {
      stacks = afterAct(stacks, act);
      entry += 1;
    },
    desk: /** @type {any} */ ({
      get state() {
        return {
          entry,
          items: { ideas: { id: 'ideas', round: 1, rounds: [{ round: 1, status: 'closed', ballots: 5, stacks }] } },
          tallies: {
            'ideas/1': {
              short,
              result: { scores: Object.fromEntries(texts.map((text) => [text, 1])), ranking: [texts] },
            },
          },
        };
      },
      perform: (/** @type {any} */ act) =>
        new Promise((resolve) => {
          asked.push({
            act,
            async answer(done) {
              if (done) it.other(act);
              resolve(done ? { done, entry } : { done, reason: 'not-allowed' });
              await new Promise(setImmediate);
            },
          });
        }),
    }),
  };
  const hand = createHand(it.desk, 'ideas', 1, new Set(), () => hand.read());
  assert.equal(hand.read(), true);
  return { it, hand, stacks: () => stacks };
}

const inHand = (/** @type {ReturnType<typeof createHand>} */ hand) => hand.now.stack?.ideas.map(({ term }) => term);
const beside = (/** @type {ReturnType<typeof createHand>} */ hand) =>
  hand.now.rows.map(({ term, is }) => `${term}: ${is}`);

test('a joined idea is in the hand at once, keeps its place in the list, and the next one is chosen', async () => {
  const { it, hand } = room();
  const [first, twin] = [hand.now.held, hand.now.rows[0].term];
  const order = hand.now.rows.map(({ term }) => term);
  hand.join();
  assert.deepEqual(inHand(hand), [first, twin]);
  assert.deepEqual(
    hand.now.rows.map(({ term }) => term),
    order,
  );
  assert.equal(hand.now.chosen?.term, order[1]);
  assert.deepEqual(it.asked[0].act, { do: 'merge', options: [first, twin], item: 'ideas', round: 1 });
  await it.asked[0].answer(true);
  assert.deepEqual(inHand(hand), [first, twin]);
});

test('Backspace parts what came last, and what the server refuses is parted too', async () => {
  const { it, hand } = room();
  const [first] = /** @type {string[]} */ (inHand(hand));
  hand.join();
  hand.join();
  hand.part();
  assert.equal(inHand(hand)?.length, 2);
  hand.part();
  assert.deepEqual(inHand(hand), [first]);
  assert.deepEqual(
    it.asked.map(({ act }) => act.do),
    ['merge', 'merge', 'part', 'part'],
  );
  hand.join();
  await it.asked[4].answer(false);
  assert.deepEqual(inHand(hand), [first]);
});

test('a stack that came with one text goes as it came', () => {
  const { it, hand } = room();
  it.other({ do: 'merge', options: ['young people', 'a fair'] });
  hand.read();
  hand.next();
  assert.equal(hand.now.held === 'young people' || hand.now.held === 'a fair', false);
  const row = /** @type {any} */ (hand.now.rows.find(({ stack }) => stack.ideas.length > 1));
  hand.join(row.term);
  assert.deepEqual(inHand(hand), ['young people', 'a fair', hand.now.held], 'the larger one keeps its words');
  hand.part(row.term);
  assert.equal(inHand(hand)?.length, 1);
  assert.deepEqual(
    it.asked.slice(1).map(({ act }) => [act.do, ...act.options]),
    [
      ['part', 'young people', 'a fair'],
      ['merge', 'young people', 'a fair'],
    ],
  );
});

test('a desk that comes later begins at the other end', () => {
  const { it, hand } = room();
  hand.join();
  it.other(it.asked[0].act);
  const later = createHand(it.desk, 'ideas', 1, new Set(), () => {});
  later.read();
  hand.read();
  hand.next();
  assert.notEqual(later.now.held, hand.now.held);
});

test('what the other desk does moves nothing in this hand', () => {
  const { it, hand } = room();
  const held = hand.now.held,
    [one, two] = hand.now.rows.slice(-2).map(({ term }) => term);
  it.other({ do: 'merge', options: [one, two] });
  hand.read();
  assert.equal(hand.now.held, held);
  assert.deepEqual(beside(hand).slice(-2), [`${one}: free`, `${two}: elsewhere`]);
});

test('where the text in the hand is taken off the wall, those that say the same stay in it', () => {
  const { it, hand } = room();
  const [first, twin] = [/** @type {string} */ (hand.now.held), hand.now.rows[0].term];
  hand.join();
  it.cover(first);
  hand.read();
  assert.deepEqual(inHand(hand), [twin]);
  it.cover(twin);
  hand.read();
  assert.equal(inHand(hand)?.length, 1, 'the next one');
});

test('at the end the hand is empty, and takes any stack again', () => {
  const { hand } = room();
  for (let taken = 1; taken < TEXTS.length; taken += 1) {
    assert.equal(hand.now.far.done, taken);
    hand.next();
  }
  hand.next();
  assert.equal(hand.now.held, null);
  assert.equal(hand.now.far.done, TEXTS.length);
  assert.equal(hand.now.rows.length, TEXTS.length);
  hand.join('test lab');
  assert.deepEqual(inHand(hand), ['test lab']);
  hand.back();
  assert.equal(hand.now.held, 'a fair', 'the last one before');
});

test('all ideas are dealt, though the result was short at first and is so again', () => {
  const { it, hand } = room(true),
    dealt = [];
  for (const told of [TEXTS, TEXTS.slice(0, 1)]) {
    it.tell(told);
    hand.read();
  }
  for (; hand.now.held !== null; hand.next()) dealt.push(hand.now.held);
  assert.deepEqual(dealt.sort(), [...TEXTS].sort());
});
