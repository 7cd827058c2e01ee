// An ordinary strategy day with a shared tablet, whose plan is corrected, translated and tracked afterwards.
// Ten people use phones and two use the tablet.
// Keep its recording, which tests the replay of `merge` and of progress in `project`. This script no longer runs.

import { holdWithTablet } from '../../support/tablet.mjs';
import { approvals, from, groupsOf, optionsOf, start, text, vote } from './parts.mjs';

const themes = optionsOf({
  lab: ['مختبر فحص', 'Testing laboratory'],
  school: ['تدريب مهني', 'Vocational training'],
  brand: ['علامة جماعية', 'Collective brand'],
  shop: ['متجر إلكتروني', 'Online store'],
});

const projects = [
  { what: 'شراء جهاز فحص', lead: 'غرفة التجارة', step: 'طلب عروض', by: '2027-06', cost: 'b', sign: '200 فحص' },
  { what: 'Design Libary', lead: 'مركز التدريب', step: 'جمع النماذج', by: '2028-03', cost: '8000' },
  { what: 'حملة إعلانية', lead: 'اتحاد الصناعات', step: 'اختيار وكالة', by: '2028-06', cost: 'c' },
];

const swot = {
  id: 'swot',
  kind: 'swot',
  title: text('أين نقف؟', 'Where do we stand?'),
  lines: {
    weaknesses: optionsOf({ w1: ['لا يوجد فحص محلي', 'No local testing'] }),
    threats: optionsOf({ t1: ['هل تنتهي المنحة في 2028؟', 'Will the grant end in 2028?'] }),
  },
};

const TABLET_USERS = ['designers', 'designers'];

export async function hold(t) {
  const agenda = {
    groups: groupsOf({ makers: ['المصنعون', 'Manufacturers'], designers: ['المصممون', 'Designers'] }),
    letterhead: { host: text('تجمع الجلود (عيّنة)', 'Leather cluster (sample)'), place: text('الخليل', 'Hebron') },
    items: [swot, vote('ideas', ['ما الذي ينقصنا؟', 'What do we lack?'], 'words', { as: 'cards' })],
  };
  const members = ['makers', 'designers'].flatMap((group) => Array(5).fill(group)),
    day = await start(t, ['يوم الاستراتيجية', 'Strategy day'], agenda, members),
    { desk } = day;

  // Merged ideas appear once, and a hidden one not at all.
  const ideas = ['مختبر فحص', 'فحص الجلود', 'تدريب', 'مختبر فحص', 'موقف سيارات', 'نص مخفي'];
  await day.holds(
    'ideas',
    ideas.map((idea) => ({ words: [idea] })),
  );
  await desk.act('merge', { item: 'ideas', options: ideas.slice(0, 2) });
  await desk.act('cover', { item: 'ideas', word: 'نص مخفي', text: 'خارج الموضوع' });

  const options = [{ ...themes[0], answers: ['w1'], from: from('ideas', ...ideas.slice(0, 2)) }, ...themes.slice(1)],
    points = [
      ...Array(5).fill({ lab: 3, school: 1, brand: 1 }),
      ...Array(6).fill({ school: 2, brand: 2, lab: 1 }),
      { school: 3, shop: 2 },
    ];
  await day.add(
    vote('priorities', ['أولوياتنا', 'Our priorities'], 'dots', {
      options,
      priorities: true,
      params: { dots: 5, seats: 3 },
    }),
    'ideas',
  );
  await holdWithTablet(
    day,
    'priorities',
    points.map((one) => ({ points: one })),
    TABLET_USERS,
  );

  const tables = themes
      .slice(0, 3)
      .map((theme, at) => ({ ...theme, id: String(at + 1), from: from('priorities', theme.id) })),
    params = { costs: [10000, 50000, 250000], money: 'EUR' },
    sheetOf = (project, at) => ({ table: String(at + 1), after: 0, sheets: [project] });
  await day.add(
    vote('tables', ['مجموعات العمل', 'Working groups'], 'sheets', { options: tables, params }),
    'priorities',
  );
  await day.holds('tables', projects.map(sheetOf));

  // The third project is not selected.
  const candidates = projects.map(({ what }, at) => ({
    id: 'abc'[at],
    text: what,
    from: from('tables', `${at + 1}-1`),
  }));
  await day.add(
    vote('selection', ['بأي مشاريع نبدأ؟', 'Which projects come first?'], 'approval', {
      options: candidates,
      params: { seats: 2 },
    }),
    'tables',
  );
  await holdWithTablet(day, 'selection', approvals(...Array(7).fill('ab'), 'a', 'ac', 'c', 'a', 'b'), TABLET_USERS);

  const selected = candidates.slice(0, 2).map((option) => ({ ...option, from: from('selection', option.id) }));
  await day.add(
    vote('helpers', ['أين ستساعد؟', 'Where will you help?'], 'approval', {
      options: selected,
      secrecy: 'named',
      decides: false,
    }),
    'selection',
  );
  day.hall.slice(0, 2).forEach((voter, at) => voter.setName(`متطوع ${at + 1} (عيّنة)`));
  await day.holds('helpers', approvals('a', 'ab'));
  await desk.act('show', { view: 'plan' });

  // The first project is overdue on the day for which the documents are stored.
  const edit = (option, set, base = 0) => desk.act('project', { item: 'tables', option, base, set }),
    { entry } = await edit('1-1', { what: { en: 'Buy a testing machine' } });
  await edit('1-1', { status: 'in-progress', news: 'وصلت ثلاثة عروض', spent: '12500' }, entry);
  await edit('2-1', { what: 'Design Library' });
  return day;
}
