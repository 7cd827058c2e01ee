// The plan of approved_plan a year later: a review with each kind of decision, a third version, and a report on it.

import { changesOf, projectsOf, readRegister, record } from '../../plan/register.mjs';
import { agendaOf, poll } from '../../support/agenda.mjs';
import { connect, Facilitator } from '../../support/client.mjs';
import { create } from '../../support/http.mjs';
import { api } from '../../workspaces/programme.mjs';
import { hold as holdApproved } from './approved_plan.mjs';
import { from } from './parts.mjs';

export const EDITIONS = { version_3: 'strategy.docx?version=3', report_4: 'progress.docx?report=4' };

/** Of five, by project. */
const VOTES_FOR = {
  'Solar roofs': 5,
  'Shared boiler': 4,
  'Testing laboratory': 2,
  'Guarantee fund': 0,
  'Online catalogue': 1,
};
const ARABIC = {
  'Shared boiler': 'مرجل مشترك',
  'Guarantee fund': 'صندوق ضمان',
  'Trade fair stand': 'جناح في معرض تجاري',
  'Radio campaign': 'حملة إذاعية',
  'The equipment is already ordered': 'سبق طلب الأجهزة',
  'The roofs are connected. The review replaced the catalogue.': 'رُبطت الأسطح بالشبكة. واستبدلت المراجعة الدليل.',
};
const options = [
  { id: 'yes', text: { en: 'Yes', ar: 'نعم' } },
  { id: 'no', text: { en: 'No', ar: 'لا' } },
];

/** @param {Record<string, number>} votes_for by the project's title */
export async function holdReview(ready, plan, votes_for) {
  const register = await readRegister(plan),
    { version, objectives } = register,
    projects = projectsOf(register).filter(({ what }) => what[''] in votes_for),
    motions = projects.map(({ number, what }, at) =>
      poll(`motion-${at}`, {
        ...{ options, role: 'motion', in_favour: 'yes' },
        title: {
          en: `Should ${number} “${what.en ?? what['']}” go ahead?`,
          ar: `هل نمضي في ${number} «${what.ar ?? what['']}»؟`,
        },
      }),
    ),
    groups = poll('groups', {
      method: 'sheets',
      options: [{ id: '1', text: 'Exports' }],
      params: { costs: [1000], money: 'EUR' },
    }),
    review_of = {
      ...{ code: plan.code, version: version.number, check: version.check, objectives: { 1: objectives[1].id } },
      projects: Object.fromEntries(projects.map(({ id }, at) => [motions[at].id, id])),
    },
    title = { en: 'Review of the sample plan', ar: 'مراجعة الخطة (عيّنة)' },
    review = await create(ready, agendaOf([...motions, groups], { title, languages: ['en', 'ar'], review_of })),
    desk = await Facilitator.open(review),
    voters = await Promise.all(Array.from({ length: 5 }, () => connect(review, {}))),
    sheets = ['Trade fair stand', 'Radio campaign'].map((what) => ({
      what,
      lead: 'Traders',
      by: '2027-11',
      cost: '18000',
    }));
  async function vote(item, ballots) {
    await desk.act('open', { item });
    for (const [at, ballot] of ballots.entries()) await voters[at].cast(item, ballot);
    for (const command of ['close', 'reveal']) await desk.act(command, { item });
  }
  for (const [at, { what }] of projects.entries())
    await vote(
      motions[at].id,
      voters.map((_, voter) => ({ choice: voter < votes_for[what['']] ? 'yes' : 'no' })),
    );
  await vote('groups', [{ table: '1', after: 0, sheets }]);
  await desk.act('add', {
    what: poll('new', {
      ...{ method: 'approval', role: 'projects', params: { seats: 1 } },
      title: { en: 'Which new project should we add?', ar: 'أي مشروع جديد نضيف؟' },
      options: sheets.map(({ what }, at) => ({
        id: `1-${at + 1}`,
        text: { en: what, ar: ARABIC[what] },
        from: from('groups', `1-${at + 1}`),
      })),
    }),
  });
  await vote(
    'new',
    ['1-1', '1-1', '1-1', '1-2', '1-2'].map((id) => ({ approve: [id] })),
  );
  for (const one of [desk, ...voters]) one.close();
  for (const { subject, check, votes } of (await api(ready, `workshops/${review.code}/decisions`)).decisions) {
    const answer = votes === 2 ? { accept: false, reason: 'The equipment is already ordered' } : { accept: true };
    await api(ready, `workshops/${plan.code}/decisions`, { review: review.code, subject, check, ...answer });
  }
  return review;
}

export async function hold(t) {
  const day = await holdApproved(t),
    key = '2026-12-31';
  await day.calendar.turnTo(key, day);
  const { running, desk } = day,
    register = await readRegister(running),
    [solar, audits] = projectsOf(register),
    set = ({ id }, values, indicator) =>
      record(running, { changes: changesOf({ subject: id, indicator, key }, values) });
  await desk.act('agenda', {
    what: { translations: Object.fromEntries(Object.entries(ARABIC).map(([en, ar]) => [en, { ar }])) },
  });
  await set(solar, { spent: '510000' });
  await set(solar, { reached: 'on' }, 'a');
  await set(audits, { reading: '104', women: '40' }, 'a');
  await set(register.objectives[1], { reading: '18' }, 'a');
  await set({ id: 'strategy' }, { narrative: 'The roofs are connected. The review replaced the catalogue.' });
  await holdReview(running.ready, running, VOTES_FOR);
  await record(running, { approve: { number: 3, body: 'Sample cluster board', date: key } });
  await record(running, { issue: { number: 4, from: '2026-01-01', to: key } });
  return day;
}
