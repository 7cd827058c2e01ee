// Images, notes, categories and branding survive every edit; the clicker on a Q&A slide; carrying ideas by category.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { derivedVote } from '../../desk/editor/derived_vote.js';
import { agendaFields, headDraft, headOf } from '../../desk/editor/head_draft.js';
import { withSafeIds } from '../../desk/editor/ids.js';
import { definitionOf } from '../../desk/editor/item_definition.js';
import { mergeEdit } from '../../desk/editor/merge_edit.js';
import { ballotOf, beginCarry } from '../../desk/ideas/carry.js';
import { askAgainActs } from '../../desk/present/ask_again.js';
import { empty } from '../../shared/store.js';
import { edited } from './drafts.js';
import { nextStep } from './next_step/states.js';

const pick = (text) => (typeof text === 'object' ? text.en : (text ?? ''));
const words = (text) => ({ text: pick(text) });
const image = (name, more) => ({ full: `full-${name}`, small: `small-${name}`, w: 4, h: 3, ...more });
const closed = { status: 'closed', round: 1, rounds: [{ round: 1, status: 'closed', ballots: 3 }] };
const logos = {
  id: 'logos',
  kind: 'vote',
  title: 'Which logo?',
  speaker_note: { en: 'Wait', ar: 'انتظر' },
  method: 'plurality',
  form: { ballot: 'choice' },
  options: ['Round', 'Square'].map((text) => ({
    id: text,
    text,
    image: image(text, { alt: { en: text, ar: 'شعار' } }),
  })),
  status: 'waiting',
  round: 1,
};
const categories = [
  { id: 'strengths', name: { en: 'Strengths', ar: 'نقاط القوة' } },
  { id: 'threats', name: { en: 'Threats', ar: 'التهديدات' } },
];
const swot = {
  id: 'swot',
  kind: 'vote',
  title: 'SWOT',
  method: 'words',
  as: 'cards',
  form: { ballot: 'texts' },
  params: { categories },
  ...closed,
};
const stateWith = (item, result) => ({
  ...empty,
  items: { [item.id]: item },
  order: [item.id],
  tallies: { [`${item.id}/1`]: { result } },
});

test('the vote form keeps images, speaker notes and categories with their translations', () => {
  const { what } = edited(logos, { question: 'Which one?' });
  assert.deepEqual([what.options, what.speaker_note], [logos.options, logos.speaker_note]);
  assert.deepEqual(edited(swot).what.params.categories, categories);
});

test('categories need two different names, and make the ideas cards', () => {
  const withNames = (...names) =>
    edited(null, { question: 'Q', method: 'words', rules: { categories: names.map((name) => ({ id: '', name })) } });
  for (const names of [
    ['Keep', ''],
    ['Keep', 'Keep '],
  ])
    assert.equal(withNames(...names).wrong[0].key, 'wrong_categories');
  const { what, wrong } = withNames('Keep', '', 'Stop');
  assert.deepEqual([wrong, what.as], [[], 'cards']);
  assert.deepEqual(what.params.categories, [
    { id: 'c1', name: 'Keep' },
    { id: 'c2', name: 'Stop' },
  ]);
  assert.equal(withNames().what.params.categories, undefined);
});

test('an option with another image gets a new id once the vote has been open', () => {
  const options = [{ ...logos.options[0], image: image('new') }, logos.options[1]];
  const [changed, same] = withSafeIds({ ...definitionOf(logos), options }, { ...logos, settled: true }).options;
  assert.notEqual(changed.id, 'Round');
  assert.equal(same.id, 'Square');
});

test('two consoles that replace one image never mix its hashes and size', () => {
  const [opened, edited, current] = [image('a'), image('b'), image('c', { w: 9 })].map((one) => ({ image: one }));
  assert.deepEqual(mergeEdit({ opened, untouched: opened, edited, current }).value, edited);
});

test('a slide’s definition, a repeated vote and a runoff keep the new fields', () => {
  const slide = { id: 's', kind: 'slide', title: 'T', image: image('s'), deck: 'd', speaker_note: 'N', questions: 3 };
  assert.deepEqual(definitionOf({ ...slide, status: 'waiting' }), slide);
  const repeated = (item) => askAgainActs(stateWith(item), item, 'again')[0].what;
  assert.deepEqual([repeated(logos).options, repeated(logos).speaker_note], [logos.options, logos.speaker_note]);
  assert.deepEqual(repeated(swot).params.categories, categories);
  assert.equal(derivedVote(logos, { id: 'other', title: 'Another question' }).speaker_note, undefined);
  const decided = { ...logos, ...closed };
  const state = stateWith(decided, { ranking: ['Round', 'Square'], decision: { options: ['Round', 'Square'] } });
  const { options } = ballotOf(state, beginCarry(state, decided), 'runoff', words).what;
  assert.deepEqual(
    options.map((option) => option.image),
    logos.options.map((option) => option.image),
  );
});

