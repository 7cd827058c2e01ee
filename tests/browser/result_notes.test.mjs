// The results page says what a reader needs in order not to misread a result.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { StrategyDay } from '../plan/strategy_day.mjs';
import { Records } from './room/people.mjs';
import { inEachEngine } from './room/suite.mjs';

const motion = {
  id: 'loan',
  kind: 'vote',
  title: 'Borrow 15,000',
  note: 'If the bank agrees',
  method: 'plurality',
  in_favour: 'y',
  params: { eligible: 2 },
  options: [
    { id: 'y', text: 'Yes' },
    { id: 'n', text: 'No' },
  ],
};
const choices = (ids) => [...ids].map((choice) => ({ choice }));

inEachEngine('the results page', (place) => {
  test('shows a motion’s note, a reopening, an edit, too many ballots and the official round', async (t) => {
    const day = await StrategyDay.open(t, { languages: ['en'], items: [motion] });
    for (const ballots of ['n', 'nyy']) await day.holds('loan', choices(ballots));
    await day.desk.act('round', { item: 'loan' });
    await day.holds('loan', choices('yy'), 2);
    await day.desk.act('amend', { item: 'loan', text: 'Borrow 50,000' });
    const records = await Records.open(await place.context(t), day.running);
    await records.setsLanguage('en');
    await records.seesRounds(2);
    await records.sees('the figures', () => document.body.innerText.includes('more ballots (3) than eligible'));
    const [first, second] = await records.page.eval(() =>
      [...document.querySelectorAll('article.round')].map(({ innerText }) => innerText.replace(/\p{Cf}/gu, '')),
    );
    for (const text of [first, second]) {
      assert.match(text, /If the bank agrees/u);
      assert.match(text, /“Borrow 15,000” became “Borrow 50,000”/u);
    }
    assert.match(first, /not the official result; round 2 is[^]*reopened, and the outcome changed/u);
    assert.match(second, /Official round/u);
    assert.doesNotMatch(second, /reopened|more ballots/u);
  });
});
