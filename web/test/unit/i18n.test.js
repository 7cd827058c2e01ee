// A page speaks the reader's language: the right plural form, digits and direction, and the nearest text that there is.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { words } from '#words/core+phone';
import { createI18n } from '../../shared/i18n.js';
import { nearestLang } from '../../shared/language_choice.js';
import { direction } from '../../shared/languages.js';

const root = { lang: '', dir: '' };
globalThis.document = /** @type {any} */ ({ documentElement: root });

const plurals = {
  ar: { x: { zero: 'z', one: 'o', two: 't', few: 'f{n}', many: 'm{n}', other: 'x{n}' } },
  en: { x: { one: 'o', other: 'x{n}' } },
  fr: { x: { one: 'o{n}', other: 'x{n}' }, none: { zero: 'z', one: 'o', other: 'x' }, both: '{a:x}, {b:none}' },
};

test('each number takes its form in Arabic, English and French', () => {
  const i18n = createI18n(plurals);
  const say = (lang, n) => {
    i18n.setLang(lang);
    return i18n.t('x', { n });
  };
  assert.deepEqual(
    [0, 1, 2, 3, 10, 11, 99, 100, 102, 103].map((n) => say('ar', n)),
    ['z', 'o', 't', 'f3', 'f10', 'm11', 'm99', 'x100', 'x102', 'f103'],
  );
  assert.deepEqual(
    [0, 1, 2].map((n) => say('en', n)),
    ['x0', 'o', 'x2'],
  );
  assert.deepEqual(
    [0, 1, 2, 1000000].map((n) => say('fr', n)),
    ['o0', 'o1', 'x2', 'x1\u202f000\u202f000'],
  );
});

test('none at all may have a form of its own, and a hole may take a phrase with its number', () => {
  const i18n = createI18n(plurals);
  i18n.setLang('fr');
  assert.deepEqual(
    [0, 1, 5].map((n) => i18n.t('none', { n })),
    ['z', 'o', 'x'],
  );
  assert.equal(i18n.t('both', { a: 3, b: 0 }), 'x3, z');
});

test('a switch of language tells the page, the document, and keeps the digits of the workshop for Arabic alone', () => {
  const i18n = createI18n(words);
  let told = 0;
  const stop = i18n.subscribe(() => told++);
  i18n.setWorkshop({ digits: 'arab' });
  assert.equal(i18n.t('points_n', { n: 12 }), '١٢ نقطة');
  assert.equal(i18n.clock(84_001), '١:٢٥');
  i18n.setLang('fr');
  assert.deepEqual([root.lang, root.dir, i18n.dir], ['fr', 'ltr', 'ltr']);
  assert.equal(i18n.t('points_n', { n: 12 }), '12 points');
  assert.equal(i18n.percent('33.3'), '33,3\u00a0%');
  i18n.setLang('fr');
  assert.equal(told, 2);
  stop();
  i18n.setLang('ar');
  assert.deepEqual([root.lang, root.dir, told], ['ar', 'rtl', 2]);
});

test('texts that people wrote are set apart inside sentences', () => {
  const i18n = createI18n(words);
  i18n.setLang('ar');
  assert.equal(i18n.t('left_time', { time: 'Made in Hebron (CAD)' }), 'المتبقي \u2068Made in Hebron (CAD)\u2069');
  assert.throws(() => i18n.t('no_such_words'), /no words for no_such_words/);
});

test('a text of the wire comes in the nearest language it has, with its own direction', () => {
  const i18n = createI18n(words);
  i18n.setLang('fr');
  assert.deepEqual(i18n.pick({ ar: 'أ', en: 'A' }), { text: 'A', lang: 'en', dir: 'ltr' });
  i18n.setWorkshop({ languages: ['ar', 'en'] });
  assert.deepEqual(i18n.pick({ ar: 'أ', en: 'A' }), { text: 'أ', lang: 'ar', dir: 'rtl' });
  assert.deepEqual(i18n.pick({ tr: 'Evet' }), { text: 'Evet', lang: 'tr', dir: 'auto' });
  assert.deepEqual(i18n.pick({ en: 'A', fr: 'À' }), { text: 'À', lang: 'fr', dir: 'ltr' });
  assert.deepEqual(i18n.pick({ en: 'A', fr: 'À' }, 'en'), { text: 'A', lang: 'en', dir: 'ltr' });
  assert.deepEqual(i18n.pick('bare'), { text: 'bare', lang: '', dir: 'auto' });
  assert.deepEqual(i18n.pick(undefined), { text: '', lang: '', dir: 'auto' });
});

test("the first language is the browser's nearest, Arabic if it has none of ours", () => {
  assert.equal(nearestLang(['de-DE', 'fr-CA', 'en']), 'fr');
  assert.equal(nearestLang(['AR-ps']), 'ar');
  assert.equal(nearestLang(['de']), 'en');
  assert.equal(nearestLang(undefined), 'en');
  assert.equal(direction('ar'), 'rtl');
});

test('a mostly Arabic text runs from right to left even if its first word is Latin', () => {
  const i18n = createI18n({ en: { quote: 'See {name}.' } });
  i18n.setLang('en');
  for (const text of ['ISO 9001 للمصانع قبل HACCP للمطاعم', 'ISO للمصانع', 'Photoshop في كل حي']) {
    assert.equal(i18n.pick(text).dir, 'rtl', text);
    assert.equal(i18n.pick({ plain: text }).dir, 'rtl', text);
    assert.equal(i18n.t('quote', { name: text }), `See \u2067${text}\u2069.`);
  }
  for (const text of ['A trade fair in الخليل', 'معرض في Hebron', '2027', '١٢'])
    assert.equal(i18n.pick(text).dir, 'auto', text);
});
