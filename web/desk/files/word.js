// Reads a Word file as an outline.

import { strFromU8, strToU8 } from 'fflate';
import mammoth from 'mammoth';

import { storedArchive, xmlParts } from './office_archive.js';
import { listMark, outlineText, paragraphLines, tableLines } from './outline.js';
import { scanXml } from './xml.js';

/** @typedef {{type: string, children?: Element[]} & Record<string, any>} Element of mammoth's model */

/** Mammoth needs about a kilobyte of memory for each tag. This is some 200 pages. */
const TAGS_MAX = 400_000;

/** @param {Record<string, Uint8Array>} parts */
function tagsIn(parts) {
  let count = 0;
  for (const xml of Object.values(parts)) for (const byte of xml) count += Number(byte === 0x3c);
  return count;
}

/** Mammoth does not say which list a paragraph belongs to, so that is passed through its text. */
const LIST_TAG = /\ue000(\d+)\/(\d)\ue001/u;

/** @param {string} xml of the document */
const withListTags = (xml) =>
  xml.replace(/<w:numPr>(.{0,400}?)<\/w:numPr>.{0,4000}?<\/w:pPr>(?!<\/w:pPrChange>)/gsu, (whole, list) => {
    const [id = '0', level = '0'] = ['numId', 'ilvl'].map(
      (name) => new RegExp(`<w:${name} w:val="(\\d+)"`, 'u').exec(list)?.[1],
    );
    return id === '0' ? whole : `${whole}<w:r><w:t>\ue000${id}/${level.slice(0, 1)}\ue001</w:t></w:r>`;
  });

/** @param {Uint8Array | undefined} xml numbering.xml @returns {(list: string, level: string) => string} the name of a level's format */
function listFormats(xml) {
  const [formats, definitions] = [new Map(), new Map()];
  let definition = '',
    level = '',
    list = '';
  scanXml(xml, (name, { abstractNumId, ilvl, numId, val }) => {
    if (name === 'abstractNum') definition = abstractNumId;
    else if (name === 'lvl') level = ilvl;
    else if (name === 'num') [list, definition] = [numId, ''];
    else if (name === 'abstractNumId') definitions.set(list, val);
    else if (name === 'numFmt' && definition) formats.set(`${definition}/${level}`, val);
  });
  return (id, at) => formats.get(`${definitions.get(id)}/${at}`) ?? 'bullet';
}

/** @param {Element} element @returns {string} */
function textOf({ type, value, children = [] }) {
  /** @type {Record<string, string>} */
  const signs = { tab: '\t', break: '\n', checkbox: '☐' };
  return type === 'text' ? value : (signs[type] ?? children.map(textOf).join(''));
}

/** @param {Element} element @returns {boolean} */
const isBold = (element) =>
  element.isBold ?? element.children?.every((child) => !/\p{L}{2}/u.test(textOf(child)) || isBold(child)) ?? false;

/** @param {Element} body @param {ReturnType<typeof listFormats>} formatOf */
function linesOf(body, formatOf) {
  /** The count of each level, by list. @type {Map<string, number[]>} */
  const counts = new Map();
  /** @param {Element} paragraph */
  function paragraphOf(paragraph) {
    const { numbering, styleName, styleId } = paragraph,
      text = textOf(paragraph),
      [tag = '', list = styleId, level = numbering?.level] = LIST_TAG.exec(text) ?? [];
    const [, heading] = /^(?:heading (\d)|title)$/iu.exec(styleName ?? '') ?? [undefined, '0'],
      format = tag ? formatOf(list, level) : numbering?.isOrdered ? 'decimal' : 'bullet',
      kind = format === 'bullet' ? 'bullet' : /letter|alpha|abjad/iu.test(format) ? 'letter' : 'number';
    const shown = { heading: Number(heading ?? 1), is_bold: /\p{L}{2}/u.test(text) && isBold(paragraph) },
      own = text.replace(tag, '');
    if (level === undefined || format === 'none' || own.trim() === '') return paragraphLines(own, shown);
    const depth = Number(level),
      count = (counts.get(list) ?? []).slice(0, depth + 1);
    count[depth] = (count[depth] ?? 0) + 1;
    counts.set(list, count);
    return paragraphLines(own, { ...shown, level: depth, mark: listMark(kind, count[depth], depth) });
  }
  /** @param {Element} table */
  const tableOf = ({ children: rows = [] }) =>
    tableLines(
      rows.map(({ children: cells = [] }) =>
        cells.map((cell) => ({ lines: blocksOf(cell), across: cell.colSpan, down: cell.rowSpan })),
      ),
    );
  /** @param {Element} parent @returns {string[]} */
  const blocksOf = ({ children = [] }) =>
    children.flatMap((child) =>
      child.type === 'table' ? tableOf(child) : child.type === 'paragraph' ? paragraphOf(child) : [],
    );
  return blocksOf(body);
}

/** @param {Uint8Array} bytes a ZIP archive @returns {Promise<{text: string} | import('../roster/table_file.js').Unreadable>} */
export async function outlineOfWord(bytes) {
  try {
    const parts = xmlParts(bytes);
    if (!parts) return { problem: 'too_big' };
    const main = Object.keys(parts).find((name) => /^word\/document\d*\.xml$/u.test(name));
    if (!main) return { problem: 'not_xlsx' };
    if (tagsIn(parts) > TAGS_MAX) return { problem: 'too_long' };
    parts[main] = strToU8(withListTags(strFromU8(parts[main])));
    /** @type {string[]} */
    let lines = [];
    const formatOf = listFormats(parts['word/numbering.xml']);
    /** @param {Element} document */
    function transformDocument(document) {
      lines = linesOf(document, formatOf);
      return { ...document, children: [] };
    }
    const archive = storedArchive(parts);
    // The library's builds for browsers and for Node.js name their input differently.
    await mammoth.convertToHtml(/** @type {any} */ ({ arrayBuffer: archive, buffer: archive }), { transformDocument });
    const text = outlineText(lines);
    return text ? { text } : { problem: 'empty' };
  } catch {
    return { problem: 'damaged' };
  }
}
