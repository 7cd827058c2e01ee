// How the time to replay a plan's history, and to report on it, grows with that history: ./dev bench history [ROUNDS]. The two sizes
// are measured in turn. Prints a Markdown table, and fails if a ratio is too high.

import assert from 'node:assert/strict';

import { changesOf, plannedDay, projectsOf, readRegister, record } from '../plan/register.mjs';
import { commandOutput } from '../support/program.mjs';
import { fileWith, logKeyOf, logOf } from '../transfer/workshops.mjs';

const WEEKS = [50, 500];
const INDICATORS = [...'abcdefghij'];
const RATIO_MAX = 12;

const cleanups = [];
const median = (values) => [...values].sort((a, b) => a - b)[values.length >> 1];
const dayOf = (week) => new Date(Date.UTC(2024, 3, 1 + 7 * week)).toISOString().slice(0, 10);

/** Every week has 60 readings, six updates and a revised cost. There is a report every 10 weeks, and a version every 50. */
async function historyOf(weeks) {
  const day = await plannedDay({ after: (cleanup) => cleanups.push(cleanup) }),
    { running } = day,
    subjects = projectsOf(await readRegister(running)).map(({ id }) => id),
    rows = subjects.flatMap((subject) => INDICATORS.map((indicator) => ({ subject, indicator })));
  await record(running, {
    changes: rows.flatMap((row) => [
      ...changesOf(row, { name: 'Sample indicator', baseline: '0' }),
      ...changesOf({ ...row, key: '0' }, { target: '1000', target_date: '2030' }),
    ]),
  });
  await day.calendar.turnTo(dayOf(weeks), day);
  for (let week = 0; week < weeks; week++) {
    const key = dayOf(week),
      update = { status: 'in-progress', spent: String(100 * week), news: `Sample news ${week}` },
      changes = [
        ...rows.flatMap((row) => changesOf({ ...row, key }, { reading: String(week) })),
        ...subjects.flatMap((subject) => changesOf({ subject, key }, update)),
        ...changesOf({ subject: subjects[week % subjects.length] }, { cost: String(50_000 + week) }),
      ];
    await record(running, { changes, from: key, reason: 'Sample reason' });
    if (week % 50 === 0) await record(running, { approve: { number: week / 50 + 1, body: 'Sample board', date: key } });
    if (week % 10 === 9) await record(running, { issue: { number: (week + 1) / 10, from: dayOf(week - 9), to: key } });
  }
  return { day, weeks, log: fileWith(await logOf(running), 'log.jsonl'), key: await logKeyOf(running) };
}

const tasks = {
  'Replay the log (`sawt export`)': ({ day: { running } }) =>
    commandOutput(['export', running.code, '--data', `${running.folder}/data`, '--format', 'votes-csv']),
  'Verify it, with the totals of all versions and reports': ({ log, key }) =>
    commandOutput(['verify', log, '--key', key]),
  'Read the register': ({ day }) => day.file('register'),
  'Download the last report': ({ day, weeks }) => day.file(`progress.docx?lang=en&report=${weeks / 10}`),
};

const histories = [];
for (const weeks of WEEKS) histories.push(await historyOf(weeks));

console.log(`| Task | Required | Ratio | ${WEEKS.join(' weeks | ')} weeks |\n| --- | ---: | ---: | ---: | ---: |`);
const slow = [];
for (const [name, task] of Object.entries(tasks)) {
  const times = histories.map(() => []);
  for (let round = 0; round < Number(process.argv[2] ?? 9); round++)
    for (const [at, history] of histories.entries()) {
      // A new entry keeps an answer from being served again.
      await record(history.day.running, { changes: changesOf({ subject: 'strategy' }, { vision: `Sample ${round}` }) });
      const began = performance.now();
      await task(history);
      times[at].push(performance.now() - began);
    }
  const ratio = median(times[1].map((time, round) => time / times[0][round])),
    medians = times.map((each) => `${Math.round(median(each)).toLocaleString('en')} ms`);
  console.log(`| ${name} | ≤ ${RATIO_MAX} x | ${ratio.toFixed(1)} x | ${medians.join(' | ')} |`);
  if (ratio > RATIO_MAX) slow.push(name);
}
for (const cleanup of cleanups.reverse()) await cleanup();
assert.deepEqual(slow, [], 'these take too long');
