// A runoff settles the tie that it was held for, and working groups follow a changed result without losing what they wrote.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { compareRounds } from '../../web/recount/compare.js';
import { replay } from '../../web/recount/replay.js';
import { connect } from '../support/client.mjs';
import { StrategyDay } from './strategy_day.mjs';

const THEMES = ['lab', 'school', 'water', 'shop', 'fair'];
const optionsOf = (ids) => ids.map((id) => ({ id, text: `Theme ${id}` }));
const choices = (ids) => ids.map((choice) => ({ choice }));

/** The lab is adopted, and the other four tie for the remaining places. */
async function tiedDay(t, seats) {
  const priorities = {
      id: 'priorities',
      kind: 'vote',
      title: 'Priorities',
      role: 'priorities',
      method: 'approval',
      params: { seats },
    },
    day = await StrategyDay.open(t, { items: [{ ...priorities, options: optionsOf(THEMES) }] });
  await day.holds('priorities', [{ approve: THEMES }, { approve: ['lab'] }]);
  day.addsRunoff = (id, ids, more) =>
    day.add({
      ...{ id, kind: 'vote', title: 'Runoff', method: 'plurality', options: optionsOf(ids) },
      ...{ runoff_of: { item: 'priorities' }, ...more },
    });
  /** The decision, which the independent recount must find too. */
  day.decision = async () => {
    const results = await day.running.results(),
      book = replay(String(await day.file('log.jsonl')));
    assert.deepEqual([book.refusals, compareRounds(book, results).flatMap((one) => one.differences)], [[], []]);
    return results.items[0].rounds[0].result.decision;
  };
  day.plan = async () => JSON.parse(await day.file('comparison.json')).plan;
  return day;
}

const TIED = THEMES.slice(1);

test('the winner takes the place when the result is revealed, and loses it when the runoff is annulled', async (t) => {
  const day = await tiedDay(t, 2),
    tied = { is: 'tied', options: ['lab'], open: TIED, places: 1 };
  await day.addsRunoff('runoff', TIED);
  await day.desk.act('open', { item: 'runoff' });
  choices(['water', 'water', 'water', 'shop']).forEach((ballot, at) => day.hall[at].cast('runoff', ballot));
  await Promise.all(day.hall.map((voter) => voter.settled()));
  await day.desk.act('close', { item: 'runoff' });
  assert.deepEqual(await day.decision(), tied, 'it would give the hidden result away');

  const phone = await connect(day.running);
  t.after(() => phone.close());
  await day.desk.act('reveal', { item: 'runoff' });
  const runoffs = [{ item: 'runoff', options: ['water'], among: TIED, places: 1 }],
    settled = { is: 'adopted', options: ['lab', 'water'], runoffs };
  assert.deepEqual(await day.decision(), settled);
  await phone.waitFor(
    'the open page hears of it',
    ({ item, result }) => item === 'priorities' && result?.decision.runoffs,
  );
  const { objectives, open } = await day.plan();
  assert.deepEqual(
    [objectives.map(({ option }) => option), open.filter(({ is }) => is !== 'no-project')],
    [['lab', 'water'], []],
  );
  assert.deepEqual(
    [objectives[1].tied_with, objectives[1].runoff.votes, objectives[1].runoff.over.map(({ votes }) => votes)],
    [undefined, 3, [0, 1, 0]],
  );
  await assert.rejects(day.desk.act('tiebreak', { item: 'priorities', options: ['shop'] }), /no tie/);

  await day.desk.act('hide', { item: 'runoff' });
  assert.deepEqual(await day.decision(), settled, 'the room has seen it');
  await day.desk.act('void', { item: 'runoff', text: 'A sample reason' });
  assert.deepEqual(await day.decision(), tied);
  await day.desk.act('restore', { item: 'runoff' });
  assert.deepEqual(await day.decision(), settled);
  assert.deepEqual(
    JSON.parse(await day.file('agenda.json')).items.map(({ id }) => id),
    ['priorities'],
  );
});

