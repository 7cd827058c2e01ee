// Partial catalogues, their files, and what pages do in a language that they were not built with.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { bookFor } from '../../build/words.mjs';
import { likenessAmong } from '../../desk/ideas/likeness.js';
import { namedLanguages, tagOf } from '../../desk/settings/language_list.js';
import { languageOf } from '../../desk/translations/languages.js';
import { incompleteLanguages } from '../../desk/translations/printed.js';
import { createI18n } from '../../shared/i18n.js';
import { bestMatch, offeredIn } from '../../shared/language_choice.js';
import { westernDigits } from '../../shared/numbers.js';
import { wrap } from '../../stage/charts/text_layout.js';
import { bookOf, faultsOfPartial, needsFallback, partialBooks } from '../../words/books.js';
import { parseCatalogue } from '../../words/catalogue_file.js';
import { languageFacts } from '../../words/cldr.js';

const root = { lang: '', dir: '' };
globalThis.document = /** @type {any} */ ({ documentElement: root });

const locales = {
  ...Object.fromEntries(['tr', 'hi', 'zh-Hans'].map((tag) => [tag, languageFacts(tag)])),
  fa: { ...languageFacts('fa'), is_partial: true },
  he: { ...languageFacts('he'), catalogue: '' },
};

function pageIn(lang, languages, words = {}) {
  const i18n = createI18n(words);
  i18n.setWorkshop({ languages, locales });
  i18n.setLang(lang);
  return i18n;
}

test('a missing message comes from the workshop’s other languages, then English, with its own plurals and direction', () => {
  const words = {
    fa: { own: 'خود' },
    fr: { votes: { one: '{n} voix (un)', other: '{n} voix' } },
    en: { own: 'Own', votes: { one: '{n} vote', other: '{n} votes' }, last: 'Last.' },
  };
  const persian = pageIn('fa', ['fa', 'fr'], words);
  assert.deepEqual([persian.t('own'), persian.t('votes', { n: 0 })], ['خود', '\u200e۰ voix (un)\u200e']);
  assert.equal(persian.t('last'), '\u200eLast.\u200e');
  const hebrew = pageIn('he', ['he'], words);
  assert.equal(hebrew.t('votes', { n: 0 }), '\u200e0 votes\u200e');
  assert.deepEqual(root, { lang: 'en', dir: 'rtl' });
  assert.deepEqual(hebrew.pick('שלום'), { text: 'שלום', lang: 'he', dir: 'auto' });
});

test('messages stay readable while the catalogue that a change of languages calls for is loading', () => {
  const page = pageIn('he', ['he', 'fr'], { fr: { send: 'Voter' } });
  page.setWorkshop({ languages: ['he', 'tr'], locales });
  assert.equal(page.t('send'), '\u200eVoter\u200e');
  page.add({ tr: { send: 'Gönder' } });
  assert.equal(page.t('send'), '\u200eGönder\u200e');
});

test('numbers are written and read in the language’s way', () => {
  assert.equal(pageIn('tr', ['tr']).percent('45.5'), '%45,5');
  assert.equal(pageIn('hi', ['hi']).number(1_500_000), '15,00,000');
  assert.equal(pageIn('fa', ['fa']).clock(84_001), '۱:۲۵');
  assert.equal(westernDigits('१२० ৯ ๓ ۴ ５ क'), '120 9 3 4 5 क');
});

test('a browser’s language is matched by language and script', () => {
  const offered = offeredIn(['zh-Hant', 'zh-Hans', 'en-GB']);
  assert.deepEqual(offered, ['zh-Hant', 'zh-Hans', 'en-GB', 'ar', 'fr', 'es']);
  assert.deepEqual(
    ['zh', 'zh-HK', 'en', 'de', '!'].map((tag) => bestMatch([tag], offered)),
    ['zh-Hans', 'zh-Hant', 'en-GB', undefined, undefined],
  );
});

