import assert from 'node:assert/strict';
import { test } from 'node:test';

import { words } from '#words/core+pages+verbs+desk';

import { verbOf } from '../../desk/state/verbs.js';

const KEYS = /** @type {const} */ ([
  'act_open',
  'act_close',
  'act_reveal',
  'act_hide',
  'open_again',
  'results_seen',
  'results_unseen',
  'all_voted',
  'not_yet',
]);
const item = (/** @type {string} */ ballot) => /** @type {any} */ ({ form: { ballot } });

test('nobody votes where tables write, nor where people write ideas', () => {
  const said = (/** @type {string} */ ballot) => KEYS.map((key) => JSON.stringify(words.en[verbOf(item(ballot), key)]));
  assert.ok(said('dots').some((text) => /vote/i.test(text)));
  for (const ballot of ['texts', 'sheets'])
    assert.deepEqual(
      said(ballot).filter((text) => /vote\b|result/i.test(text)),
      [],
    );
});

test('each kind has its words in every language', () => {
  for (const lang of Object.keys(words))
    for (const ballot of ['choice', 'texts', 'sheets'])
      for (const key of KEYS)
        assert.ok(words[lang][verbOf(item(ballot), key)], `${lang}: ${verbOf(item(ballot), key)}`);
});
