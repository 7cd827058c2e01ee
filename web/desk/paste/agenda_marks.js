// What stands before a line of a pasted agenda, and the words that name questions and options. Pure.

import { words } from '#words/pasted';
import { LANGS } from '../../shared/i18n.js';
import { sameForm } from '../../shared/same_form.js';
import { trimmed } from './cells.js';

/** @param {string} key @returns {string[]} its words in all languages */
const vocabulary = (key) => LANGS.flatMap((lang) => String(words[lang][key]).split(' ')).map(sameForm);
const QUESTION_WORDS = vocabulary('question_words'),
  OPTION_WORDS = vocabulary('option_words'),
  ORDINALS = vocabulary('ordinals');

/** Whether it is one of these words, alone or with a number or letter: "Option 2". @param {string[]} all @param {string} text */
function isLabel(all, text) {
  const [, word, count] = /^(\p{L}+) ?(.*)$/u.exec(sameForm(text.replace(/#/gu, ''))) ?? [];
  return all.includes(word) && (/^(?:\d{0,3}|\p{L})$/u.test(count) || ORDINALS.includes(count));
}

export const isQuestionLabel = isLabel.bind(null, QUESTION_WORDS);
export const isOptionLabel = isLabel.bind(null, OPTION_WORDS);

/** A remark in brackets may follow the question mark. @param {string} text */
export const isQuestion = (text) => /[?؟]["”»*\s]*(?:[([][^()[\]]*[)\]]\.?)?$/u.test(text);

/** A digit after the sign means that it was a number: 3.5, 10:30, 2-3. @type {[string, RegExp][]} */
const STYLES = [
  ['label', /^#{1,6}\s/u],
  ['outline', /^\p{Nd}{1,2}\.\p{Nd}{1,2}\.?\t/u],
  ['number', /^\(?\p{Nd}{1,3}\s?(?:[.)۔][-–]?(?!\p{Nd})|[-–ـ:/](?!\s?\p{Nd})(?=\s|\p{Script=Arabic})|(?=\t))/u],
  ['letter', /^\(?(?:[ivx]{2,4}|[IVX]{2,4}|\p{L})ـ?\s?(?:\)|[.\-–](?=\s|\p{Script=Arabic}))/u],
];
const BULLET = /^(?:[•‣⁃▪▫●○◦◉■□☐▸►▶➢➤❖·\uF0A7-\uF0FC]|[-–—*+ـ](?=\s|\p{L}.*[^*]$)|\[[ xX]?\]|\( ?\)|[o§](?=\t))/u;

/** @param {string} line trimmed @returns {{style: string, rest: string}} `style` is the same for all lines of one list, and '' for none */
export function markOf(line) {
  const mark = (/** @type {string} */ style, /** @type {string} */ found) => ({
    style,
    rest: trimmed(line.slice(found.length)),
  });
  const label = /^([^.:)\-–/\t]{1,24})[.:)\-–/\t]/u.exec(line);
  if (
    label &&
    (isQuestionLabel(label[1]) || ORDINALS.includes(sameForm(label[1]))) &&
    !/^\p{L}\s?[^:\d]$/u.test(label[0])
  )
    return mark('label', label[0]);
  const bullet = BULLET.exec(line);
  if (bullet && !line.startsWith('**')) return mark(bullet[0], bullet[0]);
  for (const [style, pattern] of STYLES) {
    const found = pattern.exec(line);
    if (found) return mark(style, found[0]);
  }
  return mark('', '');
}