test('the script of a plain text chooses among the workshop’s languages', () => {
  pageIn('en', ['en']);
  const all = ['en', 'fa', 'hi', 'zh-Hans'];
  assert.deepEqual(
    ['Export', 'صادرات', 'ISO निर्यात', '出口', '2027'].map((text) => languageOf(text, all)),
    ['en', 'fa', 'hi', 'zh-Hans', 'en'],
  );
  for (const both of [
    ['fa', 'ar'],
    ['ar', 'fa'],
  ])
    assert.deepEqual(
      ['جودة', 'کیفیت', 'صادرات'].map((text) => languageOf(text, both)),
      ['ar', 'fa', both[0]],
    );
  assert.equal(languageOf('İhracat', ['hi', 'tr']), 'tr');
});

test('Settings lists languages by name, and reads a typed tag', () => {
  const names = new Map(namedLanguages('fr'));
  assert.deepEqual([names.get('tr'), names.get('sw'), names.has('iw')], ['turc', 'swahili', false]);
  assert.deepEqual([' pt_br ', 'CKB', 'Turkish', 't', ''].map(tagOf), [
    'pt-BR',
    'ckb',
    undefined,
    undefined,
    undefined,
  ]);
});

test('the check before the day lists an added language into which nothing is translated', () => {
  const rows = [{ path: 'title', original: 'en', current: { en: 'Ideas' }, outdated: {} }];
  assert.deepEqual(incompleteLanguages(rows, ['fa', 'en', 'fr']), ['fa']);
});

test('lines break between words in scripts without spaces, and never before closing punctuation', () => {
  const lines = (text, width) => wrap(text, width, (line) => line.length);
  assert.deepEqual(lines('支持青年，发展市场。', 5), ['支持青年，', '发展市场。']);
  assert.deepEqual(lines('支持青年，发展市场。', 4), ['支持', '青年，', '发展', '市场。']);
  assert.deepEqual(lines('การศึกษาของเยาวชน', 12), ['การศึกษาของ', 'เยาวชน']);
});

test('merge suggestions follow the language, and are ticked only where no negation can hide', () => {
  const texts = ['İhracat desteği', 'ihracat desteği', '青年培训', '培训青年人', '市场推广'],
    likeness = likenessAmong(texts, ['tr', 'zh-Hans']);
  assert.ok(likeness(texts[0], texts[1]) > 0.99);
  assert.ok(likeness(texts[2], texts[3]) > 0.3);
  assert.equal(likeness(texts[2], texts[4]), 0);
});

test('a catalogue is read as Weblate saves it', () => {
  const core = { a: '', b_one: 'one', b_few: 'few', b_many: 'many', b_0: 'none', c_one: '', c_other: '', d_0: 'key' };
  assert.deepEqual(parseCatalogue(JSON.stringify({ core: { ...core, by_other_: 'x', too_many__other: 'y' } })).core, {
    b: { one: 'one', few: 'few', many: 'many', zero: 'none', other: 'many' },
    d_0: 'key',
    by_other: 'x',
    too_many: { other: 'y' },
  });
});

test('a partial catalogue may lack messages, but those that it has must fit', () => {
  assert.deepEqual(faultsOfPartial('am', { core: { minutes: { other: '{n}' }, removed_since: 'x' } }), []);
  assert.deepEqual(faultsOfPartial('am', { core: { round: 'x' } }), [
    'web/words/am.json: "round" in "core" lacks {n}, which en.json has',
  ]);
  assert.match(faultsOfPartial('Amharic', {})[0], /must be named after a language tag/);
});

test('a phone’s page brings the English messages that its catalogue lacks, and no others', (t) => {
  partialBooks.set('am', { ...bookOf('sw'), core: { sample: 'ናሙና' } });
  t.after(() => partialBooks.delete('am'));
  const takes = (key) => ['sample', 'rehearsal'].includes(key);
  assert.deepEqual(bookFor('core', 'am', takes), { am: { sample: 'ናሙና' }, en: { rehearsal: 'Rehearsal' } });
  assert.deepEqual(Object.keys(bookFor('core', 'sw')), ['sw']);
  assert.deepEqual([needsFallback('am'), needsFallback('sw')], [true, false]);
});

test('the pseudo-language is at least 40% longer than English', () => {
  const lengthOf = (lang) =>
    Object.values(bookOf(lang).phone)
      .filter((text) => typeof text === 'string')
      .join('').length;
  assert.ok(lengthOf('en-XA') >= 1.4 * lengthOf('en'), `${lengthOf('en-XA') / lengthOf('en')}`);
});
