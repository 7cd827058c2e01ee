// Downloads a workshop's report, workbook, Word file and slides once, and reads each vote in them.

import { posix } from 'node:path';

import { unzipped } from '../../plan/word_file.mjs';
import { bytes, named, readSheets } from '../room/taken_home.mjs';
import { cachedCells, decoded, elements, plain, readChart } from './office_charts.mjs';
import { readHtmlResult } from './page_probes.mjs';

/** @typedef {import('./compare.mjs').Reading} Reading */
/** @typedef {(item: any) => Reading | Promise<Reading>} Reader */

const VERDICT = /^(Adopted|Approved|Rejected|Undecided|Quorum not reached|Funded|Nothing|No (?!\())/;
const QUESTION = /^Question \d+: /;

/** The XML of the charts that this piece of a part refers to. @param {Map<string, Buffer>} files */
function chartsIn(files, part, xml) {
  const folder = posix.dirname(part),
    links = String(files.get(`${folder}/_rels/${posix.basename(part)}.rels`)).match(/<Relationship [^>]*>/g);
  return [...xml.matchAll(/<c:chart [^>]*r:id="(\w+)"/g)].map(([, id]) => {
    const [, target] = /Target="([^"]*)"/.exec(links.find((link) => link.includes(`Id="${id}"`)));
    return String(files.get(posix.join(folder, target)));
  });
}

/** @param {any} item @param {string[]} lines of text @param {string[]} charts @returns {Reading} */
function readingOf(item, lines, charts, cells = cachedCells) {
  const drawn = charts.map((xml) => readChart(xml, cells, item.options)),
    text = [...lines, ...drawn.map((chart) => chart.text)].join('\n');
  return {
    rows: drawn.flatMap(({ rows }) => rows),
    verdict: lines.find((line) => VERDICT.test(line)) ?? '',
    note: text,
    text,
  };
}

const linesOf = (xml, prefix) =>
  elements(xml, `${prefix}:p`).map((paragraph) => decoded(elements(paragraph, `${prefix}:t`).join('')));

/** The slides in order, each with its lines of text and its charts. @param {Buffer} file */
export function slidesIn(file) {
  const files = unzipped(file),
    slides = [];
  for (let number = 1; files.has(`ppt/slides/slide${number}.xml`); number++) {
    const part = `ppt/slides/slide${number}.xml`,
      xml = String(files.get(part));
    slides.push({ lines: linesOf(xml, 'a'), charts: chartsIn(files, part, xml) });
  }
  return slides;
}

/** @param {Buffer} file @returns {Reader} */
function slidesReader(file) {
  const slides = slidesIn(file);
  return (item) => {
    const own = slides.filter(({ lines }) => lines[0].startsWith(item.title.en));
    return readingOf(
      item,
      own.flatMap(({ lines }) => lines),
      own.flatMap(({ charts }) => charts),
    );
  };
}

/** A motion has a line such as "Votes: Yes (7) · No (4)" in place of a chart. @param {any} item @param {string[]} lines */
function motionRows(item, lines) {
  const line = lines.map(plain).find((text) => text.startsWith('Votes: ')) ?? '';
  return [...line.matchAll(/(?:^Votes:| ·) (.+?) \(([\d,.]+)\)/g)].map(([text, name, figure]) => ({
    id: item.options.find((option) => option.text.en === name)?.id,
    figure,
    text,
    is_marked: false,
  }));
}

/** A vote's section runs from the heading before its question to the next heading. @param {Buffer} file @returns {Reader} */
function wordReader(file) {
  const files = unzipped(file),
    part = 'word/document.xml';
  const sections = String(files.get(part))
    .split(/(?=<w:p><w:pPr><w:pStyle w:val="Heading)/)
    .map((xml) => ({ lines: linesOf(xml, 'w'), charts: chartsIn(files, part, xml) }));
  return (item) => {
    const own = sections.filter(({ lines }) => lines.slice(0, 2).includes(item.title.en)),
      { lines = [], charts = [] } = own.find((section) => section.charts.length > 0) ?? own[0] ?? {};
    // A vote without a chart is only listed in the annex.
    if (lines.length === 0) return { rows: [], is_absent: true };
    return { ...readingOf(item, lines, charts), ...(charts.length === 0 && { rows: motionRows(item, lines) }) };
  };
}

/** A chart belongs to the question above its top row. Its values are read from the cells. @param {Buffer} file @returns {Promise<Reader>} */
async function workbookReader(file) {
  const files = unzipped(file),
    sheets = new Map((await readSheets(file)).map(({ sheet, data }) => [sheet, data])),
    decisions = named(sheets.get('Decisions')),
    results = sheets.get('Results'),
    titles = results.map(([first]) => plain(first).replace(/^\d+\. /, ''));
  const part = 'xl/drawings/drawing1.xml',
    anchors = elements(files.get(part), 'xdr:twoCellAnchor').map((xml) => ({
      title: titles.slice(0, Number(elements(xml, 'xdr:row')[0]) + 1).findLast((title) => QUESTION.test(title)),
      charts: chartsIn(files, part, xml),
    }));
  /** @type {import('./office_charts.mjs').Cells} */
  function cells(reference) {
    const range = /^'?(.*?)'?!\$([A-Z])\$(\d+)(?::\$[A-Z]\$(\d+))?$/.exec(decoded(elements(reference, 'c:f')[0]));
    if (!range) return cachedCells(reference);
    const [, sheet, column, first, last = first] = range;
    return Array.from(
      { length: last - first + 1 },
      (_, at) => sheets.get(sheet)[first - 1 + at]?.[column.charCodeAt(0) - 65] ?? null,
    );
  }
  return (item) => {
    const decision = decisions.find((row) => plain(row.Question) === item.title.en),
      [, , verdict, voted, voters] = Object.values(decision),
      start = titles.indexOf(item.title.en),
      end = titles.findIndex((title, at) => at > start && QUESTION.test(title)),
      block = results.slice(start, end < 0 ? undefined : end).map((row) => row.map(plain).join(' ').trim()),
      charts = anchors.flatMap((anchor) => (anchor.title === item.title.en ? anchor.charts : []));
    return readingOf(item, [plain(verdict), `${voted} of ${voters}`, ...block], charts, cells);
  };
}

/** @param {Buffer} file @param {any} page to show it in @returns {Promise<Reader>} */
async function reportReader(file, page) {
  await page.raw.setContent(String(file));
  return (item) => page.eval(readHtmlResult, `section.sheet[data-item="${item.id}"]`);
}

/** @param {import('../../support/server.mjs').Server} server @param {any} page a blank one @returns {Promise<Record<string, Reader>>} by output */
export async function documentReaders(server, page) {
  const download = async (name) => (await bytes(server, `${name}?lang=en`)).body;
  return {
    report: await reportReader(await download('report.html'), page),
    workbook: await workbookReader(await download('log.xlsx')),
    Word: wordReader(await download('minutes.docx')),
    PowerPoint: slidesReader(await download('slides.pptx')),
  };
}
