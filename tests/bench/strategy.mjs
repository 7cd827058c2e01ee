// How the time to export a strategy grows with its content: ./dev bench strategy [ROUNDS]. One workshop has as many objectives as
// the sample, and another ten times as many. Their Word files are made in turn. Prints a Markdown table.

import { fullPlan } from '../plan/full_plan.mjs';
import { StrategyDay } from '../plan/strategy_day.mjs';

const FIELDS_PER_COMMAND = 50;
const median = (values) => [...values].sort((a, b) => a - b)[values.length >> 1];
const cleanups = [];

/** A finished day with that many objectives, each with one project, and with every field filled in. */
async function dayWith(count) {
  const options = Array.from({ length: count }, (_, at) => ({ id: String(at + 1), text: `Sample priority ${at + 1}` })),
    tables = options.map((one) => ({ ...one, from: [{ item: 'priorities', options: [one.id] }] })),
    vote = { id: 'priorities', kind: 'vote', title: 'Sample', method: 'approval', role: 'priorities' },
    items = [{ ...vote, options: [...options, { id: 'last', text: 'Not adopted' }], params: { seats: count } }],
    day = await StrategyDay.open({ after: (cleanup) => cleanups.push(cleanup) }, { items }, Array(count).fill(null));
  await day.holds('priorities', [{ approve: options.map(({ id }) => id) }]);
  await day.add(
    { id: 'tables', kind: 'vote', title: 'Sample', method: 'sheets', params: { costs: [1000] }, options: tables },
    'priorities',
  );
  const sheet = { what: 'Sample project', lead: 'Sample lead', by: '2028-06', cost: '9000' };
  await day.holds(
    'tables',
    options.map(({ id }) => ({ table: id, after: 0, sheets: [sheet] })),
  );
  const fields = Object.entries(fullPlan(JSON.parse(await day.running.read('strategy')).objectives));
  for (let at = 0; at < fields.length; at += FIELDS_PER_COMMAND)
    await day.desk.act('plan', { base: 0, set: Object.fromEntries(fields.slice(at, at + FIELDS_PER_COMMAND)) });
  return { day, fields: fields.length, times: [] };
}

const [small, large] = [await dayWith(5), await dayWith(50)];
for (let round = 0; round < Number(process.argv[2] ?? 21); round += 1)
  for (const { day, times } of [small, large]) {
    // A new entry keeps the file from being served again.
    await day.desk.act('plan', { base: 0, set: { [`strategy:slide/${round}`]: 'off' } });
    const began = performance.now();
    await day.file('strategy.docx?lang=fr');
    times.push(performance.now() - began);
  }
for (const cleanup of cleanups.reverse()) await cleanup();

const ratio = median(large.times.map((time, at) => time / small.times[at]));
console.log(`| Required | Ratio | 5 objectives, ${small.fields} fields | 50 objectives, ${large.fields} fields |
| ---: | ---: | ---: | ---: |
| ≤ 12 x | ${ratio.toFixed(1)} x | ${median(small.times).toFixed(0)} ms | ${median(large.times).toFixed(0)} ms |`);
