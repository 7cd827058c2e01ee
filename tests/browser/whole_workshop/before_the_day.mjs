// The organiser tries the workshop out and clears the test, then rewords a text, which outdates its translations if it is the original.

import { until } from '../../support/until.mjs';
import { cellOf, fillsCell, makesCleanStart, opensInPrepare } from '../room/before_the_day.mjs';
import { yesOrNo } from './agenda.mjs';
import { keepsSettings } from './settings.mjs';

/** @param {import('./workshop.mjs').Workshop} workshop @param {import('../room/people.mjs').Desk} desk */
async function clearOwnTest({ screens }, desk) {
  await desk.switchesTo('present');
  await desk.click('[data-act="clear-test"]');
  await screens.lookAt('console', desk.page, 'clear my test');
  await desk.click('[data-act="clean-start-sure"]');
  await desk.sees('the test is cleared', () => !document.querySelector('dialog[open]'));
  await desk.switchesTo('prepare');
}

/** @param {import('./workshop.mjs').Workshop} workshop @param {import('../room/people.mjs').Desk} desk */
async function clearFromChecklist({ screens }, desk) {
  await opensInPrepare(desk, 'checklist');
  await screens.lookAt('console', desk.page, 'check before the day');
  await makesCleanStart(desk);
}

/** @param {import('./workshop.mjs').Workshop} workshop @param {import('../room/people.mjs').Desk} desk */
async function testAndClear(workshop, desk) {
  const trial = yesOrNo('trial', 'سؤال للتجربة');
  await workshop.remote.act('add', { what: trial });
  await workshop.remote.act('open', { item: trial.id });
  await workshop.addParticipants(1);
  const tester = workshop.crowd.pop();
  await tester.send({ type: 'cast', item: trial.id, round: 1, ballot: { choice: trial.options[0].id } });
  const ways = workshop.scenario.survey ? [clearFromChecklist] : [clearOwnTest, clearFromChecklist];
  await workshop.random.pick('how the test is cleared', ways)(workshop, desk);
  await tester.connection.closed;
  await workshop.remote.act('remove', { item: (await workshop.state()).items.at(-1).id });
  await workshop.connect(); // forgets what it heard of the test
}

/** @param {import('./workshop.mjs').Workshop} workshop @param {import('../room/people.mjs').Desk} desk */
async function reword(workshop, desk) {
  const { items, languages } = await workshop.state(),
    lang = workshop.random.pick('reworded language', languages),
    item = items.slice(0, -1).find(({ title }) => languages.every((one) => title[one]));
  if (!item || languages.length < 2) return;
  await opensInPrepare(desk, 'translations');
  const words = `${item.title[lang]} (2)`;
  await fillsCell(desk, cellOf(item.id, 'title', lang), words);
  const is_original = lang === (item.originals?.title ?? languages[0]),
    expected = { ...(!is_original && item.title), [lang]: words };
  await until('the text is saved', async () => (await workshop.item(item.id)).title[lang] === words);
  if (is_original)
    await desk.sees('a translation is outdated', () => !!document.querySelector('[data-dialog] [data-outdated]'));
  await workshop.screens.lookAt('console', desk.page, 'translations');
  workshop.faults.compare('settings', 'after rewording, ', (await workshop.item(item.id)).title, expected);
}

/** @param {import('./workshop.mjs').Workshop} workshop @param {import('../room/people.mjs').Desk} desk */
export async function checkBeforeTheDay(workshop, desk) {
  await keepsSettings(workshop, 'Clean start', () => testAndClear(workshop, desk));
  await reword(workshop, desk);
}
