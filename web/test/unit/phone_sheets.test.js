// What a table writes: two phones that write at once lose nothing, whatever is sent late, twice or past an answer.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import {
  BLANK,
  isUnsent,
  joined,
  placeOf,
  withAnswer,
  withoutOther,
  written,
} from '../../phone/kinds/sheets/answers.js';
import { createKeeper, lookAtAll } from '../../phone/kinds/sheets/keeping.js';
import { kindOf } from '../../phone/kinds/sheets/sheets.js';
import { createOutbox } from '../../phone/outbox.js';
import { createVoting } from '../../phone/voting.js';
import { questionsOf } from '../../shared/projects.js';
import { openStorage } from '../../shared/storage.js';

const item = /** @type {any} */ ({
  id: 'tables',
  kind: 'vote',
  method: 'sheets',
  form: { ballot: 'sheets' },
  options: [{ id: '3', text: 'T' }],
  params: { costs: [10000, 50000] },
  status: 'open',
  round: 1,
});
const told = (entry, sheets, id = 'other') =>
  /** @type {any} */ ({ round: 1, id, entry, ballot: { table: '3', sheets } });

test('without bands of cost nobody is asked for one, and what is empty is not sent', () => {
  assert.equal(questionsOf(item).length, 7);
  assert.ok(!questionsOf({ ...item, params: {} }).includes('cost'));
  assert.deepEqual(written([{ what: ' lab ', lead: ' ' }, {}, { step: '' }]), [{ what: 'lab' }]);
  assert.deepEqual(written([{}, { what: 'b' }]), [{}, { what: 'b' }], 'a project keeps its number');
});

test('what only one of two changed is kept; where both changed the same, the saved text stays and the draft is set aside', () => {
  let mine = joined(BLANK, told(5, [{ what: 'lab', lead: 'A' }]));
  assert.equal(isUnsent(mine), false);
  mine = withAnswer(withAnswer(mine, 0, 'lead', 'B'), 0, 'step', 'three offers');
  const both = joined(mine, told(9, [{ what: 'a lab', lead: 'C', sign: 'a report' }, { what: 'two' }]));
  assert.deepEqual(written(both.sheets), [
    { what: 'a lab', lead: 'C', step: 'three offers', sign: 'a report' },
    { what: 'two' },
  ]);
  assert.deepEqual(both.others, { [placeOf(0, 'lead')]: 'B' });
  assert.equal(both.after, 9);
  assert.deepEqual(withoutOther(both, placeOf(0, 'lead')).others, {});
});

test('a fragment of newer text is dropped, and what somebody emptied does not come back', () => {
  const base = joined(BLANK, told(5, [{ what: 'lab', by: '2027-01' }]));
  const longer = joined(withAnswer(base, 0, 'what', 'a lab f'), told(6, [{ what: 'a lab for all', by: '2027-01' }]));
  assert.deepEqual([longer.sheets[0].what, longer.others], ['a lab for all', {}]);
  assert.deepEqual(written(joined(base, told(6, [{ by: '2027-01' }])).sheets), [{ by: '2027-01' }]);
});

/** A server that keeps the tables' ballots, and phones at it. */
function hall() {
  const ballots = /** @type {any[]} */ ([]);
  let entry = 0;
  const newest = () => ballots.at(-1);
  return {
    ballots,
    phone() {
      const storage = openStorage('', null),
        sent = /** @type {any[]} */ ([]);
      const session = /** @type {any} */ ({ storage, state: { items: { tables: item }, mine: {} } });
      let online = true;
      const outbox = createOutbox({
        storage,
        send: (message) => online && sent.push(message) > 0,
        post: async () => null,
        onAnswer(pending, answer) {
          session.voting.answered(pending, answer);
          if (answer.type === 'receipt') session.state.mine.tables = { ...answer, round: 1, ballot: pending.ballot };
        },
      });
      session.voting = createVoting(storage, outbox, () => /** @type {any} */ (kindOf()));
      return {
        session,
        sent,
        keeper: createKeeper(session, item, '3'),
        link: (/** @type {boolean} */ on) => {
          online = on;
          if (on) outbox.hurry(0);
        },
        /** The server takes what came, in its order; a ballot that does not go on from the newest is refused. */
        answered() {
          for (const { id, ballot } of sent.splice(0)) {
            const known = ballots.find((one) => one.id === id);
            if (!known && ballot.after !== (newest()?.entry ?? 0)) {
              outbox.answer({ type: 'refused', id, reason: 'overtaken', retry: false, mine: newest() });
              continue;
            }
            if (!known) ballots.push({ round: 1, id, ballot, entry: ++entry, code: 'C' });
            outbox.answer({ type: 'receipt', id, entry: (known ?? newest()).entry, code: 'C' });
          }
        },
      };
    },
  };
}

test('two phones write for one table at once: the one that was overtaken joins both and hands in again', () => {
  const { ballots, phone } = hall(),
    [one, two] = [phone(), phone()];
  one.keeper.write(0, 'what', 'lab');
  two.keeper.write(0, 'lead', 'union');
  lookAtAll(one.session, false);
  assert.equal(one.sent.length, 0, 'not at each letter');
  for (const { keeper } of [one, two]) keeper.handIn();
  one.answered();
  two.answered();
  lookAtAll(two.session, false);
  two.answered();
  lookAtAll(two.session, false);
  assert.deepEqual(ballots.at(-1).ballot.sheets, [{ what: 'lab', lead: 'union' }]);
  assert.equal(two.keeper.unsent, false);
  assert.equal(ballots.length, 2);
});

test('what is typed while a ballot is on its way is no quarrel with oneself, and goes out after the answer', () => {
  const { ballots, phone } = hall(),
    { keeper, session, sent, answered, link } = phone();
  link(false);
  keeper.write(0, 'what', 'tanners');
  keeper.handIn();
  keeper.write(0, 'what', 'shoes');
  keeper.handIn();
  assert.equal(sent.length, 0);
  link(true);
  answered();
  lookAtAll(session, true);
  answered();
  lookAtAll(session, true);
  assert.deepEqual(
    ballots.map(({ ballot }) => ballot.sheets[0].what),
    ['tanners', 'shoes'],
  );
  assert.equal(keeper.other(0, 'what'), undefined);
  assert.equal(sent.length, 0);
});

test('typing without a pause is sent within two seconds', (t) => {
  let now = 1000;
  t.mock.method(Date, 'now', () => now);
  const { keeper, session, sent } = hall().phone();
  for (let letters = 1; now <= 2500; letters++, now += 100) {
    keeper.write(0, 'what', 'a'.repeat(letters));
    lookAtAll(session, false);
  }
  assert.equal(sent.length, 1);
});

test('another phone goes on where the last one stopped', () => {
  const { phone } = hall(),
    [one, two] = [phone(), phone()];
  one.keeper.write(0, 'what', 'lab');
  one.keeper.handIn();
  one.answered();
  two.session.state.mine = one.session.state.mine; // as a welcome tells whoever sits at this table
  lookAtAll(two.session, false);
  assert.deepEqual(two.keeper.projects, [{ what: 'lab' }]);
  assert.equal(two.keeper.unsent, false);
});

test('what was not handed in before the close is left where it can be read and copied', () => {
  const { phone } = hall(),
    { keeper, session } = phone();
  keeper.write(0, 'what', 'too late');
  session.state.items.tables = { ...item, status: 'closed' };
  lookAtAll(session, false);
  const { touched, draft } = session.voting.standing(session.state.items.tables, 1, undefined);
  assert.ok(touched);
  assert.deepEqual(draft.sheets, [{ what: 'too late' }]);
});
