// A sample strategy day in Arabic on which things go otherwise than planned: the priorities close too early and are reopened, a runoff
// settles the last place, the working groups follow, and English is added afterwards. All of it is invented.

import { readFileSync } from 'node:fs';

import { StrategyDay } from './strategy_day.mjs';

const read = (name) => JSON.parse(readFileSync(new URL(`../../server/agendas/${name}.json`, import.meta.url), 'utf8'));
const vote = (id, title, method, more) => ({ id, kind: 'vote', title, method, ...more });
const from = (item, ...options) => [{ item, round: 1, options }];

const THEMES = {
  lab: { ar: 'مختبر فحص', en: 'Testing laboratory' },
  school: { ar: 'تدريب مهني', en: 'Vocational training' },
  water: { ar: 'معالجة مياه الدباغة', en: 'Wastewater treatment' },
  brand: { ar: 'علامة تجارية جماعية', en: 'Collective brand' },
  shop: { ar: 'متجر إلكتروني', en: 'Online store' },
};
const QUESTION = { ar: 'وزّع خمس نقاط على أولوياتنا', en: 'Distribute five points among our priorities' };
const PROJECTS = {
  1: [
    {
      what: 'تجهيز مختبر مشترك',
      lead: 'غرفة التجارة',
      step: 'طلب عروض أسعار',
      by: '2027-06',
      cost: 'c',
      sign: '200 فحص',
    },
    { what: 'دليل جودة للورش', lead: 'اتحاد الصناعات', step: 'جمع العيوب الشائعة', by: '2027-04', cost: 'a' },
  ],
  2: [{ what: 'دورة لعشرين شابًا', lead: 'مركز التدريب', step: 'اختيار المدرب', by: '2027-03', cost: '35000' }],
  4: [{ what: 'وحدة لاسترجاع الكروم', lead: 'جمعية الدباغين', step: 'دراسة جدوى', by: '2028-06', cost: 'b' }],
};

const option = (id) => ({ id, text: { ar: THEMES[id].ar } });
const group = (id, theme) => ({ id, text: THEMES[theme], from: from('priorities', theme) });
const basis = (...options) => ({ item: 'priorities', round: 1, options });

/** Early voters adopt lab, school and shop; with everyone, water and brand tie for the third place. */
function pointsOf(at) {
  if (at < 10) return { lab: 2, school: 2, shop: 1 };
  return at % 2 === 0 ? { lab: 2, water: 2, school: 1 } : { school: 1, lab: 2, brand: 2 };
}

/** @param {Pick<import('node:test').TestContext, 'after'>} t @returns {Promise<{day: StrategyDay, early_check: string}>} */
export async function eventfulDay(t) {
  const [swot, room_swot] = ['swot', 'room-swot'].map((id) => read('cluster-day').items.find((one) => one.id === id));
  swot.lines.weaknesses.push({ id: 'w2', text: { ar: 'آلات قديمة', en: 'Old machinery' } });
  const groups = read('hebron-sample').groups.slice(0, 3),
    lunch = [
      { id: 'fish', text: { ar: 'سمك', en: 'Fish' } },
      { id: 'rice', text: { ar: 'مقلوبة', en: 'Maqluba' } },
    ];
  const items = [
    swot,
    room_swot,
    vote('priorities', { ar: QUESTION.ar }, 'dots', {
      params: { dots: 5, seats: 3 },
      options: Object.keys(THEMES).map(option),
    }),
  ];
  const members = Array.from({ length: 30 }, (_, at) => groups[at < 10 ? 0 : 1 + (at % 2)].id),
    day = await StrategyDay.open(t, { languages: ['ar', 'en'], groups, items }, members),
    everyone = (ballotOf) => members.map((_, at) => ballotOf(at));

  const ideas = [
    ['strengths', 'خبرة متوارثة'],
    ['weaknesses', 'ضعف التسويق'],
    ['opportunities', 'أسواق التصدير'],
    ['threats', 'المستورد الرخيص'],
  ];
  await day.holds(
    'room-swot',
    everyone((at) => ({ categories: [ideas[at % 4][0]], words: [ideas[at % 4][1]] })),
  );

  const ballots = everyone((at) => ({ points: pointsOf(at) }));
  await day.holds('priorities', ballots.slice(0, 10));
  const [early_check] = /(?<=data-fact="check">.*?class="ltr">)[^<]+/u.exec(
    String(await day.file('report.html')).split('data-item="priorities"')[1],
  );
  const params = { costs: [10000, 50000, 250000], money: 'EUR' },
    first_groups = [group('1', 'lab'), group('2', 'school'), group('3', 'shop')];
  await day.add(
    vote('tables', { ar: 'مجموعات العمل', en: 'Working groups' }, 'sheets', {
      params,
      options: first_groups,
      based_on: basis('lab', 'school', 'shop'),
    }),
    'priorities',
  );
  await day.holds('priorities', ballots);

  await day.add(
    vote('runoff', { ar: 'جولة حاسمة', en: 'Runoff' }, 'plurality', {
      runoff_of: { item: 'priorities', round: 1 },
      options: ['water', 'brand'].map((id) => ({ id, text: THEMES[id] })),
    }),
    'priorities',
  );
  await day.holds(
    'runoff',
    everyone((at) => ({ choice: at < 19 ? 'water' : 'brand' })),
  );
  const based_on = basis('lab', 'school', 'water');
  await day.desk.act('update', {
    item: 'tables',
    what: { based_on, options: [...first_groups.slice(0, 2), group('4', 'water')] },
  });
  await day.desk.act('update', { item: 'tables', what: { based_on } });

  await day.add(
    vote('lunch', { ar: 'ماذا نتغدى؟', en: 'What shall we have for lunch?' }, 'plurality', {
      decides: false,
      options: lunch,
    }),
    'priorities',
  );
  await day.holds(
    'lunch',
    everyone((at) => ({ choice: lunch[at % 3 === 0 ? 0 : 1].id })),
  );
  await day.holds(
    'tables',
    Object.entries(PROJECTS).map(([table, sheets]) => ({ table, after: 0, sheets })),
  );
  await day.desk.act('show', { view: 'plan' });

  await day.desk.act('amend', { item: 'priorities', text: QUESTION });
  for (const [id, text] of Object.entries(THEMES))
    await day.desk.act('amend', { item: 'priorities', option: id, text });
  return { day, early_check };
}
