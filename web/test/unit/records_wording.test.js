// What the download dialogs offer and say about a document's language.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { documentLanguage, offeredLanguages, wordingNote } from '../../records/wording_note.js';

const i18n = { lang: 'en', t: (key, { language = '' } = {}) => `${key}(${language})` };

test('English is on offer beside a language that has no reviewed wording', () => {
  assert.deepEqual(offeredLanguages(['tr']), ['tr', 'en']);
  assert.deepEqual(offeredLanguages(['tr', 'en-GB']), ['tr', 'en-GB']);
  assert.deepEqual(offeredLanguages(['ar', 'es-MX']), ['ar', 'es-MX']);
});

test('a note names a machine translation, and a wording in another language', () => {
  assert.equal(wordingNote(i18n, ['tr'], 'tr'), 'file_machine_wording(Turkish)');
  assert.equal(wordingNote(i18n, ['tr'], 'en'), 'file_own_texts()');
  assert.equal(wordingNote(i18n, ['tr', 'en'], 'en'), '');
  assert.equal(wordingNote(i18n, ['am', 'fr'], 'am'), 'file_wording(French)');
  assert.equal(wordingNote(i18n, ['am'], 'am'), 'file_wording(English)');
  assert.equal(wordingNote(i18n, ['ku', 'tr'], 'ku'), 'file_wording(Turkish) file_machine_wording(Turkish)');
});

test('a download is in the chosen language, else in the page’s, else in the workshop’s first', () => {
  assert.equal(documentLanguage(['ar', 'fr'], 'ar', 'fr'), 'ar');
  assert.equal(documentLanguage(['ar', 'es-MX'], '', 'es'), 'es-MX');
  assert.equal(documentLanguage(['ar'], 'fr', 'en'), 'ar');
  assert.deepEqual([documentLanguage(['tr'], '', 'en'), documentLanguage(['tr'], 'en', 'en')], ['tr', 'en']);
});
