// Makes the files that organisers would save from a spreadsheet program.

import { strToU8, zipSync } from 'fflate';

const MAIN = 'http://schemas.openxmlformats.org/spreadsheetml/2006/main';
const RELATIONS = 'http://schemas.openxmlformats.org/officeDocument/2006/relationships';

export const csvOf = (rows, delimiter = ',', end = '\r\n') =>
  rows
    .map((row) => row.map((cell) => (/["\n,;]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell)).join(delimiter))
    .join(end) + end;

export function encoded(text, encoding) {
  const letters = [...new TextDecoder(encoding).decode(Uint8Array.from({ length: 256 }, (_, byte) => byte))];
  return Uint8Array.from([...text], (letter) => (letters.includes(letter) ? letters.indexOf(letter) : 0x3f));
}

const STYLES = `<styleSheet xmlns="${MAIN}"><fonts><font/><font><strike/></font></fonts>
  <cellXfs><xf numFmtId="0"/><xf numFmtId="14"/><xf numFmtId="0" fontId="1"/></cellXfs></styleSheet>`;

/** A cell is a text, a number, or one of {date: number}, {struck: text} and {error: text}. */
function cellXml(value, place) {
  if (typeof value === 'number') return `<c r="${place}"><v>${value}</v></c>`;
  if (value.date) return `<c r="${place}" s="1"><v>${value.date}</v></c>`;
  if (value.error) return `<c r="${place}" t="e"><f>NA()</f><v>${value.error}</v></c>`;
  const text = (value.struck ?? value).replaceAll('&', '&amp;').replaceAll('<', '&lt;');
  return `<c r="${place}"${value.struck ? ' s="2"' : ''} t="inlineStr"><is><t>${text}</t></is></c>`;
}

function sheetXml(rows, { hidden_rows = [], merged = [] } = {}) {
  if (rows === null) return `<chartsheet xmlns="${MAIN}"/>`;
  const lines = rows.map((row, at) =>
    row.length === 0
      ? ''
      : `<row r="${at + 1}"${hidden_rows.includes(at + 1) ? ' hidden="1"' : ''}>${row.map((value, column) => (value === '' ? '' : cellXml(value, `${'ABCDEFGHIJKLMNOPQRSTUVWXYZ'[column]}${at + 1}`))).join('')}</row>`,
  );
  const merges = merged.map((range) => `<mergeCell ref="${range}"/>`).join('');
  return `<worksheet xmlns="${MAIN}"><sheetData>${lines.join('')}</sheetData>${merges && `<mergeCells>${merges}</mergeCells>`}</worksheet>`;
}

/**
 * @param sheets rows by sheet name; null for a chart sheet
 * @param layouts by sheet name: {state, hidden_rows: [2], merged: ['A2:A4']}
 */
export function xlsxOf(sheets, layouts = {}) {
  const names = Object.keys(sheets),
    each = (line) => names.map((name, at) => line(at + 1, name)).join(''),
    kind = (name) => (sheets[name] === null ? 'chartsheet' : 'worksheet');
  const parts = {
    'xl/workbook.xml': `<workbook xmlns="${MAIN}" xmlns:r="${RELATIONS}"><sheets>${each((id, name) => `<sheet name="${name}" sheetId="${id}" state="${layouts[name]?.state ?? 'visible'}" r:id="r${id}"/>`)}</sheets></workbook>`,
    'xl/_rels/workbook.xml.rels': `<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships">${each((id, name) => `<Relationship Id="r${id}" Type="${RELATIONS}/${kind(name)}" Target="${kind(name)}s/sheet${id}.xml"/>`)}<Relationship Id="s" Type="${RELATIONS}/styles" Target="styles.xml"/></Relationships>`,
    'xl/styles.xml': STYLES,
    ...Object.fromEntries(
      names.map((name, at) => [`xl/${kind(name)}s/sheet${at + 1}.xml`, sheetXml(sheets[name], layouts[name])]),
    ),
  };
  return zipSync(Object.fromEntries(Object.entries(parts).map(([name, xml]) => [name, strToU8(xml)])));
}
