// A plan with two approved versions, revisions, and three issued reports, of which one is withdrawn.

import { changesOf, plannedDay, projectsOf, readRegister, record } from '../../plan/register.mjs';
import { connect } from '../../support/client.mjs';

export const EDITIONS = {
  version_1: 'strategy.docx?version=1',
  version_2: 'strategy.docx?version=2',
  report_1: 'progress.docx?report=1',
  report_3: 'progress.docx?report=3',
};

const ARABIC = {
  'Sample energy': 'خفض كلفة الطاقة (عيّنة)',
  'Sample exports': 'زيادة الصادرات (عيّنة)',
  'Solar roofs': 'أسطح شمسية',
  'Energy audits': 'تدقيق الطاقة',
  'Sales showroom': 'صالة عرض',
  'Testing laboratory': 'مختبر فحص',
  'Online catalogue': 'دليل إلكتروني',
  'Sample cluster board': 'مجلس التجمّع (عيّنة)',
  'Sample grant': 'منحة (عيّنة)',
  'Price of one kWh': 'سعر الكيلوواط ساعة',
  'People trained': 'عدد المتدرّبين',
  'Factories that export': 'المصانع المصدّرة',
  'Grid connection': 'الربط بالشبكة',
  'Licence granted': 'صدور الترخيص',
  'From the attendance lists': 'من قوائم الحضور',
  'The lowest tender was higher': 'جاء أدنى عطاء أعلى من المتوقع',
  'The border was closed for months': 'أُغلق المعبر عدة أشهر',
  'No suitable premises were found': 'لم يتوفر مكان مناسب',
  'They replace the showroom': 'بديل عن صالة العرض',
  '25 factories were audited': 'اكتمل تدقيق 25 مصنعًا',
  'Work has begun on all three projects.': 'بدأ العمل في المشاريع الثلاثة.',
  'The audits are finished. The roofs wait for the licence.': 'انتهى التدقيق. الأسطح بانتظار الترخيص.',
};

export async function hold(t) {
  const day = await plannedDay(t),
    register = await readRegister(day.running),
    [energy, exports] = register.objectives.map(({ id }) => ({ subject: id })),
    [solar, audits, showroom, laboratory] = ['Solar', 'audits', 'showroom', 'laboratory'].map((name) => ({
      subject: projectsOf(register).find(({ what }) => JSON.stringify(what).includes(name)).id,
    })),
    strategy = { subject: 'strategy' },
    [price, exporters, trained, grid] = [energy, exports, audits, solar].map((of) => ({ ...of, indicator: 'a' })),
    send = (set) => record(day.running, set),
    set = (place, values, why) => send({ changes: changesOf(place, values), ...why }),
    at = (key, place, values, why) => set({ ...place, key }, values, why),
    body = 'Sample cluster board';
  day.hall.forEach((voter) => voter.stop());

  // The first version has 550,000: the room's 520,000, and a quotation that is 30,000 higher.
  await set(strategy, { published: 'on' });
  await set(solar, { cost: '430000' });
  await set({ ...solar, funding: 'a' }, { name: 'Sample grant', amount: '300000', committed: 'on' });
  await set({ ...showroom, funding: 'a' }, { name: 'Sample grant', amount: '51000' });
  await set(price, { name: 'Price of one kWh', unit: 'EUR', baseline: '0.1875', baseline_date: '2024-02' });
  await at('0', price, { target: '0.1425', target_date: '2025' });
  await set(exporters, { name: 'Factories that export', unit: '%', baseline: '10' });
  await at('0', exporters, { target: '20', target_date: '2025' });
  await set(trained, { name: 'People trained', kind: 'total' });
  await at('0', trained, { target: '30', target_date: '2024' });
  await at('1', trained, { target: '80', target_date: '2025' });
  await at('2', trained, { target: '120', target_date: '2026' });
  await set(grid, { name: 'Grid connection', kind: 'milestone' });
  await at('0', grid, { target_words: 'Licence granted', target_date: '2025-06' });
  await send({ approve: { number: 1, body, date: '2024-03-04' } });

  await day.calendar.turnTo('2025-01-12', day);
  await at('2024-12-31', solar, { status: 'in-progress', spent: '55000' });
  await at('2024-12-31', audits, { status: 'in-progress', spent: '18000' });
  await at('2024-12-31', showroom, { status: 'in-progress', spent: '21000' });
  await at('2024-12-31', trained, { reading: '36', women: '12' });
  await at('2024-12-31', price, { reading: '0.1812' });
  await at('2024-12-31', strategy, { narrative: 'Work has begun on all three projects.' });
  await send({ issue: { number: 1, from: '2024-03-04', to: '2024-12-31' } });

  // A year's changes are typed afterwards, with two corrections to the first report. The total becomes 757,000.
  await day.calendar.turnTo('2026-01-15', day);
  (await connect(day.running, {})).close();
  await at('2024-12-31', trained, { reading: '34' });
  await at('2024-12-31', solar, { spent: '57000' });
  await set(solar, { cost: '580000', by: '2026-09' }, { from: '2025-05-03', reason: 'The lowest tender was higher' });
  await at('0', exporters, { target: '15' }, { from: '2025-09-01', reason: 'The border was closed for months' });
  await at('2025-06-10', showroom, { status: 'dropped' }, { reason: 'No suitable premises were found' });
  const instead = { from: '2025-06-10', reason: 'They replace the showroom' },
    catalogue = { what: 'Online catalogue', cost: '27000', by: '2025-10' };
  await set(laboratory, { included: 'on' }, instead);
  await set({ subject: 'catalogue' }, { included: 'on', objective: exports.subject, ...catalogue }, instead);
  await at('2025-03-20', audits, { status: 'done', spent: '33000', news: '25 factories were audited' });
  await at('2025-12-31', solar, { spent: '340000' });
  await at('2025-12-31', trained, { reading: '90', women: '31', note: 'From the attendance lists' });
  await at('2025-12-31', exporters, { reading: '16' });
  await at('2025-12-31', grid, { reached: 'off' });
  const year = { from: '2025-01-01', to: '2025-12-31' };
  await send({ issue: { number: 2, ...year } });
  await send({ withdraw: { report: 2 }, reason: 'It had no narrative' });
  await at('2025-12-31', strategy, { narrative: 'The audits are finished. The roofs wait for the licence.' });
  await send({ issue: { number: 3, ...year } });
  await send({ approve: { number: 2, body, date: '2026-01-15' } });

  await set(laboratory, { cost: '135000' }, { reason: 'The lowest tender was higher' });
  const translations = Object.fromEntries(Object.entries(ARABIC).map(([en, ar]) => [en, { ar }]));
  await day.desk.act('agenda', { what: { translations } });
  return day;
}
