// A strategy day whose plan is corrected and translated the next morning, and whose progress is then recorded.

import { serverNow } from '../support/server_clock.mjs';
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
  await edit('1-1', { status: 'in-progress' });
  await edit('1-1', { status: 'done', news: news.first });
  await edit('1-1', { news: { fr: news.french } });
  await edit('4-1', { status: 'in-progress', news: news.other });
  await edit('2-1', { status: 'not-started' });
  return { day, check };
}
