// The phone's questions and upvotes between the tap and the server's next snapshot.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { createBoard, lengthOf } from '../../phone/questions/board.js';
import { createQuestionOutbox } from '../../phone/questions/question_outbox.js';
import { openStorage } from '../../shared/storage.js';

const snapshot = (entry, votes) => ({ entry, list: [{ question: 5, text: 'Why?', state: 'approved', votes }] });

function phone() {
  const sent = [],
    state = { stage: { questions: 'moderated' }, questions: snapshot(10, 3) };
  const board = createBoard({ state, storage: openStorage('', null), send: (message) => sent.push(message) }, () => {});
  const answer = (fields) => board.receive({ id: sent.at(-1).id, ...fields });
  return { board, sent, state, answer, row: () => [board.rows()[0].votes, board.rows()[0].upvoted] };
}

test('an upvote shows at once, and is not added again to a snapshot that has it', () => {
  const { board, state, answer, row } = phone();
  board.toggleUpvote(5);
  assert.deepEqual(row(), [4, true]);
  answer({ type: 'receipt', entry: 11 });
  assert.deepEqual(row(), [4, true]);
  state.questions = snapshot(11, 4);
  assert.deepEqual(row(), [4, true]);
  board.receive({ type: 'welcome', entry: 12, questions: (state.questions = snapshot(12, 3)), upvoted: [] });
  assert.deepEqual(row(), [3, false], 'another tab took it back');
});

test('taking an upvote back waits for the upvote, and a refusal undoes the tap', () => {
  const { board, sent, answer, row } = phone();
  board.toggleUpvote(5);
  board.toggleUpvote(5);
  assert.deepEqual([sent.map(({ on }) => on), row()], [[true], [3, false]]);
  answer({ type: 'receipt', entry: 11 });
  assert.equal(sent[1].on, false);
  answer({ type: 'refused', reason: 'question-limit' });
  assert.deepEqual(row(), [4, true]);
});

test('a refused question returns to the field, before what was typed since', () => {
  const { board, answer } = phone();
  board.draft = ' When\ndoes it start? ';
  board.ask();
  board.draft = 'And';
  answer({ type: 'refused', retry: true });
  assert.equal(board.own()[0].state, 'sending');
  answer({ type: 'refused', reason: 'questions-closed' });
  assert.deepEqual([board.draft, board.own()], ['When does it start? And', []]);
  assert.equal(lengthOf(' 👞 a '), 3);
});

test('an unanswered message goes again under its id, then also by HTTP', async () => {
  let time = 0;
  const ids = [],
    answers = [];
  const outbox = createQuestionOutbox({
    storage: openStorage('', null),
    send: ({ id }) => ids.push(id),
    post: async ({ id }) => ({ type: 'receipt', id, entry: 7 }),
    onAnswer: (_, { entry }) => answers.push(entry),
    now: () => time,
  });
  outbox.add({ type: 'ask', text: 'Why?' });
  outbox.flush();
  assert.equal(ids.length, 1);
  time = 2000;
  outbox.flush();
  await Promise.resolve();
  outbox.settle({ type: 'receipt', id: ids[0], entry: 7 });
  assert.deepEqual([ids, answers, outbox.waiting()], [[ids[0], ids[0]], [7], []]);
});
