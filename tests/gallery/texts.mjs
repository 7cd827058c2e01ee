// Sample texts of an imaginary leather cluster's workshop, in Arabic and English.

/** @typedef {{ar: string, en: string}} Text */

/** @param {string} lines each "Arabic | English" @returns {Text[]} */
const parse = (lines) =>
  lines
    .trim()
    .split(/\s*\n\s*/)
    .map((line) => line.split(' | '))
    .map(([ar, en]) => ({ ar, en }));

const PRIORITIES = parse(`
  مختبر فحص | Testing laboratory
  مركز تصميم مشترك | Shared design centre
  تدريب مهني | Vocational training
  معالجة مياه الدباغة | Wastewater treatment
  علامة جماعية | Collective brand
  التصدير | Export
  شراء جماعي | Joint purchasing
  تمويل الآلات | Machinery finance
  تنظيم الاستيراد | Fair import rules
  متجر إلكتروني | Online store
  طاقة شمسية | Solar power
  شهادة ISO 9001 | ISO 9001 certificate
  معرض سنوي | Annual trade fair
  سلامة العمال | Worker safety
  منطقة صناعية | Industrial zone
  صيانة الآلات | Machine repair
  إعادة تدوير القصاصات | Recycling offcuts
  دليل الموردين | Supplier directory
  حاضنة أعمال | Business incubator
  تأمين صحي | Health insurance
  شحن مشترك | Shared shipping
  دراسات السوق | Market research
  أحذية طبية | Orthopaedic shoes
  دباغة نباتية | Vegetable tanning
  مستودع مركزي | Central warehouse
  تغليف أفضل | Better packaging
  قروض صغيرة | Small loans
  مسابقة للمصممين | Design competition
  متحف الحرفة | Craft museum
  تشغيل النساء | Jobs for women
  محاسبة رقمية | Digital accounting
  مكتبة قوالب | Library of lasts
  عقود حكومية | Public contracts
  شراكة مع الجامعة | University partnership
  استشارات قانونية | Legal advice
  زيارات دراسية | Study visits
  تصوير المنتجات | Product photography
  جلود خام أجود | Better raw hides
  حضانة للأطفال | Childcare
  جولات سياحية | Workshop tours`);

const QUALIFIERS = parse(`
  للورش الصغيرة والمتوسطة، بالشراكة مع غرفة التجارة والصناعة والبلدية | for small and medium workshops, in partnership with the chamber of commerce and the municipality
  خلال السنتين القادمتين | within the next two years
  بتمويل من اشتراكات الأعضاء وبإشراف لجنة منتخبة | paid for by members' fees and overseen by an elected committee
  بدءًا بتجربة في 12 ورشة قبل نهاية 2028، ثم في المحافظة كلها | starting with a pilot in 12 workshops before the end of 2028, then across the whole district
  على أن تكون الأولوية للمنشآت العائلية | with priority for family businesses`);

const WORDS = parse(
  `الجودة | quality; الخبرة | experience; التصميم | design; العائلة | family; الصبر | patience; export | تصدير; الإتقان | skill;
  التراث | heritage; الثقة | trust; المتانة | durability; التعاون | cooperation; handmade | يدوي; الراحة | comfort; السمعة | reputation;
  الأصالة | authenticity; الإبداع | creativity; السعر | price; الصمود | resilience; الدقة | precision; الشباب | youth; الجلد | leather;
  الفخر | pride; الأناقة | elegance; السرعة | speed; التنوع | variety; الأمانة | honesty; المرونة | flexibility; الطموح | ambition;
  ISO | ISO; الاستدامة | sustainability; التاريخ | history; الذوق | taste; المنافسة | competition; الالتزام | commitment; الهوية | identity;
  التجديد | renewal; الخدمة | service; الشغف | passion; الأمل | hope; savoir-faire | savoir-faire`.replaceAll(
    ';',
    '\n',
  ),
);

export const GROUPS = parse(`
  المدابغ | Tanneries
  المصممون | Designers
  موردو المواد الخام | Raw material suppliers
  المصنعون | Manufacturers
  المعارض | Showrooms
  المستوردون | Importers
  جهات داعمة | Supporting institutions`).map((name, at) => ({ id: `group-${at + 1}`, name }));

