// The days of the pair test. All of their content is invented.
//
// A day has the groups of its voters, and its steps in order. A step with `contrary` is a vote in which a slip can happen.
// `ballots` and `contrary` take the vote's options and give one ballot for each voter; the second lead to another outcome.
// `present` is the number that the chair confirms at the close.
// `quorum` is the number of ballots without which a round has no outcome.

const text = (ar, en) => ({ ar, en });

/** @param {Record<string, [string, string]>} texts Arabic and English, by id */
const optionsOf = (texts) => Object.entries(texts).map(([id, pair]) => ({ id, text: text(...pair) }));

const PRIORITIES = optionsOf({
  lab: [
    'إنشاء مختبر مشترك تفحص فيه الورش الصغيرة جلودها',
    'Build a shared laboratory where small workshops test leather',
  ],
  school: [
    'تدريب الشباب على القص والخياطة في مدرسة مهنية',
    'Train young people to cut and stitch at a vocational school',
  ],
  brand: [
    'تسجيل علامة جماعية للأحذية المصنوعة في المدينة',
    'Register a collective brand for shoes that are made in town',
  ],
  shop: ['فتح متجر إلكتروني يبيع منتجات جميع الأعضاء', 'Open an online store that sells the goods of all members'],
  water: ['معالجة مياه المدابغ قبل أن تصل إلى الوادي', 'Treat the water of the tanneries before it reaches the valley'],
  fairs: ['المشاركة بجناح واحد في المعارض التجارية الدولية', 'Share one stand at the main international trade fairs'],
  loans: ['ضمان قروض صغيرة لشراء آلات أحدث وأكثر أمانًا', 'Guarantee small loans for newer and safer machines'],
  solar: ['تركيب ألواح شمسية على أسطح المنطقة الصناعية', 'Install solar panels on the roofs of the industrial zone'],
  cover: ['التفاوض على تأمين صحي للعاملين ولأسرهم', 'Negotiate health insurance for workers and their families'],
});

const GROUPS = [
  { id: 'makers', name: text('المصنعون', 'Manufacturers') },
  { id: 'traders', name: text('التجار', 'Traders') },
];

/** Each group is large enough to be shown by itself. */
const MEMBERS = Array.from({ length: 11 }, (_, at) => GROUPS[at % 2].id);

/** Each list has the positions of the options that get 3, 2 and 1 points. */
const points = (lists) => (options) =>
  MEMBERS.map((_, voter) => ({
    points: Object.fromEntries(
      lists[voter % lists.length].flatMap((at, rank) => (options[at] ? [[options[at].id, 3 - rank]] : [])),
    ),
  }));

/** Each digit is the position of one voter's choice. */
const choices = (digits) => (options) => [...digits].map((at) => ({ choice: options[at].id }));

const QUESTION = text('بماذا يبدأ قطاعنا؟', 'What should our sector do first?');

const priorities = {
  vote: {
    ...{ id: 'priorities', kind: 'vote', title: QUESTION, role: 'priorities', method: 'dots' },
    ...{ params: { dots: 6, cap: 3, seats: 3 }, results: 'live', options: PRIORITIES },
    batch: MEMBERS.length, // which ballots a live chart releases is random, so it holds all of them back
  },
  ballots: points([
    [0, 1, 2],
    [1, 0, 8],
    [0, 2, 3],
    [2, 1, 4],
  ]),
  contrary: points([[5, 6, 7]]),
};

const fairs = {
  vote: {
    ...priorities.vote,
    ...{ id: 'fairs', title: text('أي معرض نحضر؟', 'Which fair do we attend?'), params: { dots: 6, cap: 3, seats: 1 } },
    options: optionsOf({ milan: ['ميلانو', 'Milan'], dubai: ['دبي', 'Dubai'], cairo: ['القاهرة', 'Cairo'] }),
  },
  ballots: points([
    [0, 1],
    [0, 1],
    [1, 0],
  ]),
  contrary: points([[1]]),
};

const IDEAS = ['مختبر فحص', 'تدريب', 'مختبر فحص', 'تسويق', 'تدريب', 'مختبر فحص'];

