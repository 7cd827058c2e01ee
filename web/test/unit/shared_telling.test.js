// What pages say of a vote from its forms alone: its rule, what is adopted, which round stands, how many have voted.
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { words } from '#words/core+result+sheet+swot+pages+wall+desk';
import { channelWords } from '../../shared/channels.js';
import { adoptedBy } from '../../shared/chart_model.js';
import { createI18n } from '../../shared/i18n.js';
import { barsOf } from '../../shared/in_words.js';
import { ruleParts } from '../../shared/rules.js';
import { tablesOf, toneOf, verdictText } from '../../shared/sheet.js';
import { forms } from './forms.js';

globalThis.document = /** @type {any} */ ({ documentElement: {} });
const i18n = createI18n(words);
i18n.setLang('en');
const plain = (/** @type {string} */ text) => text.replace(/[\u2066-\u2069]/g, '');
const rule = (/** @type {string} */ method, params = {}, form = forms[method]) =>
  plain(ruleParts(i18n, { method, form, params }).join(' · '));

test('a rule is told by the form of the ballot, its parameters, and a name where the ballot does not explain the count', () => {
  assert.equal(rule('plurality', { majority: '1/2' }), 'Single choice · more than half required');
  assert.equal(rule('plurality', { majority: '3/4' }), 'Single choice · more than 3/4 required');
  assert.equal(rule('approval', { max: 3, min: 2 }), 'Up to 3 options · at least 2 options');
  assert.equal(rule('dots', { dots: 5, cap: 3 }), '5 points · up to 3 per option');
  assert.equal(rule('quadratic', { credits: 9 }), '9 credits · one vote costs 1, two cost 4, three cost 9');
  assert.equal(rule('schulze', { max_ranked: 3 }), 'Ranked by preference · top 3 only · Schulze method');
  assert.match(rule('agreement', { min: 1, max: 5 }), /strongly disagree.* · Scale of 1 to 5/);
  assert.equal(rule('words'), 'Word cloud');
  for (const method of Object.keys(forms)) assert.ok(rule(method), `${method} has a rule`);
});

test('a method that no page has heard of is told like any other of its forms', () => {
  const form = /** @type {any} */ ({ ballot: 'scores', result: 'rounds' });
  assert.equal(rule('tomorrow', { min: 0, max: 5 }, form), 'Scale of 0 to 5 · tomorrow');
  assert.equal(rule('tomorrow', {}, /** @type {any} */ ({ ballot: 'stones' })), 'tomorrow');
  assert.equal(
    rule('tomorrow', {}, /** @type {any} */ (undefined)),
    'tomorrow',
    'a log that was read without the forms',
  );
});

const options = ['a', 'b', 'c'].map((id) => ({ id, text: id.toUpperCase() }));
const vote = (more = {}) =>
  /** @type {any} */ ({
    id: 'q',
    kind: 'vote',
    title: 'Q',
    options,
    status: 'closed',
    round: 1,
    form: forms.plurality,
    ...more,
  });
const tally = (/** @type {any} */ decision, sheet = {}) =>
  /** @type {any} */ ({
    item: 'q',
    round: 1,
    ballots: 80,
    voters: 84,
    sheet,
    result: {
      decision,
      scores: { a: 35, b: 25, c: 20 },
      base: { of: 'voters', value: 80 },
      winners: ['a'],
      ranking: ['a', 'b', 'c'],
      turnout: { ballots: 80, empty: 0, invalid: 0, counted: 80, weight: 80 },
    },
  });

test('only what is adopted is marked, whoever leads, and not before the end', () => {
  const leads = (/** @type {any} */ told, /** @type {boolean} */ final) =>
    barsOf(i18n, vote(), told, { final })
      .rows.filter(({ lead }) => lead)
      .map(({ id }) => id);
  const rejected = tally({ is: 'rejected', needed: '41', best: '35' }),
    adopted = tally({ is: 'adopted', options: ['a'] });
  assert.deepEqual([leads(rejected, true), leads(adopted, true), leads(adopted, false)], [[], ['a'], []]);
  assert.deepEqual([...adoptedBy(vote(), rejected.result, true)], []);
  assert.deepEqual(
    [adopted, rejected, tally({ is: 'opinion' }), tally(undefined)].map(({ result }) =>
      toneOf(result.decision, vote()),
    ),
    ['good', 'open', 'plain', 'plain'],
  );
  const says = [{ say: 'rejected', needed: '41', best: '35', of: '80' }];
  assert.match(plain(verdictText(i18n, vote(), { says })), /^No decision: 41 required, the top option received 35/);
});

test('who lost to an equal is told beside the option, and tables have a line for each', () => {
  const notes = [{ say: 'tied_order', with: { options: ['b'] } }],
    told = tally(
      { is: 'adopted', options: ['b'] },
      {
        lines: [{ id: 'c', notes }],
        tables: [
          { caption: 'result', heads: [{ say: 'votes' }, { say: 'share' }], rows: [['a', 35, { share: '7/16' }]] },
        ],
      },
    );
  const { rows } = barsOf(i18n, vote(), told, { final: true });
  assert.deepEqual(
    rows.map(({ id, why }) => [id, plain(why ?? '')]),
    [
      ['a', ''],
      ['b', ''],
      ['c', 'tied with B; decided by option order'],
    ],
  );
  const [table] = tablesOf(i18n, vote(), tally({ is: 'adopted', options: ['a'] }, told.sheet), { final: true });
  assert.deepEqual(
    [table.head, table.lines[0].cells, table.lines[0].lead],
    [['Option', 'Votes', 'Share'], ['1 A', '35', '44%'], true],
  );
});

test('how the votes came is said where not all came by phone', () => {
  const channels = { phone: 43, hands: 12, tablet: 5 };
  assert.equal(channelWords(i18n, channels), '43 phones · 12 raised hands · 5 on the tablet');
  assert.equal(channelWords(i18n, { hands: 1 }), '1 raised hand');
  assert.equal(channelWords(i18n, undefined), '');
});

test('a table has words as people spelt them, and not as they are counted', () => {
  const sheet = { tables: [{ caption: 'result', heads: [], rows: [['الات'], ['constructor']] }] };
  const result = { ...tally().result, spellings: { الات: 'آلات' } };
  const [{ lines }] = tablesOf(i18n, vote({ options: [] }), { sheet, result }, { final: true });
  assert.deepEqual(
    lines.map(({ words }) => words.text),
    ['آلات', 'constructor'],
  );
});
