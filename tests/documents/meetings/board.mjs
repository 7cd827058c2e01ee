// A board of five with weighted votes. Each comment says what the documents must state about the motion below it.
// Keep its recording, which tests the replay of the retired command `stands`. This script no longer runs.

import { choices, groupsOf, motion, start, text } from './parts.mjs';

const unweighted = { group_weights: {} };

export async function hold(t) {
  const [large, small] = groupsOf({ large: ['المصانع', 'Factories'], small: ['الورش', 'Workshops'] });
  const items = [
    motion('accounts', ['اعتماد الحسابات', 'Approve the accounts'], {
      note: text('بشرط تعيين مدقق', 'If an auditor is appointed'),
    }),
    motion('office', ['نقل المكتب', 'Move the office'], { params: unweighted }),
    motion('fee', ['رسم قدره 600', 'A fee of 60'], { params: { ...unweighted, eligible: 2 } }),
    motion('website', ['إنشاء موقع', 'Build a website'], { params: unweighted }),
    motion('minutes', ['اعتماد المحضر', 'Approve the minutes'], { params: unweighted }),
  ];
  const members = ['large', 'large', 'small', 'small', 'small'],
    day = await start(
      t,
      ['اجتماع المجلس', 'Board meeting'],
      { groups: [{ ...large, weight: 3 }, small], items },
      members,
    ),
    { desk } = day;

  // Two people outvote three, so the totals are called weighted. The note is printed, and so is the later change of wording.
  await day.holds('accounts', choices('yynnn'));
  await desk.act('amend', { item: 'accounts', text: text('اعتماد حسابات السنة', 'Approve the annual accounts') });

  // A tied motion is rejected, not undecided.
  await day.holds('office', choices('yn'));

  // More ballots than eligible voters are not a full turnout. A translation that is corrected after the vote is marked.
  await day.holds('fee', choices('yyn'));
  await desk.act('amend', { item: 'fee', text: text('رسم قدره 600', 'A fee of 600') });

  // A vote that was reopened or repeated says so wherever its result is.
  await day.holds('website', choices('n'));
  await day.holds('website', choices('nyy'));
  await desk.act('round', { item: 'website' });
  await day.holds('website', choices('nny'), 2);
  await desk.act('stands', { item: 'website', round: 1 });

  // Raised hands are named beside the ballots.
  await desk.act('open', { item: 'minutes' });
  for (const [option, count] of Object.entries({ y: 7, n: 2 }))
    await desk.act('hands', { item: 'minutes', option, count });
  choices('yn').forEach((ballot, at) => day.hall[at].cast('minutes', ballot));
  await Promise.all(day.hall.map((voter) => voter.settled()));
  for (const command of ['close', 'reveal']) await desk.act(command, { item: 'minutes' });
  return day;
}
