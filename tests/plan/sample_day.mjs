// A sample strategy day in Arabic and French: 60 participants in seven groups, five objectives and twelve projects. All of it is
// invented. Several texts mix Arabic and Latin on purpose.

import { readFileSync } from 'node:fs';

import { StrategyDay } from './strategy_day.mjs';

const sample = JSON.parse(readFileSync(new URL('../../server/agendas/hebron-sample.json', import.meta.url), 'utf8'));
const swot = sample.items.find(({ kind }) => kind === 'swot');
const PARTICIPANTS = 60;

const both = (ar, fr) => ({ ar, fr });
const from = (item, ...options) => [{ item, round: 1, options }];
const vote = (id, title, method, more) => ({ id, kind: 'vote', title, method, ...more });

/** Id, name, and the ideas that it was made of. */
const THEMES = [
  ['lab', both('مختبر لفحص الجلود', 'Un laboratoire d’essais du cuir'), ['مختبر فحص', 'شهادة ISO للمصانع']],
  [
    'skills',
    both('تدريب الشباب على CNC والتصميم', 'Former les jeunes à la CNC et au design'),
    ['تدريب الشباب', 'دورات CNC'],
  ],
  ['brand', both('علامة مشتركة للتصدير', 'Une marque commune pour l’export'), ['علامة مشتركة', 'معارض خارجية']],
  ['water', both('معالجة مياه الدباغة', 'Traiter les eaux de tannerie'), ['محطة معالجة']],
  ['buying', both('شراء جماعي للمواد', 'Acheter les matières ensemble'), ['شراء جماعي']],
  ['shop', both('متجر إلكتروني', 'Une boutique en ligne'), ['متجر إلكتروني']],
  ['loans', both('قروض للآلات', 'Des prêts pour les machines'), ['قروض ميسرة']],
];

/** By working group: title, lead, partners, first step, deadline, cost band and indicator. */
const PROJECTS = [
  [
    [
      'تجهيز مختبر فحص مشترك',
      'غرفة التجارة',
      'الجامعة، مؤسسة المواصفات',
      'طلب ثلاثة عروض أسعار للأجهزة',
      '2027-06',
      'c',
      '200 فحص في السنة الأولى',
    ],
    [
      'اعتماد ISO 17025 للمختبر',
      'مؤسسة المواصفات',
      'غرفة التجارة',
      'تحليل الفجوات',
      '2028-03',
      'b',
      'صدور شهادة الاعتماد',
    ],
    ['دليل جودة للورش الصغيرة', 'اتحاد الصناعات', '', 'جمع العيوب الشائعة', '2027-04-15', 'a', '50 ورشة تستخدم الدليل'],
  ],
  [
    [
      'دورة CNC لعشرين شابا',
      'مركز التدريب المهني',
      'ثلاثة مصانع',
      'اختيار المدرب والمتدربين',
      '2027-03',
      'b',
      'توظيف 15 خريجا',
    ],
    ['مسابقة تصميم سنوية', 'كلية الفنون', 'المعارض', 'إعلان الشروط والجوائز', '2027-09', 'a', 'إنتاج خمسة تصاميم'],
    ['تلمذة مهنية في المصانع', '', 'وزارة العمل', 'حصر المصانع الراغبة', '', 'b', ''],
  ],
  [
    [
      'تسجيل علامة Hebron Leather',
      'اتحاد الصناعات',
      'وزارة الاقتصاد',
      'الاتفاق على شروط الاستخدام',
      '2027-05',
      'a',
      '30 مصنعا يحمل العلامة',
    ],
    ['جناح مشترك في معرض دولي', 'غرفة التجارة', 'مركز التجارة', 'حجز الجناح', '2027-11', 'c', 'عشرة عقود تصدير'],
  ],
  [
    [
      'وحدة لاسترجاع الكروم',
      'جمعية الدباغين',
      'البلدية، سلطة المياه',
      'دراسة جدوى',
      '2028-06',
      'c',
      'خفض الكروم في المياه إلى النصف',
    ],
    ['قياس شهري لمياه الصرف', 'البلدية', 'الجامعة', 'تحديد نقاط القياس', '2027-02', '', '12 تقريرا منشورا'],
  ],
  [
    [
      'تعاونية لشراء النعال واللواصق',
      'لجنة المصنعين',
      'الموردون',
      'جمع الاحتياجات السنوية',
      '2027-08',
      'b',
      'خفض الكلفة 10%',
    ],
    ['مخزن مشترك', 'لجنة المصنعين', '', 'البحث عن موقع', '2028-01', 'b', 'افتتاح المخزن'],
  ],
];
const QUESTIONS = ['what', 'lead', 'with', 'step', 'by', 'cost', 'sign'];
const sheetOf = (answers) =>
  Object.fromEntries(QUESTIONS.map((name, at) => [name, answers[at]]).filter(([, text]) => text));

