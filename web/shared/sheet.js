// Draws what the server's sheet of a result says: cells and sentences become text in the reader's language. Nothing is worked
// out here, and no method is known. A page that uses this has the words `sheet` and `result`.

import { decimal, shares, toNumber } from './numbers.js';

/** @typedef {import('./i18n.js').I18n} I18n */
/** @typedef {import('./wire.js').Item} Item */
/** @typedef {import('./wire.js').Cell} Cell */
/** @typedef {import('./wire.js').Said} Said */
/** @typedef {import('./wire.js').Result} Result */
/** @typedef {import('./wire.js').Decision} Decision */

/** Options by their names, joined. @param {I18n} i18n @param {Item} item @param {readonly string[]} ids */
export function namesOf(i18n, item, ids) {
  const options = item.options ?? [];
  return ids.map((id) => i18n.pick(options.find((option) => option.id === id)?.text ?? id).text).join(i18n.t('and'));
}

/** One text of the sheet with its places filled. @param {I18n} i18n @param {Item} item @param {Said} said */
export function saidText(i18n, item, { say, ...places }) {
  /** @type {import('./i18n.js').Args} */
  const args = {};
  for (const [name, value] of Object.entries(places)) {
    if (value?.options) args[name] = namesOf(i18n, item, value.options);
    else if (value?.text) args[name] = i18n.pick(value.text).text;
    else args[name] = toNumber(value);
  }
  return i18n.t(say, args);
}

/** @param {I18n} i18n @param {import('./wire.js').Wire} value */
const shareText = (i18n, value) => i18n.percent(shares([value], 1)[0]);

/** @param {I18n} i18n @param {Item} item @param {Cell|undefined} cell @returns {string} an en dash where there is nothing */
export function cellText(i18n, item, cell) {
  if (cell === null || cell === undefined) return '–';
  if (typeof cell !== 'object') return i18n.number(decimal(cell));
  if ('say' in cell) return saidText(i18n, item, cell);
  if ('text' in cell) return i18n.pick(cell.text).text;
  if ('from' in cell) {
    const end = (/** @type {import('./wire.js').Wire} */ value) =>
      cell.share ? shareText(i18n, value) : i18n.number(decimal(value));
    return `${end(cell.from)}–${end(cell.to)}`;
  }
  return shareText(i18n, cell.share);
}

/** The verdict of a closed round in a sentence. @param {I18n} i18n @param {Item} item @param {import('./wire.js').Sheet|undefined} sheet */
export const verdictText = (i18n, item, sheet) => verdictParts(i18n, item, sheet).join(i18n.t('then'));

/** The same, sentence by sentence. @param {I18n} i18n @param {Item} item @param {import('./wire.js').Sheet|undefined} sheet */
export const verdictParts = (i18n, item, sheet) => (sheet?.says ?? []).map((said) => saidText(i18n, item, said));

/**
 * What is adopted: gold is for these alone, and only once the round is closed.
 * @param {Result|null|undefined} result @param {boolean} final @returns {Set<string>}
 */
export function adoptedBy(result, final) {
  return new Set(final ? (result?.decision?.options ?? []) : []);
}

/** How a page colours the verdict; `part`: some options are adopted, and places are left. @param {Decision|undefined} decision @returns {'good'|'part'|'open'|'plain'} */
export function toneOf(decision) {
  if (decision?.is === 'adopted') return 'good';
  if (decision?.is === 'tied' && decision.options?.length) return 'part';
  return decision === undefined || decision.is === 'opinion' ? 'plain' : 'open';
}

/** @typedef {{id: string, cells: string[], lead: boolean, number: string, words: import('./dom.js').Words}} Line the first cell names the line; number and words are its two parts, which a table may set apart */
/** @typedef {{name: string, caption: string, head: string[], lines: Line[], remarks: string}} Table `caption`: the name with the question before it */

/**
 * The tables of a result, ready to be drawn.
 * @param {I18n} i18n @param {Item} item @param {import('./wire.js').Sheet|undefined} sheet @param {Set<string>} adopted
 * @param {Record<string, string>} [spellings] of what voters wrote, which is counted without its capitals and marks
 * @returns {Table[]}
 */
export function tablesOf(i18n, item, sheet, adopted, spellings = {}) {
  const spelt = new Map(Object.entries(spellings));
  const options = item.options ?? [];
  return (sheet?.tables ?? []).map(({ caption, heads, rows, remarks = [] }) => ({
    name: i18n.t(caption),
    caption: `${i18n.pick(item.title).text}. ${i18n.t(caption)}`,
    head: [i18n.t('option'), ...heads.map((head) => cellText(i18n, item, head))],
    lines: rows.map(([id, ...values]) => {
      const index = options.findIndex((option) => option.id === id),
        number = index < 0 ? '' : i18n.number(index + 1),
        cells = values.map((cell) => cellText(i18n, item, cell));
      // A row of something else than an option comes with its name at the end, where the others say how it went for them.
      const words =
        id === ''
          ? { text: cells.pop() ?? '', lang: '', dir: 'auto' }
          : i18n.pick(options[index]?.text ?? spelt.get(id) ?? id);
      if (id === '') cells.push('');
      return { id, cells: [`${number} ${words.text}`.trim(), ...cells], lead: adopted.has(id), number, words };
    }),
    remarks: remarks.map((remark) => saidText(i18n, item, remark)).join(i18n.t('and')),
  }));
}
