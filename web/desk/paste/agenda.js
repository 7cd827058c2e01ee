// A pasted agenda becomes items: questions, each followed by its options, as lines of text or as rows of a spreadsheet.
// Whatever is left out is reported, for the console to show. Pure.

import { sectionsOfLines } from './agenda_lines.js';
import { isQuestion } from './agenda_marks.js';
import { sectionsOfTable } from './agenda_table.js';
import { headingOf, readList } from './paste.js';

/** @typedef {{title: string, lines: string[], is_row?: boolean}} Section a question or heading, and the lines below it */
/** @typedef {'plurality' | 'approval' | 'words' | 'slide'} PastedKind a voting method, or a slide */
/** @typedef {{title: string, kind: PastedKind, options: string[]}} PastedItem */

/** In the order in which they are tried. */
const SEPARATORS = [/\n/u, /[;؛|]/u, /\s\/\s/u, /[,،]\s/u];

/** Without control characters and Markdown's fences, and with tabs in Markdown's tables. @param {string} text */
const cleaned = (text) =>
  text
    .replace(/[^\P{Cc}\s\u0085]/gu, '')
    .replace(/\u00a0(?=\p{L})/gu, ' ')
    .replace(/^(?:```\w*|\|[-:| ]+\|)[ \t]*$/gmu, '')
    .replace(/^\|(.+)\|[ \t]*$/gmu, (_, cells) => cells.split('|').join('\t'));

/** @param {string} pasted @returns {{items: PastedItem[], skipped: string[]}} */
export function readAgenda(pasted) {
  const text = cleaned(pasted);
  const { sections, skipped } = sectionsOfTable(text) ?? { sections: sectionsOfLines(text), skipped: [] };
  const items = sections.map((section) => {
    const { lines } = readList(optionLines(section).join('\n'), { titled: true });
    skipped.push(...lines.filter(({ left }) => left === 'twin').map((line) => line.text));
    const options = lines.filter(({ left }) => left !== 'twin' && left !== 'signs').map((line) => line.text);
    /** @type {PastedKind} */
    const kind = options.length > 1 ? 'plurality' : isQuestion(section.title) ? 'words' : 'slide';
    return { title: headingOf(section.title) || section.title, kind, options };
  });
  return { items, skipped };
}

/** A question's only line may hold all its options: "Yes / No". @param {Section} section */
function optionLines({ title, lines, is_row }) {
  const separator = lines.length === 1 && (is_row || isQuestion(title)) && SEPARATORS.find((one) => one.test(lines[0]));
  return (separator ? lines[0].split(separator) : lines).map((line) => line.replace(/\n/gu, ' '));
}

/**
 * An item without options keeps the lines below it as its note.
 * @param {PastedItem} item @param {string} id @param {boolean} is_survey whose results cannot be live
 */
export function definitionOfPasted({ title, kind, options }, id, is_survey) {
  const note = options.length > 0 && { note: options.join('\n') };
  if (kind === 'slide') return { id, kind, title, ...note };
  const vote = { id, kind: 'vote', title, method: kind, ...(!is_survey && { results: 'live', batch: 1 }) };
  if (kind === 'words') return { ...vote, ...note, params: { max_words: 3 } };
  return { ...vote, decides: false, options: options.map((text, at) => ({ id: String(at + 1), text })) };
}
