// What a phone sends without Submit, when it does, and what it tells the server beforehand.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { kindsOf } from '../../phone/kinds.js';
import { kindOf as textsOf } from '../../phone/kinds/texts/texts.js';
import { withText } from '../../phone/kinds/texts/typed.js';
import { createLastCall } from '../../phone/last_call.js';
import { createOutbox } from '../../phone/outbox.js';
import { createVoting } from '../../phone/voting.js';
import { openStorage } from '../../shared/storage.js';
import { forms } from './forms.js';

const IDEAS = { form: forms.words, as: 'cards', params: { max_words: 3 } };
const CHOICE = { form: { ballot: 'choice' }, options: [{ id: 'a' }, { id: 'b' }] };
const RECEIPT = { type: 'receipt', entry: 7, code: 'AAAA-BBBB' };

/** A phone at an open vote. @param {object} members of the item */
function phone(members, { is_tablet = false, workshop = {} } = {}) {
  const item = /** @type {any} */ ({ id: 'vote', kind: 'vote', status: 'open', round: 1, ...members }),
    state = /** @type {any} */ ({ workshop, items: { vote: item }, order: ['vote'], mine: {} }),
    storage = /** @type {any} */ (openStorage('t.', /** @type {any} */ (null))),
    kindOf = kindsOf(/** @type {any} */ ({ get: () => ({ kindOf: textsOf }) })),
    sent = [],
    reports = [];
  let now = 0;
  const outbox = createOutbox({
    storage,
    now: () => now,
    send: ({ ballot }) => !!sent.push(ballot.words ?? ballot.choice),
    post: async () => null,
    onAnswer(pending, answer) {
      voting.answered(pending, answer);
      if (answer.type === 'receipt') state.mine.vote = { round: item.round, ballot: pending.ballot, id: pending.id };
    },
  });
  const voting = createVoting(storage, outbox, kindOf),
    last_call = createLastCall({
      ...{ voting, storage, kindOf, is_tablet },
      state: () => state,
      now: () => now,
      greet() {},
      report: (items) => !!reports.push(items),
    });
  function touch(change) {
    voting.touch(item, (ballot) => ({ ballot: change(ballot) }));
    last_call.update();
  }
  function answer(reply = RECEIPT) {
    outbox.answer({ id: outbox.waiting('vote', item.round)?.id, ...reply });
    last_call.update();
  }
  return {
    ...{ item, storage, sent, reports, voting, last_call, answer },
    write: (text, at = 0) => touch((ballot) => withText(item, ballot, at, text)),
    choose: (choice) => touch(() => ({ choice })),
    at(time) {
      now = time;
      last_call.update();
    },
    collect() {
      last_call.collect({ type: 'collect', item: 'vote', round: item.round });
      last_call.update();
    },
    submitAndChange() {
      voting.send(item);
      answer();
      voting.change(item, state.mine.vote.ballot);
    },
    standing: () => voting.standing(item, item.round, state.mine.vote),
  };
}

test('a complete ballot is reported until it has its receipt, and is sent only when it is collected', () => {
  const one = phone(CHOICE);
  one.at(1000);
  one.choose('a');
  one.choose('b');
  assert.deepEqual([one.reports, one.sent, one.last_call.forHello()], [[['vote']], [], ['vote']]);
  one.collect();
  assert.deepEqual([one.reports, one.sent], [[['vote']], ['b']]);
  one.answer();
  assert.deepEqual([one.reports.at(-1), one.standing().name, one.standing().is_automatic], [[], 'counted', true]);
});

test('what is typed during the collection follows, and later text does not', () => {
  const one = phone(IDEAS);
  one.write('مختبر');
  one.collect();
  one.answer();
  one.write('مختبر للجلود');
  one.answer();
  one.at(5000);
  one.write('سوق');
  assert.deepEqual(one.sent, [['مختبر'], ['مختبر للجلود']]);
});

test('a timer that closes the vote has it sent early, and one that warns does not', () => {
  const one = phone({ ...IDEAS, ends: 100_000, then: 'warn' });
  one.write('سوق');
  one.at(98_000);
  Object.assign(one.item, { ends: 200_000, then: 'close' });
  one.at(190_000);
  assert.deepEqual(one.sent, []);
  one.at(198_000);
  one.at(198_500);
  assert.deepEqual(one.sent, [['سوق']]);
});

test('a locked phone sends a complete ballot, but no text', () => {
  const [chooser, writer] = [phone(CHOICE), phone(IDEAS)];
  chooser.choose('a');
  writer.write('سوق');
  for (const one of [chooser, writer]) one.last_call.locked();
  assert.deepEqual([chooser.sent, writer.sent], [['a'], []]);
});

test('a submitted ballot is never replaced, but ideas may be added to it', () => {
  const [chooser, writer, abstainer] = [phone(CHOICE), phone(IDEAS), phone(IDEAS)];
  chooser.choose('a');
  chooser.submitAndChange();
  chooser.choose('b');
  writer.write('سوق');
  writer.submitAndChange();
  writer.write('مدرسة');
  abstainer.voting.abstain(abstainer.item);
  abstainer.answer();
  abstainer.voting.change(abstainer.item, {});
  abstainer.write('سوق');
  for (const one of [chooser, writer, abstainer]) one.collect();
  assert.deepEqual([chooser.sent, writer.sent, abstainer.sent], [['a'], [['سوق']], [undefined]]);
  writer.write('سوق');
  writer.write('مدرسة', 1);
  assert.deepEqual(writer.sent.at(-1), ['سوق', 'مدرسة']);
});

test('motions, elections, the tablet, surveys and a named vote without a name send nothing unasked', () => {
  for (const one of [
    phone({ ...CHOICE, decides: true, in_favour: 'a' }),
    phone({ ...CHOICE, role: 'motion' }),
    phone({ ...CHOICE, role: 'election' }),
    phone(CHOICE, { is_tablet: true }),
    phone(CHOICE, { workshop: { self_paced: true } }),
    phone({ ...CHOICE, secrecy: 'named' }),
  ]) {
    one.choose('a');
    one.collect();
    one.last_call.locked();
    assert.deepEqual([one.sent, one.reports], [[], []]);
  }
});

test('a draft from an annulled round is sent only once its voter has touched it', () => {
  const one = phone(CHOICE);
  one.choose('a');
  Object.assign(one.item, { round: 2, rounds: [{}, { earlier: [{ item: 'vote', round: 1, same_question: true }] }] });
  one.collect();
  assert.deepEqual([one.standing().draft, one.sent], [{ choice: 'a' }, []]);
  one.choose('b');
  assert.deepEqual(one.sent, ['b']);
});

test('what arrived too late is not repeated, and the text is still there', () => {
  const one = phone(IDEAS);
  one.write('سوق');
  one.collect();
  one.answer();
  one.write('سوق دائم');
  one.answer({ type: 'refused', reason: 'closed', retry: false });
  assert.deepEqual([one.sent.length, one.standing().touched, one.standing().draft], [2, true, { words: ['سوق دائم'] }]);
});
