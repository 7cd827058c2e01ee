// What an explanation claims about leaving out a group, or giving all groups equal weight.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { htmlText } from '../documents/html_text.mjs';
import { poll } from '../support/agenda.mjs';
import { openWorkshop } from './vote_log.mjs';

/** @param {Record<string, object[]>} ballots by group @returns {Promise<string>} the report's text */
async function reportOn(t, ballots) {
  const options = [...'abc'].map((id) => ({ id, text: id })),
    vote = poll('vote', { method: 'dots', params: { dots: 5, seats: 2 }, decides: true, options }),
    voters = Object.entries(ballots).flatMap(([group, own]) => own.map(() => ({ group }))),
    groups = Object.keys(ballots).map((id) => ({ id, name: id })),
    day = await openWorkshop(t, [vote], voters, { groups, settings: { group_limit: 3 } });
  await day.vote('vote', Object.values(ballots).flat());
  await day.act('close', { item: 'vote' });
  return htmlText(String(await day.file('report.html'))).replace(/\p{Cf}/gu, '');
}
const times = (count, points) => Array(count).fill({ points });

test('a group sways the result if it decides which options tie for the last place', async (t) => {
  // Together, a is certain of its place. Without the growers, all three tie.
  const report = await reportOn(t, { growers: times(3, { a: 5 }), packers: times(3, { a: 1, b: 1, c: 1 }) });
  assert.doesNotMatch(report, /Excluding any one group would not change/);
});

test('a claim about all groups names the small ones that it treats as one', async (t) => {
  const all = { a: 3, b: 2 },
    report = await reportOn(t, { growers: times(4, all), packers: times(2, all), traders: times(2, all) });
  assert.match(
    report,
    /Excluding any one group would not change[^.]*\. Small groups combined: “packers” and “traders”\./,
  );
  assert.match(report, /If all groups had equal weight[^.]*\. Small groups combined/);
});
