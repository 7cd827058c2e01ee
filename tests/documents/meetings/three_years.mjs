// A strategy of June 2024 that is reported on for three years. It was recorded with 0.6.0, so it has no approved version.
// Keep its recording, which tests the replay of `plan` and of progress in `project`. This script no longer runs.

import { Calendar } from '../../support/calendar.mjs';
import { connect } from '../../support/client.mjs';
import { readJson } from '../../support/http.mjs';
import { approvals, from, groupsOf, optionsOf, start, text, vote } from './parts.mjs';

export const REPORT_DATES = ['2025-06-30', '2026-06-30', '2027-06-30'];

const themes = optionsOf({
  energy: ['خفض كلفة الطاقة', 'Lower energy costs'],
  exports: ['زيادة الصادرات', 'More exports'],
  brand: ['علامة جماعية', 'Collective brand'],
});

/** The room selects all but the last, for 640,000 in all. */
const projects = {
  '1-1': { what: text('أسطح شمسية', 'Solar roofs'), by: '2025-11', cost: '400000' },
  '1-2': { what: text('تدقيق الطاقة', 'Energy audits'), by: '2025-03', cost: '30000' },
  '2-1': { what: text('صالة عرض', 'Sales showroom'), by: '2026-03', cost: '90000' },
  '2-2': { what: text('مختبر فحص', 'Testing laboratory'), by: '2026-01', cost: '120000' },
  '2-3': { what: text('صندوق ضمان', 'Guarantee fund'), by: '2027-05', cost: '35000' },
};

const names = {
  lead: text('غرفة التجارة', 'Chamber of commerce'),
  bill: text('فاتورة الكهرباء الشهرية', 'Monthly power bill'),
  exporters: text('نسبة المصانع المصدّرة', 'Share of factories that export'),
  roofs: text('أسطح مجهزة', 'Roofs fitted'),
  grant: text('منحة الطاقة (عيّنة)', 'Energy grant (sample)'),
  members: text('مساهمات الأعضاء', 'Members’ contributions'),
};

async function decide(day) {
  await day.holds('priorities', approvals(...Array(5).fill(['energy', 'exports']), ['energy', 'brand']));
  const tables = themes
      .slice(0, 2)
      .map((theme, at) => ({ ...theme, id: String(at + 1), from: from('priorities', theme.id) })),
    params = { each: 3, costs: [10000, 50000, 250000], money: 'EUR' },
    sheetsOf = (table) =>
      Object.entries(projects)
        .filter(([id]) => id.startsWith(table))
        .map(([, project]) => ({ ...project, what: project.what.ar, lead: names.lead.ar }));
  await day.add(vote('tables', ['مجموعات العمل', 'Working groups'], 'sheets', { options: tables, params }));
  await day.holds(
    'tables',
    tables.map(({ id }) => ({ table: id, after: 0, sheets: sheetsOf(id) })),
  );
  const options = Object.entries(projects).map(([id, { what }], at) => ({
    id: 'abcde'[at],
    text: what.ar,
    from: from('tables', id),
  }));
  await day.add(
    vote('selection', ['بأي مشاريع نبدأ؟', 'Which projects come first?'], 'approval', {
      options,
      params: { seats: 4 },
    }),
  );
  await day.holds('selection', approvals('abcd', 'abcd', 'abc', 'ab', 'ad', 'ace'));
  await day.desk.act('show', { view: 'plan' });
  const translations = Object.fromEntries(Object.values(names).map(({ ar, en }) => [ar, { en }]));
  await day.desk.act('agenda', { what: { translations } });
  day.hall.forEach((voter) => voter.stop());
}

