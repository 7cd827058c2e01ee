import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { test } from 'node:test';

import { mergeEdit } from '../../desk/editor/merge_edit.js';
import { dependentsOf } from '../../desk/prepare/commands.js';
import { build, createDraft, inLanguage, rulesOf, withValue } from '../../desk/prepare/item_draft.js';
import { pasteOptions, withMethod } from '../../desk/prepare/paste_options.js';
import { isPlaceholder, typedInto } from '../../desk/prepare/swot_prompts.js';
import { ownText, withText } from '../../desk/prepare/texts.js';

const writing = (lang, near) => ({ lang, near, all: ['ar', 'en'] });
const options = ['a', 'b'].map((id) => ({ id, text: id }));
const vote = (more) => ({ id: 'v', kind: 'vote', title: 'Q', method: 'plurality', options, ...more });
const draftOf = (value, more) => createDraft(value, { languages: writing('ar'), suffix: '', cards: false, ...more });
const mistakes = (draft) => build(draft).wrong.map(({ at }) => at);
const typed = (draft, text) => withValue(draft, { title: withText(draft.value.title, text, draft.languages) });

test('typing in another language translates a plain text, and never replaces it', () => {
  assert.equal(ownText('سؤال', writing('en')), '');
  assert.deepEqual(withText('سؤال', 'Q', writing('en')), { ar: 'سؤال', en: 'Q' });
  assert.equal(withText('سؤال', 'سؤالي', writing('ar', ['en'])), 'سؤالي');
  assert.equal(withText('Zoom', 'Zoom 2', writing('ar', ['ar'])), 'Zoom 2', 'a Latin name in an Arabic item');
  assert.deepEqual(withText('Zoom', 'زوم', writing('ar')), { en: 'Zoom', ar: 'زوم' });
  assert.equal(ownText(withText('Zoom', '', writing('en')), writing('en')), '');
});

test('a rewording outdates the translation, and typing the new translation does not outdate the rewording', () => {
  const reworded = typed(draftOf(vote({ title: { ar: 'قديم', en: 'Old' } })), 'جديد ');
  assert.deepEqual(
    [build(reworded).what.title, build(reworded).what.outdated],
    [{ ar: 'جديد' }, { title: { en: 'Old' } }],
  );
  const { what } = build(typed(typed(inLanguage(reworded, writing('en')), 'N'), 'New'));
  assert.deepEqual([what.title, what.outdated], [{ ar: 'جديد', en: 'New' }, undefined]);
});

test('a SWOT prompt is a placeholder: a finding replaces it in every language, and an empty field brings it back', () => {
  const lineOf = (draft) => build(draft).what.lines.threats[0];
  function typedOver(draft, text) {
    const [line] = draft.value.lines.threats;
    return withValue(draft, { lines: { threats: [{ ...line, ...typedInto(draft, line, text) }] } });
  }
  const boardOf = (line, lang) =>
      draftOf({ id: 'b', kind: 'swot', title: 'لوحة', lines: { threats: [line] } }, { languages: writing(lang) }),
    prompt = { id: 't', prompt: true, text: { ar: 'ما الذي يضرنا؟', en: 'What harms us?' } };
  assert.equal(isPlaceholder(boardOf(prompt, 'ar'), prompt), true);
  const answered = typedOver(typedOver(boardOf(prompt, 'ar'), 'ا'), 'الاستيراد'),
    { role, outdated } = build(answered).what;
  assert.deepEqual([lineOf(answered), role, outdated], [{ id: 't', text: 'الاستيراد' }, 'swot', undefined]);
  assert.deepEqual(lineOf(typedOver(answered, '')), prompt);

  const untranslated = boardOf({ ...prompt, text: { ar: prompt.text.ar } }, 'en');
  assert.deepEqual(lineOf(typedOver(typedOver(untranslated, 'W'), prompt.text.en)), prompt, 'it can be translated');
});

test('the labels of a scale are edited in one language, translated in another, and removed by emptying them', () => {
  const labelled = (draft, labels) => ({ ...draft, rules: { agreement: { ...rulesOf(draft), ...labels } } });
  const params = { min: 1, max: 5, low: { ar: 'قديم', en: 'Old' }, high: 'مفيد' },
    opened = draftOf(vote({ method: 'agreement', params })),
    reworded = labelled(opened, { low: 'جديد' });
  assert.deepEqual(build(opened).what.params, params);
  assert.deepEqual(build(reworded).what.outdated, { 'params/low': { en: 'Old' } });
  const { what } = build(labelled(inLanguage(reworded, writing('en')), { low: 'New', high: 'Useful' }));
  assert.deepEqual(
    [what.params.low, what.params.high, what.outdated],
    [{ ar: 'جديد', en: 'New' }, { ar: 'مفيد', en: 'Useful' }, undefined],
  );
  assert.deepEqual(build(labelled(opened, { low: '', high: ' ' })).what.params, { min: 1, max: 5 });
});

test('grades that are typed over in another language are translated', () => {
  const item = vote({ title: 'سؤال', method: 'majority_judgment', params: { grades: ['ضعيف', 'مقبول', 'جيد'] } }),
    draft = draftOf(item, { languages: writing('en', ['ar']) }),
    rules = { majority_judgment: { ...rulesOf(draft), grades: 'Good\nمقبول\nPoor' } };
  assert.deepEqual(build({ ...draft, rules }).what.params.grades, [
    { ar: 'ضعيف', en: 'Poor' },
    'مقبول',
    { ar: 'جيد', en: 'Good' },
  ]);
});