test('a runoff for several places that ties again leaves the rest to a second one, or to the facilitator', async (t) => {
  const day = await tiedDay(t, 3);
  await day.addsRunoff('runoff', TIED, { method: 'approval', params: { seats: 2 } });
  await day.holds('runoff', [{ approve: ['fair', 'school'] }, { approve: ['fair', 'shop'] }]);
  const first = { item: 'runoff', options: ['fair'], among: TIED, places: 2 },
    rest = { options: ['shop'], among: ['school', 'shop'], places: 1 };
  assert.deepEqual(await day.decision(), {
    is: 'tied',
    options: ['lab', 'fair'],
    open: rest.among,
    places: 1,
    runoffs: [first],
  });
  await assert.rejects(
    day.desk.act('tiebreak', { item: 'runoff', options: ['shop'] }),
    /vote that the runoff belongs to/,
  );
  await assert.rejects(day.desk.act('tiebreak', { item: 'priorities', options: ['water'] }));
  await day.desk.act('tiebreak', { item: 'priorities', options: ['shop'] });
  assert.deepEqual(await day.decision(), {
    is: 'adopted',
    options: ['lab', 'fair', 'shop'],
    runoffs: [first],
    tie_break: rest,
  });

  await day.addsRunoff('second', rest.among);
  await day.holds('second', choices(['school']));
  assert.deepEqual(await day.decision(), {
    ...{ is: 'adopted', options: ['lab', 'fair', 'school'] },
    runoffs: [first, { ...rest, item: 'second', options: ['school'] }],
  });
});

test('a runoff counts only while its options are the tied ones', async (t) => {
  const day = await tiedDay(t, 2);
  await assert.rejects(day.addsRunoff('other', ['water', 'gold']), /ids of the tied options/);
  await day.addsRunoff('some', ['water', 'shop']);
  await day.holds('some', choices(['water']));
  assert.equal((await day.decision()).is, 'tied');
  await day.addsRunoff('runoff', TIED);
  await day.holds('runoff', choices(['water']));
  await day.holds('priorities', [{ approve: THEMES }, { approve: ['lab', 'fair'] }]);
  assert.deepEqual(await day.decision(), { is: 'adopted', options: ['lab', 'fair'] });
});

test('working groups can be added and removed after some have written, but nothing written is lost', async (t) => {
  const day = await tiedDay(t, 2),
    table = (id, theme) => ({ id, text: `Theme ${theme}`, from: [{ item: 'priorities', options: [theme] }] }),
    based_on = { item: 'priorities', round: 1, options: [] },
    update = (...options) => day.desk.act('update', { item: 'tables', what: { based_on, options } });
  const [lab, school, water, fair] = [table('1', 'lab'), table('2', 'school'), table('3', 'water'), table('4', 'fair')],
    sheetOf = ({ id, text }) => ({ table: id, after: 0, sheets: [{ what: `Sample project for ${text}` }] });
  await day.add({ id: 'tables', kind: 'vote', title: 'Tables', method: 'sheets', options: [lab, school, water] });
  await day.holds('tables', [sheetOf(lab), sheetOf(water)]);
  await day.holds('priorities', [{ approve: THEMES }, { approve: ['lab', 'fair'] }]);
  await assert.rejects(update(lab, fair), /has written something/);
  await assert.rejects(
    day.desk.act('update', { item: 'priorities', what: { based_on, options: [lab] } }),
    /only for working groups/,
  );
  await update(lab, water, fair);
  await day.holds('tables', [sheetOf(fair)]);

  await day.decision();
  const { objectives, not_adopted } = await day.plan(),
    projectsOf = (all) => all.map(({ text, projects }) => [text, projects.map(({ what }) => what)]),
    expected = (...tables) => tables.map(({ text }) => [text, [`Sample project for ${text}`]]);
  assert.deepEqual([projectsOf(objectives), projectsOf(not_adopted)], [expected(lab, fair), expected(water)]);

  const repeat = JSON.parse(await day.file('agenda.json?as=repeat')).items;
  assert.deepEqual([repeat[0].options.length, repeat[1].options, repeat[1].carries], [5, undefined, 'priorities']);
});
