// The check before the day, the cells of the translation table, and the search of the start page.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { findingsOf } from '../../desk/checklist/findings.js';
import { searchWorkshops } from '../../desk/start/search.js';
import { commandFor, commandsForCopies, rowsOf, withCell } from '../../desk/translations/rows.js';

const languages = ['ar', 'en'];
const options = ['a', 'b'].map((id) => ({ id, text: id }));
const vote = (id, more) => ({
  ...{ id, kind: 'vote', title: id, options, form: { ballot: 'choice' }, status: 'waiting', round: 1 },
  rounds: [{ round: 1, status: 'waiting', ballots: 0 }],
  ...more,
});
const held = (ballots) => ({ status: 'closed', rounds: [{ round: 1, status: 'closed', ballots }] });

function findings(items, { workshop, room, unsaved = [] } = {}) {
  const state = {
    workshop: { title: 'Sample', languages, ...workshop },
    items: Object.fromEntries(items.map((item) => [item.id, item])),
    order: items.map(({ id }) => id),
    room: { voters: 0, ...room },
    tallies: {},
  };
  return findingsOf(state, { lacksImage: ({ image }) => image === 'lost', unsaved }).map((one) =>
    [one.kind, one.item, ...(one.languages ?? [])].filter(Boolean).join(' '),
  );
}

test('a prepared workshop has no findings', () => {
  const ideas = vote('ideas', { options: [], form: { ballot: 'texts' } });
  assert.deepEqual(findings([ideas, vote('next', { options: [], carries: 'ideas' }), vote('poll')]), []);
});

test('each faulty item is named, in the order of the agenda', () => {
  const outdated = { title: { en: 'Old', fr: 'Ancien' } };
  const items = [
    vote('single', { options: options.slice(1) }),
    vote('orphan', { options: [], carries: 'deleted' }),
    vote('early', { options: [], carries: 'changed' }),
    { id: 'page', kind: 'slide', title: 'Page', image: 'lost' },
    vote('changed', { title: { ar: 'جديد' }, outdated }),
  ];
  assert.deepEqual(findings(items, { unsaved: ['draft'] }), [
    ...['unsaved draft', 'options single', 'source orphan', 'source_later early', 'image page', 'outdated changed en'],
  ]);
});

test('the workshop itself is checked', () => {
  const workshop = {
    admission: 'cards',
    branding: { logos: ['lost'] },
    title: { en: 'New' },
    outdated: { title: { ar: 'قديم' } },
  };
  assert.deepEqual(findings([], { workshop }), ['no_cards', 'empty', 'logo', 'outdated ar']);
  assert.deepEqual(
    findings([vote('v')], { workshop: { admission: 'cards' }, room: { cards: { issued: 2, revoked: 1 } } }),
    [],
  );
  assert.deepEqual(findings([vote('v')], { room: { locked: true } }), ['locked']);
});

test('a clean start is offered after a test, and not after a real workshop', () => {
  assert.deepEqual(findings([vote('v')], { room: { voters: 1 } }), ['tested']);
  assert.deepEqual(findings([vote('v', held(0))]), ['tested']);
  assert.deepEqual(findings([vote('v', held(3))], { room: { voters: 11 } }), []);
  assert.deepEqual(findings([vote('v', held(11))]), []);
});

const item = { id: 'v', kind: 'vote', title: { ar: 'جديد' }, options, outdated: { title: { en: 'Old' } } };
const edit = (owner, path, lang, words, is_translation) =>
  withCell(owner, { path, lang, words, is_translation }, languages);

test('a cell updates, confirms or drops an outdated translation without touching the original', () => {
  assert.deepEqual(rowsOf(item, languages)[0], { path: 'title', current: item.title, outdated: { en: 'Old' } });
  for (const words of ['New', 'Old', '']) {
    const { title, outdated } = edit(item, 'title', 'en', words);
    assert.deepEqual([title, outdated], [{ ar: 'جديد', ...(words && { en: words }) }, undefined]);
  }
  assert.equal(edit(item, 'title', 'ar', ''), null);
  assert.equal(edit(item, 'options/gone/text', 'ar', 'x'), null);
});

test('a cell outdates the other languages, unless it corrects a translation', () => {
  const both = edit(item, 'title', 'en', 'Nwe');
  assert.deepEqual(edit(both, 'title', 'en', 'New').outdated, { title: { ar: 'جديد' } });
  assert.deepEqual(edit(both, 'title', 'en', 'New', true).title, { ar: 'جديد', en: 'New' });
});

test('a text without a language gets the one of its script, and a vote with ballots is amended', () => {
  const edited = edit(item, 'options/a/text', 'ar', 'أ'),
    text = { en: 'a', ar: 'أ' };
  assert.deepEqual(commandFor(edited, 'options/a/text', false), { do: 'replace', item: 'v', what: edited });
  assert.deepEqual(commandFor(edited, 'options/a/text', true), {
    do: 'amend',
    item: 'v',
    option: 'a',
    text,
    what: { outdated: item.outdated },
  });
  const head = edit({ title: text, groups: [] }, 'title', 'en', 'b');
  assert.deepEqual(commandFor(head, 'title', false), {
    do: 'agenda',
    what: { title: { en: 'b' }, outdated: { title: { ar: 'أ' } } },
  });
});

test('the search ignores spelling variants, case, word order and the kind of digits', () => {
  const workshops = [
    { code: '482913', title: { ar: 'ورشة أولويات الصناعة', fr: 'Priorités de l’industrie' } },
    { code: '100200', title: 'Annual meeting' },
  ];
  const found = (query) => searchWorkshops(workshops, query).map(({ code }) => code);
  for (const query of ['الاولويات', 'صناعه وَرشة', 'PRIORITES', '٤٨٢ ٩١٣'])
    assert.deepEqual(found(query), ['482913'], query);
  assert.deepEqual([found(' ').length, found('annual budget'), found('meet')], [2, [], ['100200']]);
});

test('a translation goes to the options that read the same, unless they have another translation', () => {
  const texts = ['ري', { ar: 'ري' }, { ar: 'ري', en: 'Watering' }, { ar: 'مختبر' }],
    runoff = { id: 'r', kind: 'vote', title: 'ري', options: texts.map((text, at) => ({ id: `o${at}`, text })) },
    change = { path: 'options/x/text', lang: 'en', words: 'Irrigation' },
    both = { ar: 'ري', en: 'Irrigation' };
  const copies = (how) => commandsForCopies(runoff, { ar: 'ري' }, change, { languages, ...how });
  assert.deepEqual(
    copies({ is_locked: true }).map(({ option, text }) => [option, text]),
    [
      ['o0', both],
      ['o1', both],
    ],
  );
  const { options: replaced } = copies({ is_locked: false }).pop().what;
  assert.deepEqual(
    replaced.map(({ text }) => text),
    [both, both, ...texts.slice(2)],
  );
  assert.equal(copies({ is_locked: true, skip: 'options/o0/text' }).length, 1);
});
