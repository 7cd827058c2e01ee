// Every ballot form with sample content, each alone in its workshop, so that none can borrow a style or a text from another. `taps` fill
// it in by what a person sees, and `ballot` is what the log must then have.

import { wordsOf } from '../../../web/words/books.js';

const t = (ar, en) => ({ ar, en });

/** A text of the catalogue. */
export function phrase(section, key) {
  const { ar, en } = wordsOf(section, ['ar', 'en']);
  return t(ar[key], en[key]);
}

const NAMES = {
  lab: t('مختبر فحص الجلود', 'Testing laboratory'),
  design: t('مركز تصميم مشترك', 'Shared design centre'),
  training: t('تدريب مهني للشباب', 'Vocational training'),
  water: t('معالجة مياه الدباغة', 'Wastewater treatment'),
  brand: t('علامة تجارية جماعية', 'A collective brand'),
  export: t('التسويق والتصدير', 'Export marketing'),
  buying: t(
    'شراء جماعي للمواد الخام من الموردين في الداخل والخارج',
    'Joint purchasing of raw materials from international suppliers',
  ),
  loans: t('تمويل ميسّر للآلات', 'Machinery loans'),
};
const STATEMENTS = {
  fee: t('يدفع كل عضو رسمًا سنويًا للتسويق', 'Every member pays a yearly marketing fee'),
  fair: t('نشارك معًا في معرض دولي', 'We attend a trade fair together'),
  rules: t('نعتمد مواصفات جودة موحدة', 'We adopt common quality standards'),
};
const optionsOf = (names, count) =>
  Object.entries(names)
    .slice(0, count)
    .map(([id, text]) => ({ id, text }));

const { lab, design, training, water, loans } = NAMES,
  next = phrase('phone/kinds', 'next'),
  grades = [t('مرفوض', 'Reject'), t('مقبول', 'Acceptable'), t('جيد', 'Good'), t('ممتاز', 'Excellent')],
  ends = { low: t('غير مهم', 'Unimportant'), high: t('ضروري', 'Essential') },
  costs = { lab: 60000, design: 35000, training: 12500, water: 80000, brand: 9000, export: 20000 };
const axes = [
  { id: 'impact', min: 1, max: 5, name: t('الأثر', 'Impact'), low: t('ضعيف', 'Weak'), high: t('كبير', 'Strong') },
  {
    id: 'ease',
    min: 1,
    max: 5,
    name: t('سهولة التنفيذ', 'Feasibility'),
    low: t('صعب', 'Hard'),
    high: t('سهل', 'Easy'),
  },
];
const categories = [
  { id: 'strengths', name: t('نقاط القوة', 'Strengths') },
  { id: 'threats', name: t('التهديدات', 'Threats') },
];
const IDEA = 'معرض سنوي للجلود',
  WORD = 'حرفة';

/**
 * A tap is a label; `{after, label}`, the first such label that follows another; `{beside, action}`, the icon button in a label's row;
 * `{type, into}`, text for a field; or `{select, into}`, a value from a list. `submit` is a selector if the button's label varies.
 * With `leaves_points`, Submit asks first.
 */
