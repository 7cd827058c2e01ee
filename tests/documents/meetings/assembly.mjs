// An eventful general assembly with voting cards. Each comment says what the documents must state about the step below it.

import assert from 'node:assert/strict';

import { cardCodes, submits } from '../../browser/room/audience.mjs';
import { connect, Voter } from '../../support/client.mjs';
import { call } from '../../support/http.mjs';
import { choices, groupsOf, motion, optionsOf, start, text, vote } from './parts.mjs';

const candidates = optionsOf({
  a: ['المرشح أ', 'Candidate A'],
  b: ['المرشح ب', 'Candidate B'],
  c: ['المرشح ج', 'Candidate C'],
});

/** Cards 1 to 12 are claimed, and 13 and 14 are not. */
async function admit(t, day) {
  const { desk, running } = day;
  for (const [group, count] of Object.entries({ growers: 6, traders: 8 })) await desk.act('cards', { count, group });
  const rows = [1, 2, 3].map((card) => ({ card, name: `عضو ${card} (عيّنة)`, org: 'Sample cooperative' }));
  assert.ok((await call(running, 'roster', { edition: 0, rows })).ok);
  for (const card of (await cardCodes(running)).slice(0, 12)) {
    const connection = await connect(running, { card }),
      voter = Object.assign(new Voter(running, null), { token: connection.welcome.you.token });
    connection.close();
    t.after(() => voter.stop());
    await voter.start();
    day.hall.push(voter);
  }
}

export async function hold(t) {
  const agenda = {
    groups: groupsOf({ growers: ['المزارعون', 'Growers'], traders: ['التجار', 'Traders'] }),
    settings: { admission: 'cards' },
    letterhead: { host: text('جمعية (عيّنة)', 'Cooperative (sample)'), signs: [text('الرئيس', 'Chair')] },
    items: [
      motion('bylaws', ['تعديل النظام', 'Amend the bylaws'], {
        secrecy: 'named',
        params: { quorum: '1/2', majority: '2/3' },
      }),
      motion('loan', ['أخذ قرض', 'Take a loan'], { secrecy: 'secret' }),
      motion('land', ['بيع الأرض', 'Sell the land'], { params: { quorum: '1/2' } }),
      vote('chair', ['انتخاب الرئيس', 'Elect the chair'], 'plurality', { options: candidates }),
    ],
  };
  // With cards, the report says that each card has one vote, not that devices are counted.
  const day = await start(t, ['الجمعية العامة', 'General assembly'], agenda, []),
    { desk } = day;
  await admit(t, day);

  // A roll call in which most say yes, but not two thirds. A card is revoked while it is open, which changes the quorum.
  await desk.act('open', { item: 'bylaws' });
  await desk.act('revoke', { card: 14 });
  choices('yyyyyyynnnn').forEach((ballot, at) => day.hall[at].cast('bylaws', ballot));
  await Promise.all(day.hall.map((voter) => voter.settled()));
  for (const command of ['close', 'reveal']) await desk.act(command, { item: 'bylaws' });

  // No wins a secret vote. Its groups were not counted separately, so they are not called small.
  await day.holds('loan', choices('nnnnnnnyyyyy'));

  // Everyone who votes agrees, but there is no quorum. No card changed during this vote.
  await day.holds('land', choices('yyy'));

  // An annulled round keeps its reason and what it had adopted. A replaced round is marked as not official. A runoff settles the tie.
  await day.holds('chair', choices('aab'));
  await desk.act('void', { item: 'chair', text: 'أُغلق مبكرًا' });
  for (const [at, ballots] of ['bbc', 'ccaab'].entries()) {
    await desk.act('round', { item: 'chair' });
    await day.holds('chair', choices(ballots), at + 2);
  }
  const tied = { options: [candidates[0], candidates[2]], runoff_of: { item: 'chair', round: 3 } };
  await day.add(vote('runoff', ['جولة حاسمة', 'Runoff'], 'plurality', tied), 'chair');
  await day.holds('runoff', choices('cccaa'));

  // Only the approved question is printed.
  await desk.act('questions', { mode: 'moderated' });
  const question = await submits(day.hall[0], { type: 'ask', text: 'متى توزع الأرباح؟' });
  await submits(day.hall[1], { type: 'ask', text: 'سؤال لم يُعتمد' });
  await desk.act('moderate', { question, state: 'approved' });
  await submits(day.hall[2], { type: 'upvote', question, on: true });
  return day;
}
