// How the time to export a strategy grows with its content: ./dev bench strategy [ROUNDS]. One workshop has as many objectives as
// the sample, and another ten times as many. Their Word files are made in turn. Prints a Markdown table.

import { fillPlan, sizedDay } from '../plan/sized_day.mjs';

const median = (values) => [...values].sort((a, b) => a - b)[values.length >> 1];
const cleanups = [];

/** A finished day with that many objectives, each with one project, and with every field filled in. */
async function dayWith(count) {
  const day = await sizedDay({ after: (cleanup) => cleanups.push(cleanup) }, count);
  return { day, fields: await fillPlan(day), times: [] };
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