const ADDITIONS = [
  ['strengths', 'سمعة قديمة في السوق'],
  ['weaknesses', 'لا برامج CAD في الورش'],
  ['opportunities', 'البيع عبر الإنترنت'],
  ['threats', 'ارتفاع أسعار الكهرباء'],
  ['strengths', 'قرب الورش من بعضها'],
];

/** The first entries come up most often. */
const skewed = (list, at) => list[Math.floor(list.length * (((at * 37) % 61) / 61) ** 1.6)];

/** @param {Pick<import('node:test').TestContext, 'after'>} t */
export async function sampleDay(t) {
  const categories = ['strengths', 'weaknesses', 'opportunities', 'threats'].map((id, at) => ({
    id,
    name: [
      both('نقاط القوة', 'Forces'),
      both('نقاط الضعف', 'Faiblesses'),
      both('الفرص', 'Opportunités'),
      both('التهديدات', 'Menaces'),
    ][at],
  }));
  const agenda = {
    title: both('استراتيجية تجمع الأحذية والجلود', 'Stratégie de la filière cuir et chaussure'),
    languages: ['ar', 'fr'],
    groups: sample.groups,
    letterhead: {
      host: both('تجمع الجلود (عيّنة)', 'Filière cuir (exemple)'),
      place: both('الخليل', 'Hébron'),
      signs: [both('عن التجمع', 'Pour la filière'), both('عن غرفة التجارة', 'Pour la chambre de commerce')],
    },
    items: [
      swot,
      vote('additions', both('ماذا نضيف إلى التحليل؟', 'Qu’ajouter à l’analyse ?'), 'words', {
        as: 'cards',
        params: { categories },
      }),
      vote('ideas', both('ما الذي ينقص قطاعنا؟', 'Que manque-t-il à notre secteur ?'), 'words', { as: 'cards' }),
      vote('trust', both('إلى أي حد توافق؟', 'Êtes-vous d’accord ?'), 'agreement', {
        params: sample.items.find(({ method }) => method === 'agreement').params,
        options: [
          { id: 'together', text: both('نستطيع العمل معا', 'Nous pouvons travailler ensemble') },
          { id: 'export', text: both('نحن جاهزون للتصدير', 'Nous sommes prêts à exporter') },
        ],
      }),
    ],
  };
  const groups = Array.from({ length: PARTICIPANTS }, (_, at) => sample.groups[at % sample.groups.length].id);
  const day = await StrategyDay.open(t, agenda, groups),
    everyone = (ballotOf, absent = 0) => groups.slice(absent).map((_, at) => ballotOf(at));

  await day.holds(
    'additions',
    everyone((at) => ({ words: [skewed(ADDITIONS, at)[1]], categories: [skewed(ADDITIONS, at)[0]] }), 20),
  );
  const ideas = [...THEMES.flatMap((theme) => theme[2]), 'طاقة شمسية للورش', 'تطبيق B2B للطلبيات'];
  await day.holds(
    'ideas',
    everyone((at) => ({ words: [skewed(ideas, at)] })),
  );
  await day.holds(
    'trust',
    everyone((at) => ({ scores: { together: skewed([5, 4, 3, 2], at), export: skewed([2, 3, 4, 1, 5], at) } }), 4),
  );

  const options = THEMES.map(([id, text, texts]) => ({ id, text, from: from('ideas', ...texts) }));
  await day.add(
    vote('priorities', both('ما أولوياتنا؟', 'Quelles sont nos priorités ?'), 'dots', {
      params: { dots: 3, seats: 5 },
      options,
    }),
    'trust',
  );
  await day.holds(
    'priorities',
    everyone(
      (at) => ({ points: { [THEMES[at % 7 < 2 ? 3 + (at % 7) : at % 3][0]]: 1, [skewed(THEMES, at)[0]]: 2 } }),
      2,
    ),
  );

  const tables = THEMES.slice(0, 5).map(([id, text], at) => ({
      id: String(at + 1),
      text,
      from: from('priorities', id),
    })),
    params = { each: 3, costs: [10000, 50000, 250000], money: 'EUR' };
  await day.add(
    vote('tables', both('مجموعات العمل', 'Groupes de travail'), 'sheets', { params, options: tables }),
    'priorities',
  );
  await day.holds(
    'tables',
    PROJECTS.map((list, at) => ({ table: String(at + 1), after: 0, sheets: list.map(sheetOf) })),
  );

  const projects = PROJECTS.flatMap((list, table) =>
    list.map(([text], at) => ({ id: `p${table}-${at}`, text, from: from('tables', `${table + 1}-${at + 1}`) })),
  );
  const favourites = [0, 3, 6, 8, 10, 7, 1, 4, 2, 9, 5, 11].map((at) => projects[at].id);
  await day.add(
    vote('first', both('بأي المشاريع نبدأ؟', 'Par quels projets commencer ?'), 'approval', {
      params: { max: 3, seats: 7 },
      options: projects,
    }),
    'tables',
  );
  await day.holds(
    'first',
    everyone((at) => ({ approve: [...new Set([favourites[at % 7], skewed(favourites, at)])] }), 3),
  );
  return day;
}