test('the workshop form keeps the branding and the admission mode, and reads colours as people type them', () => {
  const branding = { accent: '#112233', logos: [image('host', { alt: { en: 'Host', ar: 'المضيف' } })] };
  const head = { title: 'T', languages: ['en'], groups: [], digits: 'latn', admission: 'cards', branding };
  const edit = (changes) => headOf({ ...headDraft(head, pick), ...changes }, head, words);
  assert.deepEqual(edit({ limit: '3' }).what, { settings: { ...agendaFields(head).settings, group_limit: 3 } });
  assert.equal(edit({ limit: '3' }).what.settings.admission, 'cards');
  assert.deepEqual(edit({ accent: ' F0A ' }).what, { branding: { ...branding, accent: '#ff00aa' } });
  assert.deepEqual(edit({ accent: '', logos: [] }).what, { branding: {} });
  assert.equal(edit({ accent: 'blue' }).wrong[0].key, 'wrong_accent');
});

test('carried ideas name their category and their source, and a category can be left out', () => {
  const state = stateWith(swot, {
    ranking: ['prices', 'skills', 'constructor'],
    scores: { prices: 3, skills: 2, constructor: 1 },
    spellings: { prices: 'Prices', skills: 'Skills', constructor: 'Constructor' },
    categories: { prices: ['threats', 'strengths'], skills: ['strengths'], constructor: ['threats'] },
  });
  const carried = (left_out) => ballotOf(state, { ...beginCarry(state, swot), left_out }, 'next', words).what;
  assert.deepEqual(carried([]).options[0].detail, { en: 'Strengths · Threats', ar: 'نقاط القوة · التهديدات' });
  const { options, params } = carried(['strengths']);
  assert.deepEqual(
    options,
    ['Prices', 'Constructor'].map((text) => ({
      text,
      detail: categories[1].name,
      from: [{ item: 'swot', round: 1, options: [text.toLowerCase()] }],
    })),
  );
  assert.equal(params.categories, undefined);
});

test('on a Q&A slide, Next shows the top question until the limit or the last one, and then goes on', () => {
  const items = [
    { id: 'qa', kind: 'slide', questions: 2 },
    { id: 'end', kind: 'slide' },
  ];
  const list = [
    { question: 5, votes: 9, state: 'answered' },
    { question: 6, votes: 1, state: 'approved' },
    { question: 7, votes: 4, state: 'approved' },
  ];
  const step = (stage, questions = list, agenda = items) =>
    nextStep(items[0], { item: 'qa', view: 'questions', ...stage }, agenda, undefined, questions);
  const onward = { do: 'show', item: 'end', view: 'item' };
  assert.deepEqual(step({ view: 'item' }), { do: 'question', item: 'qa', question: 7 });
  assert.deepEqual(step({ question: 7, questions_taken: 1 }), { do: 'question', item: 'qa', answered: 7, question: 6 });
  assert.deepEqual(step({ question: 6, questions_taken: 2 }), { ...onward, answered: 6 });
  assert.deepEqual(step({ view: 'item' }, []), onward);
  assert.deepEqual(step({ view: 'black' }), { ...onward, item: 'qa' });
  assert.deepEqual(step({ question: 6, questions_taken: 2 }, list, [items[0]]), {
    do: 'question',
    item: 'qa',
    answered: 6,
  });
  assert.equal(step({ questions_taken: 2 }, list, [items[0]]), null);
});

test('a vote keeps counting voting cards as its electorate, and a quorum counts them where there are cards', () => {
  const eligibleOf = (...args) => edited(...args).what.params.eligible;
  assert.equal(eligibleOf({ ...logos, params: { eligible: 'cards' } }), 'cards');
  assert.equal(eligibleOf(logos, { cards: true, electorate: { quorum: '1/2' } }), 'cards');
  assert.equal(eligibleOf(logos, { cards: true, electorate: { eligible: 9, quorum: '1/2' } }), 9);
  assert.deepEqual(edited(logos, { electorate: { quorum: '1/2' } }).wrong, [{ at: 'eligible' }]);
});