const PROJECTS = [
  { what: 'شراء جهاز فحص', lead: 'غرفة التجارة', step: 'طلب عروض', by: '2028-06', cost: '9000', sign: '200 فحص' },
  { what: 'دورة للخياطين', lead: 'مركز التدريب', step: 'اختيار المدرب', by: '2028-03', cost: '8000' },
  { what: 'حملة إعلانية', lead: 'اتحاد الصناعات', step: 'اختيار وكالة', by: '2028-09', cost: '5000' },
];

const from = ({ item, round }, option) => [{ item, round, options: [option] }];

/** A step with `add` is made during the day, from the rounds that count. */
const STRATEGY_STEPS = [
  {
    vote: { id: 'ideas', kind: 'vote', title: text('ما الذي ينقصنا؟', 'What do we lack?'), method: 'words' },
    ballots: () => IDEAS.map((idea) => ({ words: [idea] })),
  },
  priorities,
  {
    add: (counted) => ({
      ...{ id: 'tables', kind: 'vote', title: text('مجموعات العمل', 'Working groups'), method: 'sheets' },
      params: { costs: [10000, 50000, 250000], money: 'EUR' },
      options: PRIORITIES.slice(0, 3).map((theme, at) => ({
        ...{ id: String(at + 1), text: theme.text },
        from: from(counted[1], theme.id),
      })),
    }),
    ballots: () => PROJECTS.map((project, at) => ({ table: String(at + 1), after: 0, sheets: [project] })),
  },
  {
    add: (counted) => ({
      ...{ id: 'selection', kind: 'vote', title: text('بأي مشاريع نبدأ؟', 'Which projects come first?') },
      ...{ method: 'approval', params: { seats: 2 } },
      options: PROJECTS.map(({ what }, at) => ({ id: 'abc'[at], text: what, from: from(counted[2], `${at + 1}-1`) })),
    }),
    ballots: () => MEMBERS.map((_, voter) => ({ approve: [...['ab', 'ab', 'ac', 'b'][voter % 4]] })),
  },
];

const ASSEMBLY_STEPS = [
  {
    vote: {
      ...{ id: 'statutes', kind: 'vote', title: text('تعديل النظام الأساسي', 'Amend the statutes'), role: 'motion' },
      ...{ method: 'plurality', secrecy: 'named', in_favour: 'yes' },
      params: { eligible: 20, quorum: '1/2', majority: '2/3', majority_of: 'present' },
      options: optionsOf({ yes: ['نعم', 'Yes'], no: ['لا', 'No'] }),
    },
    present: MEMBERS.length + 1,
    quorum: 10,
    ballots: choices('00000000110'),
    contrary: choices('11111111111'),
  },
  {
    vote: {
      ...{ id: 'chair', kind: 'vote', title: text('انتخاب رئيس المجلس', 'Elect the chairperson'), role: 'election' },
      ...{ method: 'plurality', secrecy: 'secret' },
      options: optionsOf({
        north: ['مرشح الشمال', 'Northern candidate'],
        south: ['مرشح الجنوب', 'Southern candidate'],
        east: ['مرشح الشرق', 'Eastern candidate'],
      }),
    },
    ballots: choices('00100102001'),
    contrary: choices('11111111111'),
  },
];

const letterhead = { host: text('تجمع الجلود', 'Leather cluster'), place: text('الخليل', 'Hebron') };

export const DAYS = {
  priorities: { agenda: {}, members: MEMBERS.map(() => undefined), steps: [priorities], has_short_strategy: true },
  two_votes: {
    agenda: {},
    members: MEMBERS.map(() => undefined),
    steps: [priorities, fairs],
    has_short_strategy: true,
  },
  weighted: {
    agenda: { groups: GROUPS.map((group, at) => ({ ...group, weight: at + 1 })) },
    members: MEMBERS,
    steps: [priorities],
    has_short_strategy: true,
  },
  strategy: {
    agenda: { title: text('يوم الاستراتيجية', 'Strategy day'), groups: GROUPS, letterhead },
    members: MEMBERS,
    steps: STRATEGY_STEPS,
  },
  assembly: {
    agenda: {
      ...{ title: text('الجمعية العامة', 'General assembly'), groups: GROUPS, letterhead },
      settings: { admission: 'cards' },
    },
    members: MEMBERS,
    steps: ASSEMBLY_STEPS,
  },
};
