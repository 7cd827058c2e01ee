import test from 'node:test';
import assert from 'node:assert/strict';
import { createHand } from '../../desk/ideas/hand.js';
import { afterAct } from '../../desk/ideas/sorting.js';
import { mergeCommand } from '../../desk/merge/keys.js';
import { isStrongMatch, strongMatchesIn } from '../../desk/merge/strong_match.js';
import { FREELY_WORDED, LIKE_WORDED } from './sample_ideas.js';

const SIXTY = [...FREELY_WORDED, ['حضانة لأطفال العاملات', 'مكان آمن للأطفال وقت الدوام', 'روضة قرب المصانع']];
/** Rows that a laptop shows without scrolling. */
const VISIBLE = 7;

/** The dialog's model on a server that accepts everything, unless told to refuse. @param {string[]} texts */
function dialogWith(texts, counts = {}) {
  const server = { stacks: /** @type {string[][]} */ ([]), entry: 1, refuses: false };
  const result = {
    scores: Object.fromEntries(texts.map((text) => [text, counts[text] ?? 1])),
    ranking: [[...texts].sort()],
  };
  const desk = /** @type {any} */ ({
    get state() {
      const rounds = [{ round: 1, status: 'closed', stacks: server.stacks }];
      return {
        entry: server.entry,
        items: { ideas: { id: 'ideas', round: 1, rounds } },
        tallies: { 'ideas/1': { result } },
      };
    },
    async perform(/** @type {any} */ act) {
      await null;
      if (server.refuses) return { done: false };
      server.stacks = afterAct(server.stacks, act);
      return { done: true, entry: (server.entry += 1) };
    },
  });
  const hand = createHand(desk, 'ideas', 1, new Set(), () => hand.read());
  hand.read();
  return { hand, server };
}

const answered = () => new Promise(setImmediate);
const sorted = (/** @type {string[][]} */ groups) => groups.map((group) => [...group].sort()).sort();

/**
 * A facilitator who knows which ideas belong together. Each click, key and typed letter counts, and so does each screenful of
 * suggestions. They click only visible rows, and otherwise type the first word of the idea they want until it is visible.
 * @param {string[][]} answers @param {boolean} mouse without it, a row is reached with the arrow keys and a tick with Tab
 */
async function pressesToMerge(answers, mouse) {
  const { hand, server } = dialogWith(answers.flat());
  const groupOf = (/** @type {string} */ term) => answers.find((group) => group.includes(term)) ?? [];
  let presses = 1; // opens the dialog
  const press = (/** @type {() => void} */ run, count = 1) => {
    presses += count;
    run();
  };
  const { suggested } = hand.now;
  presses += Math.floor(suggested.length / 3);
  if (!mouse) presses += suggested.reduce((stops, { ideas }) => stops + ideas.length + 2, 1); // Shift+Tab from the list
  for (const { id, ideas } of suggested) {
    const terms = ideas.map(({ term }) => term),
      shared = (/** @type {string} */ one) => terms.filter((term) => groupOf(one).includes(term));
    const [most] = terms.map(shared).sort((a, b) => b.length - a.length),
      right = most.length > 1 ? most : [],
      wrong = terms.filter((term) => !right.includes(term)),
      to_change = ideas.filter(({ term, ticked }) => ticked !== right.includes(term)).map(({ term }) => term),
      ticks_all = 1 + wrong.length < to_change.length;
    if (ticks_all) press(() => hand.tickAll(id));
    for (const term of ticks_all ? wrong : to_change) press(() => hand.tick(term));
  }
  press(hand.accept);
  await answered();

  const isDone = () => sorted(server.stacks).join('|') === sorted(answers.filter(({ length }) => length > 1)).join('|');
  while (!isDone()) {
    const { held, stack } = hand.now;
    assert.ok(held && stack, 'the dialog comes to every idea that is left');
    const wanted = groupOf(held).filter((term) => stack.ideas.every((idea) => idea.term !== term));
    const place = () =>
      hand.now.rows.findIndex((row) => row.is === 'free' && row.stack.ideas.some(({ term }) => wanted.includes(term)));
    const arrows = () => Math.abs(place() - hand.now.rows.findIndex((row) => row === hand.now.chosen));
    if (wanted.length === 0) {
      press(hand.next);
      continue;
    }
    const letters = [...wanted[0].replace(/^ال/, '')];
    for (let typed = 1; mouse ? place() >= VISIBLE : arrows() > 2; typed += 1) {
      assert.ok(typed <= letters.length, wanted[0]);
      press(() => hand.search(letters.slice(0, typed).join('')));
    }
    press(() => hand.join(hand.now.rows[place()].term), mouse ? 1 : 1 + arrows());
    await answered();
  }
  return presses;
}

test('sixty freely worded ideas with twenty groups of duplicates are merged in at most 80 clicks and key presses', async (t) => {
  assert.deepEqual([SIXTY.flat().length, SIXTY.filter(({ length }) => length > 1).length], [60, 20]);
  const presses = await pressesToMerge(SIXTY, true);
  t.diagnostic(`${presses} with a mouse, ${await pressesToMerge(SIXTY, false)} by keyboard alone`);
  t.diagnostic(`similar wording: ${await pressesToMerge(LIKE_WORDED, true)} with a mouse`);
  assert.ok(presses <= 80, String(presses));
});

const TEXTS = ['test lab', 'a test lab', 'test labs for all', 'young people', 'the young people', 'مَعرض الأحذية'];