export const FORMS = {
  choice: { method: 'plurality', count: 5, is_list: true, taps: [design], ballot: { choice: 'design' } },
  donut: {
    method: 'plurality',
    count: 5,
    more: { chart: 'donut' },
    is_list: true,
    taps: [water],
    ballot: { choice: 'water' },
  },
  approval: {
    method: 'approval',
    params: { max: 3 },
    count: 8,
    is_list: true,
    taps: [loans, lab],
    ballot: { approve: ['lab', 'loans'] },
  },
  dots: {
    method: 'dots',
    params: { dots: 5, cap: 3 },
    count: 8,
    is_list: true,
    leaves_points: true,
    taps: [lab, lab, water, loans, { beside: water, action: 'minus' }],
    ballot: { points: { lab: 2, loans: 1 } },
  },
  allocation: {
    method: 'allocation',
    params: { total: 100 },
    count: 6,
    is_list: true,
    taps: [design, { beside: water, action: 'plus' }, phrase('phone/points', 'spread')],
    ballot: { points: { design: 50, water: 50 } },
  },
  quadratic: {
    method: 'quadratic',
    params: { credits: 20, negative: true },
    count: 6,
    is_list: true,
    leaves_points: true,
    taps: [lab, { beside: training, action: 'minus' }],
    ballot: { points: { lab: 1, training: -1 } },
  },
  ranking: {
    method: 'borda',
    count: 6,
    is_list: true,
    taps: [training, lab, water, design, { beside: water, action: 'up' }, { beside: design, action: 'out' }],
    ballot: { ranking: ['training', 'water', 'lab'] },
  },
  budget: {
    method: 'pb_mes',
    params: { budget: 100000, costs, money: 'EUR' },
    count: 6,
    is_list: true,
    taps: [lab, design],
    ballot: { approve: ['lab', 'design'] },
  },
  stars: {
    method: 'star',
    params: { min: 0, max: 5 },
    count: 3,
    taps: [
      { after: lab, label: '4' },
      { after: design, label: '0' },
      { after: training, label: '5' },
    ],
    ballot: { scores: { lab: 4, design: 0, training: 5 } },
  },
  labelled: {
    method: 'score',
    params: { min: 1, max: 5, ...ends },
    count: 3,
    taps: [
      { after: lab, label: ends.low },
      { after: design, label: ends.high },
      { after: training, label: '2' },
    ],
    ballot: { scores: { lab: 1, design: 5, training: 2 } },
  },
  slider: {
    method: 'score',
    params: { min: 0, max: 10, ...ends },
    count: 3,
    taps: [
      { after: lab, label: '7' },
      { after: design, label: ends.high },
      { after: training, label: ends.low },
      { beside: training, action: 'plus' },
    ],
    ballot: { scores: { lab: 7, design: 10, training: 1 } },
  },
  delphi: {
    method: 'delphi',
    params: { min: 0, max: 100 },
    count: 2,
    taps: [
      { after: lab, label: '100' },
      { beside: design, action: 'plus' },
    ],
    ballot: { scores: { lab: 100, design: 50 } },
  },
  agreement: {
    method: 'agreement',
    params: { min: 1, max: 5 },
    names: STATEMENTS,
    taps: [
      phrase('phone/scores', 'agree_0'),
      next,
      phrase('phone/kinds', 'no_opinion'),
      phrase('phone/scores', 'agree_4'),
      next,
    ],
    ballot: { scores: { fee: 1, rules: 5 } },
  },
  grades: {
    method: 'majority_judgment',
    params: { grades },
    count: 2,
    taps: [grades[3], next, grades[1], next],
    ballot: { scores: { lab: 3, design: 1 } },
  },
  matrix: {
    method: 'priority_matrix',
    params: { axes },
    count: 2,
    taps: [axes[0].high, axes[1].low, next, { after: axes[0].name, label: '2' }, axes[1].high, next],
    ballot: { scores: { lab: { impact: 5, ease: 1 }, design: { impact: 2, ease: 5 } } },
  },
  pairs: {
    method: 'pairwise_comparison',
    count: 2,
    taps: [design],
    ballot: { pairs: [{ winner: 'design', loser: 'lab' }] },
  },
  words: {
    method: 'words',
    params: { max_words: 3 },
    count: 0,
    taps: [{ type: WORD, into: '[data-word="0"]' }],
    ballot: { words: [WORD] },
  },
  ideas: {
    method: 'words',
    params: { max_words: 3 },
    more: { as: 'cards' },
    count: 0,
    submit: phrase('phone/texts', 'ideas_send'),
    taps: [{ type: IDEA, into: '[data-word="0"]' }],
    ballot: { words: [IDEA] },
  },
  categories: {
    method: 'words',
    params: { categories },
    more: { as: 'cards' },
    count: 0,
    submit: phrase('phone/texts', 'ideas_send'),
    taps: [{ type: IDEA, into: '[data-word="threats/0"]' }],
    ballot: { words: [IDEA], categories: ['threats'] },
  },
  number: {
    method: 'number',
    params: { min: 1, max: 5000, decimals: 1 },
    names: { unit: t('ألف دينار', 'thousand dinars') },
    submit: '[data-action="send"]',
    taps: [{ type: '١٢٫٥', into: '[data-field="number"]' }],
    ballot: { number: '12.5' },
  },
  reasons: {
    method: 'words',
    params: { max_words: 3, reasons: { vote: 'choice' } },
    more: { as: 'cards', role: 'reasons', secrecy: 'secret' },
    count: 0,
    submit: phrase('phone/reasons', 'reasons_send'),
    taps: [
      { select: 'design', into: '[data-field="option"]' },
      phrase('phone/reasons', 'reasons_side_against'),
      { type: IDEA, into: '[data-word="0"]' },
    ],
    ballot: { words: [IDEA], categories: ['against:design'] },
  },
  named: {
    method: 'plurality',
    more: { secrecy: 'named' },
    count: 3,
    taps: [{ type: 'Sample voter', into: '[data-name]' }, lab],
    ballot: { choice: 'lab' },
  },
  secret: {
    method: 'plurality',
    more: { secrecy: 'secret' },
    count: 3,
    taps: [training],
    ballot: { choice: 'training' },
  },
  'group-work': {
    method: 'sheets',
    params: { costs: [10000, 50000], money: 'EUR' },
    count: 3,
    submit: phrase('phone/writing', 'write_next'),
    taps: [design, phrase('phone/sheets', 'table_write'), { type: IDEA, into: '[data-field="what"]' }],
    ballot: { table: '2', sheets: [{ what: IDEA }] },
  },
};

/** @param {keyof FORMS} name */
export const isSecret = (name) => FORMS[name].more?.secrecy === 'secret';

export const GROUPS = [
  { id: 'tanneries', name: t('المدابغ', 'Tanneries') },
  { id: 'designers', name: t('المصممون', 'Designers') },
];

/** The form's vote, whose question takes two lines on a small phone. @param {keyof FORMS} name */
export function itemOf(name) {
  const { method, params, more, count, names = NAMES } = FORMS[name],
    options = optionsOf(names, count).map((option, at) =>
      method === 'sheets' ? { ...option, id: `${at + 1}` } : option,
    );
  const title = t(
    'ما الذي ينبغي أن نبدأ به معًا في السنوات الثلاث القادمة؟',
    'What should we work on in the next three years?',
  );
  return { id: name, kind: 'vote', title, method, params, ...(count !== 0 && { options }), ...more };
}

/** @param {...(keyof FORMS)} names */
export const agendaWith = (...names) => ({
  sawt: 1,
  title: t('ورشة تجريبية: استراتيجية تجمّع الجلود', 'Sample workshop: a strategy for the leather cluster'),
  languages: ['ar', 'en'],
  groups: GROUPS,
  settings: { group_limit: 1 },
  items: [...new Set(names.flatMap((name) => [FORMS[name].params?.reasons?.vote ?? name, name]))].map(itemOf),
});
