import assert from 'node:assert/strict';
import { test } from 'node:test';

import {
  ballotsCast,
  coverageText,
  heldBackText,
  includesBallot,
  pendingText,
  staysHidden,
  withheldText,
} from '../../shared/result_status.js';
import { figuresText } from '../../stage/facts.js';
import { createLanguageChoice } from '../../stage/language.js';

const i18n = { t: (key, args = {}) => [key, ...Object.values(args)].join(' ') };
const live = { id: 'vote', status: 'open', revealed: true, round: 1 };
const stateOf = (of, more) => ({
  workshop: { group_limit: 5 },
  stage: {},
  room: { item: 'vote', turnout: { of } },
  ...more,
});
const tallyOf = (shown, ballots, more) => ({
  round: 1,
  entry: 40,
  ballots,
  result: { turnout: { ballots: shown } },
  ...more,
});
const pending = (tally, item = live, groups = []) =>
  pendingText(i18n, stateOf(10, { workshop: { groups } }), item, { round: 1, ...tally });

test('a live chart says when it starts, and then how many ballots it holds back', () => {
  const text = (tally, item = live) => heldBackText(i18n, item, tally);
  assert.equal(text(tallyOf(0, 0, { needs: 3 })), 'chart_starts 3');
  assert.equal(text(tallyOf(0, 2, { needs: 1 })), 'chart_starts 3');
  assert.equal(text(tallyOf(11, 13, { needs: 1 })), 'chart_holds 11 13');
  assert.equal(text(tallyOf(2, 2)), '');
  assert.equal(text(tallyOf(11, 13, { needs: 1, since: 4 })), '', 'frozen');
  assert.equal(text(tallyOf(11, 13, { needs: 1 }), { ...live, status: 'closed' }), '');
});

test('a frozen or outdated chart says how many ballots it shows', () => {
  assert.equal(coverageText(i18n, live, tallyOf(12, 14, { needs: 1 }), 14), '');
  assert.equal(coverageText(i18n, { ...live, status: 'closed' }, tallyOf(12, 14), 14), 'chart_covers 12 14');
  assert.equal(coverageText(i18n, live, tallyOf(12, 14, { since: 3 }), 17), 'chart_covers 12 17');
  assert.equal(coverageText(i18n, live, tallyOf(14, 14, { since: 0 }), 14), '');
});

test('during a freeze, a phone takes the number of ballots from the room', () => {
  const state = stateOf(14, { room: { item: 'vote', voted: 14 } }),
    frozen = tallyOf(10, 10, { since: 0 });
  assert.equal(ballotsCast(state, live, frozen), 14);
  assert.equal(ballotsCast(state, live, tallyOf(13, 13)), 13);
  assert.equal(ballotsCast(state, { ...live, id: 'other' }, frozen), 10);
});

test('my vote is marked only on a chart that is certain to include it', () => {
  const includes = (item, tally, more) =>
    includesBallot(stateOf(14, more), { ...live, ...item }, tallyOf(9, 9, tally), { entry: 40 });
  assert.ok(includes({}));
  assert.ok(includes({ status: 'closed' }));
  assert.ok(!includes({}, { needs: 3 }), 'a change may be held back');
  assert.ok(!includes({}, { since: 0 }), 'frozen');
  assert.ok(!includes({}, { entry: 39 }), 'older than my ballot');
  assert.ok(!includes({ status: 'closed' }, { ballots: 10 }), 'not yet counted');
  assert.ok(!includes({ status: 'closed' }, {}, { you: { left_out: ['vote/1'] } }), 'excluded');
});

test('a weighted vote and a number question say that results come at the close', () => {
  const groups = [{ id: 'funder', weight: 2 }];
  assert.equal(pending({ ballots: 30 }, live, groups), 'results_at_close');
  assert.equal(pending({ ballots: 30 }, { ...live, method: 'number' }), 'results_at_close');
  assert.equal(pending({ ballots: 30 }, { ...live, revealed: false }, groups), '');
  assert.equal(pending({ ballots: 0 }, { ...live, secrecy: 'named' }, groups), '');
});

test('a secret vote with too few responses promises no result', () => {
  const hidden = (secrecy, ballots, { hands, ...record } = {}) =>
    staysHidden(
      { workshop: { group_limit: 5 } },
      { secrecy, rounds: [{ round: 1, check: 'ABCD-EFGH', ...record }] },
      { round: 1, ballots, channels: { hands } },
    );
  assert.deepEqual([hidden('secret', 24, { hands: 23 }), hidden('secret', 3, { hands: 3 })], [true, false]);
  assert.deepEqual(
    [hidden('secret', 4), hidden('secret', 5), hidden('secret', 0), hidden('named', 1)],
    [true, false, false, false],
  );
  assert.equal(hidden('secret', 3, { totals: true }), false, 'a committee in which everyone voted');
  assert.equal(hidden('secret', 3, { check: undefined }), false, 'it is still being counted');
});

test('a withheld round is said to be reopenable only while it is', () => {
  const textOf = (final) => withheldText(i18n, { rounds: [{ round: 1, final }] }, 1);
  assert.deepEqual([textOf(undefined), textOf(true)], ['too_few_yet', 'stays_hidden']);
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

test('a live chart names its figures unless they are votes', () => {
  const text = (unit, base, { counted = 8, final = false, chart, has_point_shares = false } = {}) => {
    const item = { chart, form: { unit, shares: base !== undefined } },
      result = { base: { value: base }, turnout: { counted } };
    return figuresText({ i18n, item, result, chart: { unit, base }, counted, final }, 8, has_point_shares);
  };
  assert.equal(text('points', 38), 'points_n 38');
  assert.equal(text('points', 8), 'points_n 8');
  assert.equal(text('points', 8, { has_point_shares: true }), 'of_dots 8');
  assert.equal(text('points', 0, { counted: 0 }), '');
  assert.equal(text('points', undefined), 'points');
  assert.equal(text('net_votes', undefined, { chart: 'columns' }), 'net_votes');
  assert.equal(text('votes', 20), 'base_weight 20');
  assert.equal(text('votes', 8), '');
  assert.equal(text('votes', 7, { counted: 7 }), '');
  assert.equal(text('votes', 7, { counted: 7, final: true }), 'of_ballots 7');
});
