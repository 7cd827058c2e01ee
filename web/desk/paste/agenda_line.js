// What one line of a document shows by itself: its mark, its emphasis, its time, options beside it, room for an answer. Pure.

import { westernDigits } from '../../shared/numbers.js';
import { sameForm } from '../../shared/same_form.js';
import { BOX, SEQUENCES, TIME, isQuestion, isSquare, markOf, mentionsChoice, mentionsWriting } from './agenda_marks.js';
import { trimmed } from './cells.js';

/**
 * @typedef {object} Line
 * @property {string} text without its mark
 * @property {string} whole with it
 * @property {string} style of its mark, or ''
 * @property {number} number in its list; NaN if it has none
 * @property {number} indent
 * @property {number} gap empty lines before it
 * @property {boolean} is_heading
 * @property {boolean} is_bold
 * @property {boolean} is_remark in brackets or italics
 * @property {boolean} has_blank room for a written answer
 * @property {string} hint what was written in that room
 * @property {string} time with which it begins
 * @property {string[]} options that follow on the same line
 * @property {string} box the style of their boxes
 */

const BLANK = /\s*(?:(?:\\?_){3,}|\.{4,}|…{2,}|ـ{6,}|(?:\. ){4,})[_.…\\/ ـ]*/gu;
const PLACEHOLDER = /(?:^|[:?؟])(\s*\[([^[\]]{2,80})\])$/u;