export async function hold(t) {
  const calendar = new Calendar(t, '2024-06-10'),
    agenda = {
      groups: groupsOf({ makers: ['المصنعون', 'Manufacturers'] }),
      items: [
        vote('priorities', ['أولوياتنا', 'Our priorities'], 'approval', {
          options: themes,
          role: 'priorities',
          params: { seats: 2 },
        }),
      ],
    },
    day = await calendar.applyTo(() =>
      start(t, ['استراتيجية ثلاث سنوات', 'Three-year strategy'], agenda, Array(6).fill('makers')),
    );
  await decide(day);

  const [energy, exports] = (await readJson(day.running, 'strategy')).objectives,
    solar = energy.projects[0].target,
    [bill, exporters] = [energy, exports].map(({ target }) => `${target}:indicator/1/`),
    [roofs, grant, members] = ['indicator/0', 'funding/1', 'funding/2'].map((row) => `${solar}:${row}/`),
    bases = {};
  async function write(prefix, fields) {
    const set = Object.fromEntries(Object.entries(fields).map(([name, value]) => [prefix + name, value]));
    bases.plan = (await day.desk.act('plan', { base: bases.plan ?? 0, set })).entry;
  }
  async function update(option, set) {
    bases[option] = (await day.desk.act('project', { item: 'tables', option, base: bases[option] ?? 0, set })).entry;
  }

  // The organisers complete the strategy, and it is signed on paper.
  await calendar.turnTo('2024-06-17', day);
  for (const [id, { what }] of Object.entries(projects))
    await update(id, { what: { en: what.en }, lead: { en: names.lead.en } });
  const dates = { baseline_date: '2024-05', target_date: '2027-06' };
  await write('strategy:', { start: '2024-07', end: '2027-06', published: 'on' });
  await write(bill, { name: names.bill.ar, unit: 'EUR', baseline: '880', target: '620', ...dates });
  await write(exporters, { name: names.exporters.ar, unit: '%', baseline: '12.5', target: '30', ...dates });
  await write(roofs, { name: names.roofs.ar, baseline: '0', target: '40', target_date: '2025-11' });
  await write(grant, { source: names.grant.ar, amount: '300000' });
  await write(members, { source: names.members.ar, amount: '60000', status: 'committed' });

  await calendar.turnTo('2025-03-20', day);
  await update('1-1', { status: 'in-progress', spent: '55000' });
  await update('1-2', { status: 'done', spent: '28000', news: 'اكتمل تدقيق 25 مصنعًا' });
  await update('1-2', { news: { en: '25 factories were audited' } });
  await update('2-1', { status: 'in-progress', spent: '15000' });
  await write(bill, { 'reading/2025-03': '750' });

  // The figures for June are typed in July.
  await calendar.turnTo('2025-07-05', day);
  await write(exporters, { 'reading/2025-06': '16' });
  await write(roofs, { 'reading/2025-06': '9' });
  await update('1-1', { status: 'in-progress', spent: '110000' });

  // A target is eased, a cost raised, a deadline moved, a grant committed and a project dropped.
  await calendar.turnTo('2026-02-12', day);
  await write(bill, { target: '750' });
  await update('1-1', { cost: '580000' });
  await update('1-1', { status: 'in-progress', by: '2026-09-30', spent: '340000' });
  await write(grant, { status: 'committed' });
  await update('2-1', { status: 'dropped', spent: '21000', news: 'لم يتوفر مكان مناسب' });
  await update('2-1', { news: { en: 'No suitable premises were found' } });
  await update('2-2', { status: 'in-progress', spent: '40000' }); // and late from now on

  await calendar.turnTo('2026-06-25', day);
  await write(bill, { 'reading/2026-06': '735' });
  await write(exporters, { 'reading/2026-06': '21.5' });
  await write(roofs, { 'reading/2026-06': '31' });

  // Two people open the old link, and work starts on the project that the room did not select.
  await calendar.turnTo('2026-10-08', day);
  for (let joiner = 0; joiner < 2; joiner++) (await connect(day.running, { group: 'makers' })).close();
  await update('2-3', { status: 'in-progress', spent: '12000' });
  await update('1-1', { status: 'done', spent: '595000' });

  await calendar.turnTo('2027-06-28', day);
  await write(bill, { 'reading/2027-06': '700' });
  await write(exporters, { 'reading/2027-06': '27' });
  await write(roofs, { 'reading/2026-10': '42' });
  await update('2-3', { status: 'done', spent: '35000' });
  return day;
}
