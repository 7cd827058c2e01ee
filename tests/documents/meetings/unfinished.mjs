// A meeting whose documents are made while two votes are open. Each comment says what they must state about the votes below it.

import { choices, groupsOf, motion, start, text } from './parts.mjs';

export async function hold(t) {
  const groups = groupsOf({
    factories: ['المصانع', 'Factories'],
    workshops: ['الورش', 'Workshops'],
    traders: ['التجار', 'Traders'],
    schools: ['المدارس', 'Schools'],
  });
  const items = [
    motion('fair', ['إقامة معرض', 'Hold a fair']),
    motion('chair', ['تجديد ولاية الرئيس', 'Renew the chair’s term'], { secrecy: 'secret' }),
    motion('office', ['نقل المكتب', 'Move the office']),
    motion('treasurer', ['تجديد ولاية أمين الصندوق', 'Renew the treasurer’s term'], { secrecy: 'secret' }),
  ];
  const members = [...Array(4).fill('factories'), ...Array(3).fill('workshops'), 'traders', 'traders', 'schools'],
    agenda = { groups, items, settings: { group_limit: 3 } },
    day = await start(t, ['اجتماع لم ينتهِ', 'Unfinished meeting'], agenda, members),
    { desk } = day;

  async function leaveOpen(item, ballots) {
    await desk.act('open', { item });
    ballots.forEach((ballot, at) => day.hall[at].cast(item, ballot));
    await Promise.all(day.hall.map((voter) => voter.settled()));
  }

  // A reopened anonymous vote counts only its second list, in which the traders and the school are merged.
  await day.holds('fair', choices('yynnyyn'));
  await day.holds('fair', choices('yyynyynnyy'));

  // A secret round that was annulled while open has its reason and turnout, and no result.
  await leaveOpen('chair', choices('yyyynn'));
  await desk.act('void', { item: 'chair', text: text('خطأ في السؤال', 'The question was wrong') });

  // Open votes have only their turnout. Neither is a vote in which nobody voted.
  await leaveOpen('office', choices('yynnyyny'));
  await leaveOpen('treasurer', choices('yyyyn'));
  return day;
}