/** Without Markdown's emphasis, links and escapes. @param {string} text */
export const withoutMarkup = (text) =>
  trimmed(
    text
      .replace(/(^|[^_])__(?=\p{L})|([\p{L}?؟:.])__(?!_)/gu, '$1$2')
      .replace(/\*\*|`/gu, '')
      .replace(/!?\[([^[\]]*)\]\((?:https?:|#|\.?\/)[^()]*\)/gu, '$1')
      .replace(/(^|\s)([*_])(?=[\p{L}(])([^*_]+)\2(?=$|[\s.,:])/gu, '$1$3')
      .replace(/\\(?=[.*|#()[\]-])/gu, '')
      .replace(/&nbsp;/gu, ' '),
  );

/** @param {string} text */
const tidyOption = (text) => trimmed(text.replace(BLANK, ' ').replace(/^[\s,،;/|-]+(?!\p{Nd})|[\s,،;/|]+$/gu, ''));

/** "☐ Yes ☐ No" or "Yes ( ) No ( )" @param {string} text */
function splitAtBoxes(text) {
  const boxes = text.match(BOX) ?? [],
    [head, ...parts] = text.split(BOX);
  if (boxes.length < 2) return null;
  const box = isSquare(boxes[0] ?? '') ? 'square' : 'round',
    after = tidyOption(parts[parts.length - 1]);
  const [, question, first] = /^(.*[?؟:]|)(.*)$/u.exec(head) ?? [];
  const follows = after === '' || (question !== '' && tidyOption(first) !== '' && !/^\s*\(.*\)\s*$/u.test(first));
  if (!follows || tidyOption(head) === '') return { head, box, options: parts.map(tidyOption).filter(Boolean) };
  return { head: question, box, options: [first, ...parts].map(tidyOption).filter(Boolean) };
}

/** "(a) Radio (b) Friends" @param {string} text */
function splitAtLetters(text) {
  const marks = [...text.matchAll(/(^|[\s?؟:,])[([]?([\p{L}\p{Nd}])ـ?\s?(?:[)\]]|[.-](?=\s|\p{Script=Arabic}))/gu)];
  const signOf = (/** @type {RegExpMatchArray} */ mark) => sameForm(westernDigits(mark[2]));
  const startOf = (/** @type {RegExpExecArray | undefined} */ mark) => mark && mark.index + mark[1].length;
  for (const sequence of SEQUENCES) {
    let next = 0;
    const found = marks.filter((mark) => signOf(mark) === sequence[next] && ++next);
    if (found.length < 2) continue;
    const options = found.map((mark, at) =>
      tidyOption(text.slice(mark.index + mark[0].length, startOf(found[at + 1]))),
    );
    if (options.every(Boolean)) return { head: text.slice(0, startOf(found[0])), box: '', options };
  }
  return null;
}

/** "Are you a member? Yes / No", also in brackets. @param {string} text */
function splitAtSlashes(text) {
  const [, head, list] = /^(.*[?؟:])\s*[([]?([^?؟:()[\]]+[/|][^?؟:()[\]]+)[)\]]?$/u.exec(text) ?? [],
    options = list?.split(/[/|]/u).map(tidyOption) ?? [];
  const is_list = options.every((one) => /\p{L}|^\p{Nd}$/u.test(one) && one.split(' ').length <= 4);
  return options.length > 1 && is_list && (isQuestion(head) || /\)$| \/ /u.test(text))
    ? { head, box: '', options }
    : null;
}

/** @param {string} text @returns {{head: string, box: string, options: string[]} | null} */
export const splitOptions = (text) => splitAtBoxes(text) ?? splitAtLetters(text) ?? splitAtSlashes(text);

/** @param {string} raw @param {number} gap @returns {Line} */
export function readLine(raw, gap) {
  const bare = trimmed(raw).replace(/^(?:>\s)+/u, ''),
    [, hashes = '', marked = ''] = /^(#{1,6}\s+|)([^]*)$/u.exec(bare) ?? [];
  const whole = withoutMarkup(marked),
    [timed = '', clock = ''] = TIME.exec(whole.replace(/^[-*•]\s+/u, '')) ?? [],
    activity = whole.slice(whole.indexOf(timed) + timed.length).replace(/^[\s\-–—:|.]+/u, '');
  // "1.10 Your age?" is a number, and "10:30" alone an answer.
  const time =
    /\p{L}{2}/u.test(activity) && !(/^\p{Nd}+\.\p{Nd}+$/u.test(clock) && /[?؟:]$|^\p{Nd}\.\p{Nd}+\.\s/u.test(whole))
      ? clock
      : '';
  // A line of options begins with the mark of the first.
  const as_options = time ? null : splitOptions(whole),
    is_list = as_options !== null && /^[-*+•\s]*$/u.test(as_options.head),
    { style, rest } = time || is_list ? { style: '', rest: time ? activity : whole } : markOf(whole);
  const named = style === 'label' || style.length === 1 ? markOf(rest) : { style: '', rest },
    inner = (style === 'label' || named.style === 'label') && named.rest !== '' ? named.rest : rest,
    split = is_list ? { ...as_options, head: '' } : time ? null : splitOptions(inner);
  const [, placeholder = '', hint = ''] = PLACEHOLDER.exec(inner) ?? [],
    head = split ? split.head : inner.slice(0, inner.length - placeholder.length),
    text = trimmed(head.replace(BLANK, ' ').replace(/\s+/gu, ' ').replace(/\s\*$/u, ''));
  const [, , ending] = /^(.*?)\s*((?:☐|□|\[\s*\]|\(\s*\))?)$/u.exec(text) ?? [],
    is_remark = /^[*_](?!\*).*[^*][*_]$/u.test(marked) || /^\(.{4,}\)$/u.test(text);
  return {
    ...{ whole, gap, time, hint: split ? '' : hint, is_remark, is_heading: hashes !== '' },
    text: trimmed(text.slice(0, text.length - ending.length)),
    style: ending && style === '' ? (isSquare(ending) ? 'square' : 'round') : style,
    number: style === 'number' ? parseInt(westernDigits(whole.replace(/^\(/u, ''))) : NaN,
    // A stray space is no indentation.
    indent: Math.floor(raw.replace(/[^ \t\u00a0][^]*/u, '').replace(/\t/gu, '    ').length / 2),
    is_bold: /^(?:\S{1,4}\s+)?\*\*.+\*\*\s*(?:\(.*\))?$/u.test(marked),
    has_blank:
      !split &&
      (placeholder !== '' || inner.search(BLANK) >= 0 || (is_remark && mentionsWriting(text) && !mentionsChoice(text))),
    options: split?.options ?? [],
    box: split?.box ?? '',
  };
}
