// The check before the day, the cells of the translation table, and the search of the start page.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { findingsOf } from '../../desk/checklist/findings.js';
import { searchWorkshops } from '../../desk/start/search.js';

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
    projects: {},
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

test('a language that is partly translated is reported, and an unused one is not', () => {
  const arabic = vote('v', { title: 'سؤال', options: ['أ', 'ب'].map((text) => ({ id: text, text })) }),
    named = (title) => findings([arabic], { workshop: { title } });
  assert.deepEqual([named('نموذج'), named({ ar: 'نموذج', en: 'Sample' })], [[], ['untranslated en']]);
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
