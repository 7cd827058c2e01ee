// One poll, and nothing else.

import { choices, optionsOf, start, vote } from './parts.mjs';

export async function hold(t) {
  const options = optionsOf({ a: ['صباحًا', 'Morning'], b: ['ظهرًا', 'Noon'], c: ['مساءً', 'Evening'] }),
    items = [vote('time', ['متى نلتقي؟', 'When shall we meet?'], 'plurality', { options, decides: false })],
    day = await start(t, ['استطلاع سريع', 'Quick poll'], { items }, Array(5).fill(null));
  await day.holds('time', choices('aacab'));
  return day;
}
