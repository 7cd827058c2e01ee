import assert from 'node:assert/strict';
import { test } from 'node:test';

import { pendingText, staysHidden } from '../../shared/result_status.js';
import { createLanguageChoice } from '../../stage/language.js';

const i18n = { t: (key, { n = '' } = {}) => `${key} ${n}`.trim() };
const live = { status: 'open', revealed: true, round: 1 };
const pending = (tally, item = live, groups = []) =>
  pendingText(i18n, { workshop: { groups } }, item, { round: 1, ...tally });

test('a pending batch says how many votes it needs, before the first one and between two', () => {
  assert.equal(pending({ ballots: 3, needs: 7 }), 'needs_first 7');
  assert.equal(pending({ ballots: 11, needs: 4, result: { turnout: { ballots: 5 } } }), 'needs_next 4');
  assert.equal(pending({ ballots: 2, result: { turnout: { ballots: 2 } } }), '');
  assert.equal(pending({ ballots: 3, needs: 7 }, { ...live, revealed: false }), '');
});

test('a weighted vote without a batch says that results come at the close', () => {
  const groups = [{ id: 'funder', weight: 2 }];
  assert.equal(pending({ ballots: 30 }, live, groups), 'results_at_close');
  assert.equal(pending({ ballots: 0 }, { ...live, batch: 1 }, groups), '');
});

test('a secret vote with too few responses promises no result', () => {
  const hidden = (secrecy, ballots) => staysHidden({ workshop: { group_limit: 5 } }, { secrecy }, { ballots });
  assert.deepEqual(
    [hidden('secret', 4), hidden('secret', 5), hidden('secret', 0), hidden('named', 1)],
    [true, false, false, false],
  );
});

test('a projector keeps the language of its URL until one is chosen for the room', () => {
  const room = (lang) => ({ workshop: { languages: ['ar', 'en', 'fr'] }, stage: { lang } });
  const choice = createLanguageChoice('en');
  assert.equal(choice.resolve({ workshop: null, stage: {} }), 'en');
  assert.deepEqual(
    [undefined, 'ar', 'fr'].map((lang) => choice.resolve(room(lang))),
    ['en', 'ar', 'fr'],
  );
  assert.equal(createLanguageChoice('en').resolve(room('fr')), 'en');
  assert.equal(createLanguageChoice('xx').resolve(room()), 'ar');
});
