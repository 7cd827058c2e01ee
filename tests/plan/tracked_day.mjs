// A strategy day whose plan is corrected and translated the next morning, and whose progress is then recorded.

import { readJson } from '../support/http.mjs';
import { serverNow } from '../support/server_clock.mjs';
import { recordProgress, setPlan } from './plan_fields.mjs';
import { StrategyDay } from './strategy_day.mjs';

export const DAY_MS = 86_400_000;
export const news = { first: 'وصل الجهاز <b>', french: 'L’appareil est arrivé <b>', other: 'تأخر التمويل' };

/**
 * The deadline of project 4-1 is in 100 days, and that of project 2-1 in 376.
 * @param {import('node:test').TestContext} t @param {(day: StrategyDay) => Promise<void>} [beforeProgress]
 */
export async function trackedDay(t, beforeProgress) {
  const day = await StrategyDay.open(t),
    inDays = (days) => new Date(serverNow() + days * DAY_MS).toISOString().slice(0, 10),
    bases = {};
  async function edit(option, set) {
    bases[option] = (await day.desk.act('project', { item: 'tables', option, base: bases[option] ?? 0, set })).entry;
  }
  await day.whole();
  const { items } = await day.running.results(),
    check = items.find(({ id }) => id === 'helpers').rounds[0].check;
  await edit('1-1', { lead: 'اتحاد الجلود (مثال)', cost: 'c', sign: '', what: { fr: 'Acheter un appareil d’essai' } });
  await edit('4-1', { by: inDays(100) });
  await edit('2-1', { by: inDays(376) });
  await beforeProgress?.(day);
  const [first, second, fourth] = ['1-1', '2-1', '4-1'].map((position) => `project/tables/1/${position}`),
    { today } = await readJson(day.running, 'register'),
    yesterday = new Date(Date.parse(today) - DAY_MS).toISOString().slice(0, 10);
  await setPlan(day.desk, { [`${first}:status/${yesterday}`]: 'in-progress' });
  await recordProgress(day, first, { status: 'done', news: news.first });
  await setPlan(day.desk, { [`${first}:news_translation/${today}/fr`]: news.french });
  await recordProgress(day, fourth, { status: 'in-progress', news: news.other });
  await recordProgress(day, second, { status: 'not-started' });
  return { day, check };
}
