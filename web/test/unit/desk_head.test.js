import assert from 'node:assert/strict';
import { test } from 'node:test';

import { headDraft, headOf, newHead, withFirst } from '../../desk/editor/head_draft.js';

const pick = (text) =>
  typeof text === 'string' ? { text, lang: '', dir: 'auto' } : { text: text?.en ?? '', lang: 'en', dir: 'ltr' };
const words = (text) => pick(text).text;
const old = {
  code: '482913',
  title: { ar: 'ورشة', en: 'Workshop' },
  sample: false,
  languages: ['ar', 'en'],
  groups: [
    { id: 'tanneries', name: { ar: 'المدابغ', en: 'Tanneries' } },
    { id: 'g1', name: 'Designers', weight: '3/2' },
  ],
  group_required: true,
  group_limit: 5,
  digits: 'latn',
};

test('a new workshop has what was typed, and groups with ids of their own', () => {
  const draft = { ...newHead(), title: ' Small producers ', languages: withFirst('en', ['ar', 'en']) };
  draft.groups = ['Tanneries', ' ', 'Designers'].map((name) => ({ id: '', name, weight: '' }));
  assert.deepEqual(headOf(draft, null, pick), {
    wrong: [],
    what: {
      title: 'Small producers',
      languages: ['en', 'ar'],
      groups: [
        { id: 'g1', name: 'Tanneries' },
        { id: 'g2', name: 'Designers' },
      ],
    },
  });
});

test('what was not touched is not sent', () => {
  assert.deepEqual(headOf(headDraft(old, words), old, pick), { what: {}, wrong: [] });
});

test('a signatory keeps the translations when moved or corrected, and not when replaced', () => {
  const [chair, secretary, treasurer] = ['Chair', 'Secretary', 'Tresurer'].map((en) => ({ en, fr: `${en} (fr)` }));
  const signed = { ...old, letterhead: { signs: [chair, secretary, treasurer] } };
  const draft = { ...headDraft(signed, words), signs: 'Treasurer\nMayor\nChair' };
  const { signs } = headOf(draft, signed, pick).what.letterhead;
  assert.deepEqual(signs, [{ ...treasurer, en: 'Treasurer' }, 'Mayor', chair]);
});

test('a changed text keeps its other languages, and a group its id', () => {
  const draft = headDraft(old, words);
  draft.title = 'Strategy';
  draft.groups[0].name = 'Leather';
  draft.groups[1].weight = '٢٫٥';
  draft.groups.push({ id: '', name: 'Showrooms', weight: '' });
  assert.deepEqual(headOf(draft, old, pick, '_x').what, {
    title: { ar: 'ورشة', en: 'Strategy' },
    groups: [
      { id: 'tanneries', name: { ar: 'المدابغ', en: 'Leather' } },
      { id: 'g1', name: 'Designers', weight: '2.5' },
      { id: 'g1_x', name: 'Showrooms' },
    ],
  });
});

test('who signs keeps the words of other languages, and an emptied letterhead is sent as such', () => {
  const letterhead = { host: { ar: 'التجمع', en: 'Cluster' }, signs: [{ ar: 'الوزارة', en: 'Ministry' }] };
  const draft = headDraft({ ...old, letterhead }, words);
  draft.signs = `Chair\n\n${draft.signs}`;
  draft.place = 'Hebron';
  assert.deepEqual(headOf(draft, { ...old, letterhead }, pick).what, {
    letterhead: { ...letterhead, place: 'Hebron', signs: ['Chair', letterhead.signs[0]] },
  });
  Object.assign(draft, { host: '', place: ' ', signs: '' });
  assert.deepEqual(headOf(draft, { ...old, letterhead }, pick).what, { letterhead: {} });
});

test('says which field is wrong', () => {
  const wrong = (change) => headOf({ ...headDraft(old, words), ...change }, old, pick).wrong.map(({ at }) => at);
  const group = (name, weight = '') => ({ id: '', name, weight });
  assert.deepEqual(wrong({ title: ' ' }), ['title']);
  assert.deepEqual(wrong({ groups: [group('A'), group('A')] }), ['group']);
  assert.deepEqual(wrong({ groups: [group('A', 'two')] }), ['weight']);
  assert.deepEqual(wrong({ limit: '0' }), ['limit']);
});