test('a suggestion is merged only when confirmed, and without the idea that was unticked', async () => {
  const { hand, server } = dialogWith(TEXTS);
  await answered();
  assert.deepEqual(server.stacks, []);
  const labs = hand.now.suggested.find(({ ideas }) => ideas.length === 3);
  hand.tick('test labs for all');
  hand.accept(labs?.id);
  await answered();
  assert.deepEqual(sorted(server.stacks), [['a test lab', 'test lab']]);
  assert.equal(hand.now.suggested.length, 1);
});

test('ideas that only share a subject are suggested unticked, and merged only after a tick', async () => {
  for (const opposites of [
    ['Stop imports', 'ease imports'],
    ['وقف الاستيراد', 'تسهيل الاستيراد'],
  ]) {
    const { hand, server } = dialogWith([...opposites, 'young people', 'the young people']);
    hand.accept();
    await answered();
    assert.deepEqual(sorted(server.stacks), [['the young people', 'young people']]);
    const [{ id, ideas }] = hand.now.suggested;
    assert.deepEqual(
      ideas.map(({ ticked }) => ticked),
      [false, false],
    );
    hand.tickAll(id);
    hand.accept();
    await answered();
    assert.equal(server.stacks.length, 2);
  }
});

test('a strong match has the same words, or adds detail that does not negate them', () => {
  for (const [one, other, wanted] of /** @type {[string, string, boolean][]} */ ([
    ['مختبر لفحص الجلود', 'إنشاء مختبر فحص للجلود والأحذية', true],
    ['مركز تصميم', 'مركز للتصميم', true],
    ['We need a testing lab', 'testing labs', true],
    ['stop imports of cheap leather shoes', 'ease imports of cheap leather shoes', false],
    ['استيراد الأحذية', 'منع استيراد الأحذية', false],
    ['استيراد الأحذية', 'استيراد الأحذية ممنوع', false],
    ['قروض بفوائد', 'قروض بدون فوائد', false],
    ['Chinese imports', 'Chinese imports must stop', false],
    ['imports', 'imports ruin us', false],
    ['exports before imports', 'imports before exports', false],
    ['fee of 10', 'fee of 20', false],
  ]))
    assert.equal(isStrongMatch(one, other), wanted, `${one} / ${other}`);
  assert.equal(strongMatchesIn(['import tax', 'import tax up', 'import tax down'], (text) => text).length, 2);
});

test('a topic is named after the wording that most people used', async () => {
  for (const common of TEXTS.slice(0, 3)) {
    const { hand, server } = dialogWith(TEXTS, { [common]: 5 });
    hand.accept();
    await answered();
    assert.equal(server.stacks.find((stack) => stack.length === 3)[0], common);
  }
  for (const common of TEXTS.slice(3, 5)) {
    const { hand, server } = dialogWith(TEXTS.slice(3, 5), { [common]: 2 });
    hand.join();
    await answered();
    assert.equal(server.stacks[0][0], common);
  }
});

test('search ignores the article, marks and letter forms, and ends with a merge', () => {
  const { hand } = dialogWith(TEXTS);
  for (const query of ['احذيه', 'المعرض', 'عرض']) {
    hand.search(query);
    assert.deepEqual(
      hand.now.rows.map(({ term }) => term),
      ['مَعرض الأحذية'],
      query,
    );
  }
  hand.join();
  assert.equal(hand.now.query, '');
  assert.equal(hand.now.rows.length, TEXTS.length - 1);
});

test('undo takes back each step in turn, titles included, and a refused step is not one', async () => {
  const { hand, server } = dialogWith(TEXTS);
  const states = [];
  const steps = [
    () => hand.accept(),
    () => hand.drop('young people', 'test lab'),
    () => hand.speak('test labs for all'),
    () => hand.partText('a test lab'),
  ];
  for (const step of steps) {
    states.push([...server.stacks].sort());
    step();
    await answered();
    assert.notDeepEqual([...server.stacks].sort(), states[states.length - 1]);
  }
  server.refuses = true;
  hand.drop('مَعرض الأحذية', 'test lab');
  await answered();
  server.refuses = false;
  for (const state of states.reverse()) {
    hand.undo();
    await answered();
    assert.deepEqual([...server.stacks].sort(), state);
  }
  assert.equal(hand.now.undoable, false);
});

test('a key means one thing in the list and another in a search, and Enter on a button presses it', () => {
  const list = { query: '', focus: 'list' },
    search = { query: 'lab', focus: 'search' };
  for (const [event, context, wanted] of [
    [{ key: 'Enter' }, list, 'next'],
    [{ key: 'Enter' }, search, 'join'],
    [{ key: 'Enter' }, { query: '', focus: 'button' }, undefined],
    [{ key: 'Backspace' }, list, 'part'],
    [{ key: 'Backspace' }, search, undefined],
    [{ key: 'Escape' }, list, undefined],
    [{ key: 'Escape' }, search, 'clearSearch'],
    [{ key: 'لا' }, list, 'search'],
    [{ key: 'F5' }, list, undefined],
    [{ key: 'ئ', code: 'KeyZ', ctrlKey: true }, list, 'undo'],
    [{ key: 'z', code: 'KeyZ', ctrlKey: true }, search, undefined],
  ])
    assert.equal(mergeCommand(event, context), wanted, JSON.stringify([event, context]));
});
