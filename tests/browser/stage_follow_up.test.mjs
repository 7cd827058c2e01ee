// On the projector: the progress of a tracked plan, and common ground beside the result by group.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { recordProgress } from '../plan/plan_fields.mjs';
import { hostile, StrategyDay } from '../plan/strategy_day.mjs';
import { agenda } from './room/agenda.mjs';
import { isShown, seesElement } from './room/audience.mjs';
import { violationsWherePossible } from './room/axe.mjs';
import { Stage } from './room/people.mjs';
import { outside } from './room/pictures.mjs';
import { settle } from './room/settle.mjs';
import { facilitator, inEachEngine, server, voters } from './room/suite.mjs';

/** Two groups that put the first option first and, if they are opposed, rank the others the other way round. */
async function twoGroups(t, place, texts, { opposed }) {
  const options = texts.map((text, at) => ({ id: `o${at}`, text })),
    [first, ...rest] = options.map(({ id }) => id);
  const plan = agenda(),
    running = await server(t, { ...plan, items: [{ ...plan.items[1], method: 'borda', options }] }),
    desk = await facilitator(t, running),
    crowd = await voters(t, running, ['tanneries', 'designers']);
  await desk.act('open', { item: 'one' });
  crowd[0].cast('one', { ranking: [first, ...rest] });
  crowd[1].cast('one', { ranking: [first, ...(opposed ? rest.reverse() : rest)] });
  await Promise.all(crowd.map((voter) => voter.settled()));
  await desk.act('reveal', { item: 'one' });
  await desk.act('show', { view: 'groups', page: 1 });
  const stage = await Stage.open(await place.context(t), running, { lang: 'en' });
  await stage.page.viewport(1280, 720);
  await stage.shows({ view: 'results' });
  assert.equal(await isShown(stage, '.common-ground'), false, 'not while the vote is open');
  await desk.act('close', { item: 'one' });
  await stage.shows({ view: 'groups' });
  return { stage, desk };
}

inEachEngine('the projector', (place) => {
  test('shows status, overdue and the latest news only once the plan is tracked', async (t) => {
    const day = await StrategyDay.open(t);
    await day.findsPriorities();
    await day.sitsAtTables();
    await day.chooses();
    const update = async (option, set) => {
      const known = day.desk.connection.messages.findLast(({ type }) => type === 'projects').projects[option];
      await day.desk.act('project', { item: 'tables', round: 1, option, base: known.base, set });
    };
    await update('1-1', { by: '2020-01' });
    await day.desk.act('show', { view: 'plan', page: 1 });
    const stage = await Stage.open(await place.context(t), day.running, { lang: 'en' });
    await seesElement(stage, '.chosen-card');
    assert.equal(await isShown(stage, '[data-progress]'), false);

    await update('4-1', { by: '2020-01' });
    await recordProgress(day, 'project/tables/1/4-1', { status: 'done', news: hostile.markup });
    assert.ok((await seesElement(stage, '[data-project="4-1"] .project-news')).endsWith(hostile.markup));
    const marks = (id) =>
      stage.page.eval(
        (project) =>
          [...document.querySelectorAll(`[data-project="${project}"] [data-progress]`)].map((mark) => mark.textContent),
        id,
      );
    assert.deepEqual(await marks('1-1'), ['Not started', 'Overdue']);
    assert.match((await marks('4-1')).join('|'), /^Done by [^|]+$/u);
    assert.ok(await isShown(stage, '.objective [data-progress="done"]'));
    await settle(stage.page);
    assert.deepEqual(await violationsWherePossible(stage.page), []);
  });

  test('says above the heat map what the groups share, if that is short', async (t) => {
    const { stage } = await twoGroups(t, place, ['Lab', 'Design', 'Training', 'Export'], { opposed: false });
    assert.match(await seesElement(stage, '.common-ground'), /Lab/);
    assert.deepEqual(await outside(stage), []);
    assert.deepEqual(await violationsWherePossible(stage.page), []);
  });

  test('gives long sentences about common ground the last page', async (t) => {
    const texts = Array.from({ length: 9 }, (_, at) => `A shared programme for the leather sector, number ${at}`);
    const { stage, desk } = await twoGroups(t, place, texts, { opposed: true });
    await desk.act('show', { page: 20 });
    assert.match(await seesElement(stage, '.explained [data-part="common"]'), /number 0/);
    assert.match(await seesElement(stage, '.explained [data-part="divides"]'), /number 8/);
    assert.deepEqual(await outside(stage), []);
    await desk.act('show', { page: 1 });
    await seesElement(stage, '.chart [data-option]');
    assert.equal(await isShown(stage, '.common-ground, .explained'), false);
  });
});
