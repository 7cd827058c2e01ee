// A typical vote on priorities, as the start page makes it: nine options, and a question that is also the workshop's title.

const QUESTION = { ar: 'ما الذي يبدأ به قطاعنا؟', en: 'What should our sector do first?' };
const OPTIONS = [
  ['training', 'تدريب مهني للعمال الشباب', 'Vocational training for young workers'],
  ['lab', 'مختبر مشترك لفحص الجلود والنعال', 'A shared laboratory for testing leather and soles'],
  ['brand', 'علامة تجارية جماعية', 'A collective brand'],
  ['export', 'التسويق للتصدير والمعارض التجارية', 'Export marketing and trade fairs'],
  ['power', 'كهرباء أرخص للورش', 'Cheaper electricity for workshops'],
  ['water', 'معالجة المياه العادمة للمدابغ', "Treating the tanneries' waste water"],
  ['design', 'مركز للتصميم', 'Design centre'],
  ['buying', 'شراء المواد الخام معًا', 'Buying raw materials together'],
  ['health', 'تأمين صحي للعمال', 'Health insurance for workers'],
];

export const prioritiesAgenda = () => ({
  sawt: 1,
  title: QUESTION,
  languages: ['ar', 'en'],
  groups: [],
  settings: { group_limit: 1 },
  items: [
    {
      id: 'priorities',
      kind: 'vote',
      title: QUESTION,
      method: 'dots',
      params: { dots: 5, cap: 3, seats: 3 },
      results: 'live',
      options: OPTIONS.map(([id, ar, en]) => ({ id, text: { ar, en } })),
    },
  ],
});