export const GRADES = parse('مرفوض | Reject\nضعيف | Poor\nمقبول | Fair\nجيد | Good\nممتاز | Excellent');

export const AXES = ['الأثر | Impact\nضعيف | Low\nكبير | High', 'قابلية التنفيذ | Feasibility\nصعب | Hard\nسهل | Easy']
  .map(parse)
  .map(([name, low, high]) => ({ id: name.en.toLowerCase(), min: 1, max: 5, name, low, high }));

export const SWOT = parse(
  'نقاط القوة | Strengths\nنقاط الضعف | Weaknesses\nالفرص | Opportunities\nالتهديدات | Threats',
).map((name) => ({ id: name.en.toLowerCase(), name }));

export const TITLES = Object.fromEntries(
  Object.entries({
    workshop: 'ورشة تجمع الأحذية والجلود | Shoe and leather cluster workshop',
    choose: 'بماذا نبدأ؟ | What should we do first?',
    rate: 'ما أهمية كل مشروع؟ | How important is each project?',
    rank: 'رتّب أولويات التطوير | Rank the development priorities',
    fund: 'أي المشاريع نموّل؟ | Which projects do we fund?',
    word: 'بكلمة: ما الذي يميّزنا؟ | In a word: what sets us apart?',
    ideas: 'ما الذي يحتاجه القطاع؟ | What does the sector need?',
    number: 'كم شخصًا يعمل في منشأتك؟ | How many people do you employ?',
    reasons: 'لماذا هذه الأولويات؟ | Why these priorities?',
    projects: 'مشروع لكل أولوية | A project for each priority',
    slide: 'برنامج اليوم | Today’s programme',
    swot: 'أين نقف اليوم؟ | Where are we today?',
  }).map(([name, line]) => [name, parse(line)[0]]),
);

const [TITLE_ENDING] = parse(
  '(في ضوء نتائج دراسة القطاع وما اتفقنا عليه في جلسة الصباح) | (in the light of the sector study and of what we agreed this morning)',
);

const PROJECT = parse(`
  لجنة التجمع | The cluster committee
  غرفة التجارة والجامعة | The chamber and the university
  إعداد دراسة الجدوى | Write a feasibility study
  30 ورشة مستفيدة | 30 workshops take part`);

/** @param {Text} text @param {Text | false} ending @returns {Text} */
const extended = (text, ending) => (ending ? { ar: `${text.ar} ${ending.ar}`, en: `${text.en} ${ending.en}` } : text);

/** @param {string} name in TITLES @param {boolean} long */
export const titleOf = (name, long) => extended(TITLES[name], long && TITLE_ENDING);

/** @param {number} count up to 40 @param {boolean} long @returns {Text[]} */
export const labelsOf = (count, long) =>
  PRIORITIES.slice(0, count).map((text, at) => extended(text, long && QUALIFIERS[at % QUALIFIERS.length]));

/** Mostly single words, a few in the other script. @param {number} count up to 40 @param {boolean} long @returns {Text[]} */
export const wordsOf = (count, long) =>
  WORDS.slice(0, count).map((word, at) => (long && at % 2 ? PRIORITIES[at] : word));

/** @param {number} count up to 40 @param {boolean} long @returns {Text[]} */
export const questionsOf = (count, long) =>
  labelsOf(count, long).map(({ ar, en }) => ({ ar: `متى يبدأ مشروع ${ar}؟`, en: `${en}: when does it start?` }));

/** A working group's answers. @param {Text} priority @param {number} at @param {'ar' | 'en'} lang @param {boolean} long */
export function projectOf(priority, at, lang, long) {
  const [lead, partners, step, sign] = PROJECT.map((text, n) => extended(text, long && n > 0 && QUALIFIERS[n])[lang]);
  const month = String(1 + ((at * 5) % 12)).padStart(2, '0');
  const what = { ar: `إطلاق ${priority.ar}`, en: `Launch: ${priority.en}` }[lang];
  return { what, lead, with: partners, step, by: `${2030 + (at % 2)}-${month}`, cost: 'abc'[at % 3], sign };
}
