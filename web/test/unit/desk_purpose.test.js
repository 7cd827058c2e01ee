import assert from 'node:assert/strict';
import { test } from 'node:test';

import { definitionOf } from '../../desk/editor/item_definition.js';
import { purposeFields, purposeIn, purposesFor } from '../../desk/editor/purpose.js';
import { readAgenda } from '../../desk/paste/agenda.js';
import { definitionOfPasted } from '../../desk/paste/pasted_items.js';
import { build, createDraft, withOptionIds, withValue } from '../../desk/prepare/item_draft.js';
import { newVote, pasteOptions, withMethod } from '../../desk/prepare/paste_options.js';

const languages = { lang: 'en', usual: 'en', all: ['en'] };
const rows = (...ids) => ids.map((id) => ({ id, text: id }));
const draftOf = (method, options = rows('a', 'b')) =>
  createDraft({ id: 'v', ...newVote(method), title: 'Q', options }, { languages, suffix: '', cards: false });
const choose = (draft, purpose) => withValue(draft, purposeFields(draft.method, purpose, 'b'));
const purposeOfDraft = ({ method, value }) => purposeIn(method, value);

/** The members that state the purpose, of a draft that must be valid. */
function saved(draft) {
  const { what, wrong } = build(draft);
  assert.deepEqual(wrong, []);
  return Object.fromEntries(
    Object.entries(what).filter(([name]) => ['decides', 'in_favour', 'priorities'].includes(name)),
  );
}

test('a new plain choice, ranking or rating is a poll, and a new vote with points or a runoff is a selection', () => {
  const first = (method) => purposeOfDraft(draftOf(method));
  assert.deepEqual(['plurality', 'approval', 'borda', 'score', 'words'].map(first), Array(5).fill('poll'));
  assert.deepEqual(['dots', 'irv', 'pb_mes'].map(first), ['selection', 'selection', 'selection']);
});

test('a pasted choice is a poll, even with Yes and No', () => {
  const [pasted] = readAgenda('Shall we?\nYes\nNo').items;
  assert.equal(purposeIn('plurality', definitionOfPasted(pasted, 'v', false)), 'poll');
});

test('a quick question is a poll, even with Yes and No', () => {
  for (const method of ['plurality', 'approval']) {
    const draft = draftOf(method, []);
    assert.deepEqual(saved(pasteOptions(draft, { text: 'Yes\nNo', at: 0, before: draft.value })), { decides: false });
  }
});

test('only a single choice can be a motion', () => {
  assert.deepEqual(purposesFor('plurality'), ['poll', 'motion', 'selection']);
  assert.deepEqual(purposesFor('approval'), ['poll', 'selection']);
});

test('switching between any two purposes keeps the draft valid and leaves nothing of the old one', () => {
  const expected = { poll: { decides: false }, motion: { in_favour: 'b' }, selection: {} };
  for (const from of Object.keys(expected))
    for (const to of Object.keys(expected)) {
      const draft = choose(choose(draftOf('plurality'), from), to);
      assert.deepEqual([purposeOfDraft(draft), saved(draft)], [to, expected[to]], `${from} to ${to}`);
    }
  assert.deepEqual(saved(choose(draftOf('score'), 'selection')), { decides: true });
  assert.deepEqual(saved(choose(draftOf('dots'), 'poll')), { decides: false });
});

test('a motion needs exactly two options, and one of them is always in favour', () => {
  const motion = choose(draftOf('plurality'), 'motion');
  assert.deepEqual(build(withValue(motion, { options: rows('a', 'b', 'c') })).wrong, [
    { at: 'options', key: 'wrong_motion' },
  ]);
  assert.deepEqual(saved(withValue(motion, { options: rows('a', 'c') })), { in_favour: 'a' });
  assert.deepEqual(saved(withOptionIds(motion, new Map([['b', 'b2']]))), { in_favour: 'b2' });
});

test('another method keeps a purpose that was chosen, and otherwise brings its own', () => {
  const poll = draftOf('plurality');
  assert.deepEqual(saved(withMethod(poll, 'dots')), {});
  assert.deepEqual(saved(withMethod(poll, 'dots', true)), { decides: false }, 'in a survey');
  assert.deepEqual(saved(withMethod(choose(poll, 'selection'), 'score')), { decides: true });
  assert.deepEqual(saved(withMethod(choose(poll, 'motion'), 'approval')), { decides: false });
  const priorities = withValue(choose(poll, 'selection'), { role: 'priorities' });
  assert.equal(build(withMethod(priorities, 'borda')).what.role, 'priorities');
});

test('editing a vote that is only worded as a motion does not change its rule', () => {
  const item = { id: 'v', kind: 'vote', method: 'plurality', decides: true, in_favour: 'yes' };
  assert.equal(definitionOf(item).in_favour, 'yes');
  assert.deepEqual(definitionOf({ ...item, implied_motion: true }), { id: 'v', kind: 'vote', method: 'plurality' });
});

test('an election keeps its seats when its type changes', () => {
  const draft = createDraft(
    {
      id: 'v',
      kind: 'vote',
      method: 'plurality',
      role: 'election',
      title: 'Q',
      options: rows(...'abcde'),
      params: { seats: 3 },
    },
    { languages, suffix: '', cards: false },
  );
  for (const method of ['approval', 'dots'])
    assert.equal(build(withMethod(draft, method)).what.params.seats, 3, method);
});