test('every item of the templates and the counting agendas can be edited, and keeps everything else', () => {
  const folders = ['server/agendas', 'tests/counting/agendas'].map(
    (path) => new URL(`../../../${path}/`, import.meta.url),
  );
  for (const file of folders.flatMap((folder) => readdirSync(folder).map((name) => new URL(name, folder))))
    for (const opened of JSON.parse(readFileSync(file, 'utf8')).items) {
      const draft = draftOf(opened, { opened }),
        edited = build(withValue(draft, { speaker_note: 'N' }));
      assert.deepEqual(edited.wrong, [], `${file} ${opened.id}`);
      const { value } = mergeEdit({ opened, untouched: build(draft).what, edited: edited.what, current: opened });
      assert.deepEqual(value, { ...opened, speaker_note: 'N' }, `${file} ${opened.id}`);
    }
});

test('a half-written item names what is missing', () => {
  assert.deepEqual(mistakes(draftOf(vote({ title: ' ', options: [options[0], { id: 'c', text: '' }] }))), [
    'question',
    'options',
  ]);
  assert.deepEqual(mistakes(draftOf(vote({ options: [], carries: 'other' }))), []);
  assert.deepEqual(mistakes(draftOf(vote({ options: [...options, { id: 'c', text: '', detail: 'D' }] }))), ['options']);
  assert.deepEqual(mistakes(draftOf(vote({ method: 'pb_mes' }))), ['cost-a', 'cost-b', 'budget']);
  assert.deepEqual(mistakes(draftOf({ id: 's', kind: 'slide', title: 'T', questions: 21 })), ['questions']);
});

test('a secret vote is saved without live results', () => {
  const { what } = build(draftOf(vote({ secrecy: 'secret', results: 'live', batch: 1 })));
  assert.deepEqual([what.results, 'batch' in what], ['hidden', false]);
});

test('a pasted list loses its numbering, heading and duplicates, unless it is taken as typed', () => {
  const languages = { ...writing('ar'), follows_title: true },
    draft = draftOf(vote({ title: '', options: [{ id: 'o1', text: '' }] }), { languages }),
    pasted = pasteOptions(draft, { text: 'Which?\n1. Lab\n2. Fair\n3. Lab', at: 1, before: draft.value });
  const texts = (of) => [build(of).what.title, ...build(of).what.options.map(({ text }) => text)];
  assert.deepEqual(texts(pasted), ['Which?', 'Lab', 'Fair']);
  assert.deepEqual(
    pasted.paste.read.skipped.map(({ reason }) => reason),
    ['question', 'twin'],
  );
  assert.deepEqual(texts(pasteOptions(pasted, { ...pasted.paste, plain: true })), [
    undefined,
    'Which?',
    '1. Lab',
    '2. Fair',
    '3. Lab',
  ]);
});

test('pasted sub-points become an option’s details, or the options if the user chooses so', () => {
  const draft = draftOf(vote({ options: [] })),
    pasted = pasteOptions(draft, { text: '1. Skills\n- Courses\n- Visits\n2. Fair', at: 0, before: draft.value });
  const rows = (of) => build(of).what.options.map(({ text, detail }) => [text, detail].flatMap((one) => one?.ar ?? []));
  assert.deepEqual(rows(pasted), [['Skills', 'Courses; Visits'], ['Fair']]);
  assert.deepEqual(rows(pasteOptions(pasted, { ...pasted.paste, sub_points: true })), [
    ['Courses'],
    ['Visits'],
    ['Fair'],
  ]);
});

test('a pasted amount that can be read in two ways waits for an answer', () => {
  const draft = withMethod(draftOf(vote({ options: [] })), 'pb_greedy'),
    pasted = pasteOptions(draft, { text: 'Lab; 1.200\nFair; 3.500', at: 0, before: draft.value });
  assert.deepEqual([pasted.paste.ambiguous, mistakes(pasted)], ['1.200', ['cost-o1', 'cost-o2', 'budget']]);
  assert.deepEqual(build(pasteOptions(pasted, { ...pasted.paste, point: ',' })).what.params.costs, {
    o1: 1200,
    o2: 3500,
  });
});

test('an item’s dependents take options from it, came from it, or answer its lines', () => {
  const all = [
    { id: 'swot', lines: { threats: [{ id: 't1' }] } },
    vote({ id: 'source', options: [{ id: 'a', answers: ['t1'] }] }),
    vote({ id: 'waits', carries: 'source' }),
    vote({ id: 'came', options: [{ id: 'a', from: [{ item: 'source' }] }] }),
  ];
  const state = { order: all.map(({ id }) => id), items: Object.fromEntries(all.map((item) => [item.id, item])) };
  assert.deepEqual(
    all.map((item) => dependentsOf(state, item).map(({ id }) => id)),
    [['source'], ['waits', 'came'], [], []],
  );
});

test('a rating of the question itself follows the question’s translation, and other options do not', () => {
  const title = { en: 'How useful?', ar: 'ما مدى الفائدة؟' };
  const optionAfter = (text) => {
    const rating = { id: 'r', kind: 'vote', title: { en: title.en }, method: 'score', options: [{ id: 'o1', text }] },
      draft = createDraft(rating, { languages: { lang: 'ar', all: ['en', 'ar'] }, suffix: 'x', cards: false });
    return build(withValue(draft, { title })).what.options[0].text;
  };
  assert.deepEqual(optionAfter({ en: title.en }), title);
  assert.deepEqual(optionAfter({ en: 'The handouts' }), { en: 'The handouts' });
});
