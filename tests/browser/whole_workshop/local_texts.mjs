// Sample content in languages without a complete catalogue. Texts are made of real words, but are not translations: each has about the
// length of the text that it replaces, and differs from all others.

import { readFileSync } from 'node:fs';

import { fraction } from '../../../web/desk/rehearsal/ballots.js';
import { PSEUDO_LANGUAGE, pseudoText } from '../../../web/words/pseudo_language.js';

const VOCABULARY = {
  fa: 'آموزش صادرات کیفیت بازار طراحی کارگاه‌ها سرمایه جوانان همکاری آزمایشگاه مشترک توسعه چرم کفش برنامه پشتیبانی تولید آب نمایشگاه وام',
  hi: 'प्रशिक्षण निर्यात गुणवत्ता बाज़ार डिज़ाइन कार्यशाला पूँजी युवा सहयोग प्रयोगशाला साझा विकास चमड़ा जूते योजना सहायता उत्पादन ज़मीन प्रदर्शनी ऋण',
  'zh-Hans': '培训 出口 质量 市场 设计 作坊 资金 青年 合作 实验室 共同 发展 皮革 鞋业 计划 支持 生产 土地 展览 贷款',
  he: 'הכשרה יצוא איכות שוק עיצוב סדנאות הון צעירים שיתוף מעבדה משותפת פיתוח עור נעליים תוכנית תמיכה ייצור מים תערוכה הלוואות',
  [PSEUDO_LANGUAGE]:
    'training export quality market design workshops capital youth sharing laboratory joint growth leather shoes plan support output water fair loans',
};

/** Hebrew has no catalogue. */
export const LOCAL_LANGUAGES = Object.keys(VOCABULARY);

const MACHINE_TRANSLATED = ['fa', 'hi', 'zh-Hans'];

/** The documents' own wording in a machine-translated language; undefined for any other. @param {string} lang */
export function documentWording(lang) {
  if (!MACHINE_TRANSLATED.includes(lang)) return undefined;
  return JSON.parse(readFileSync(new URL(`../../../web/words/${lang}.json`, import.meta.url), 'utf8')).report;
}

/** By language and original text. */
const made = new Map();

/** @param {string} text @param {string | undefined} lang none leaves the text as it is */
export function localText(text, lang) {
  if (!lang) return text;
  if (!made.has(lang)) made.set(lang, new Map());
  const known = made.get(lang),
    vocabulary = VOCABULARY[lang].split(' '),
    [space, width] = lang === 'zh-Hans' ? ['', 3] : [' ', 1];
  const wordAt = (at) => vocabulary[Math.floor(fraction('local text', text, at) * vocabulary.length)];
  for (let at = 1, words = wordAt(0); !known.has(text); words += space + wordAt(at++)) {
    const written = lang === PSEUDO_LANGUAGE ? pseudoText(words) : words;
    // Tests look for a text in a document, so none may be part of another.
    const overlaps = [...known.values()].some((other) => other.includes(written) || written.includes(other));
    if ((words.length + 4) * width >= text.length && !overlaps) known.set(text, written);
    else if (overlaps && at % 3 === 0) words = wordAt(-at);
  }
  return known.get(text);
}

/** Adds the language to every text that has English. */
export const withLocalTexts = (agenda, lang) =>
  JSON.parse(JSON.stringify(agenda), (_, value) =>
    lang && typeof value?.en === 'string' ? { ...value, [lang]: localText(value.en, lang) } : value,
  );
