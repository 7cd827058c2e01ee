// A Word file as its reader has it: its paragraphs in order, each with its heading, and its row and cell where it stands in a table. An
// archive and a little XML, read here alone.

import { inflateRawSync } from 'node:zlib';

/** @param {Buffer} archive @returns {Map<string, Buffer>} the files by name */
export function unzipped(archive) {
  const end = archive.lastIndexOf('PK\x05\x06', undefined, 'latin1');
  const files = new Map();
  let at = archive.readUInt32LE(end + 16);
  for (let left = archive.readUInt16LE(end + 10); left > 0; left--) {
    const [method, size] = [archive.readUInt16LE(at + 10), archive.readUInt32LE(at + 20)],
      [name, extra, comment] = [28, 30, 32].map((place) => archive.readUInt16LE(at + place)),
      begins = archive.readUInt32LE(at + 42);
    const from = begins + 30 + archive.readUInt16LE(begins + 26) + archive.readUInt16LE(begins + 28);
    const packed = archive.subarray(from, from + size);
    files.set(archive.toString('utf8', at + 46, at + 46 + name), method === 8 ? inflateRawSync(packed) : packed);
    at += 46 + name + extra + comment;
  }
  return files;
}

const entities = { amp: '&', lt: '<', gt: '>', quot: '"', '#39': "'" };
const textOf = (/** @type {string} */ xml) => xml.replace(/&(amp|lt|gt|quot|#39);/g, (_, name) => entities[name]);

/**
 * @typedef {object} Paragraph
 * @property {string} text
 * @property {string} style "" for the plain one
 * @property {string} under the heading above it, "" before the first
 * @property {number} [table] @property {number} [row] 0: the head @property {number} [cell]
 */

/** @param {string} xml of a part @returns {Paragraph[]} those that say something */
export function paragraphsOf(xml) {
  const all = [],
    place = { table: -1, row: -1, cell: -1 };
  let inTable = false,
    under = '',
    now = { text: '', style: '' };
  for (const [, closes, name, attributes, text] of xml.matchAll(/<(\/?)w:(\w+)([^>]*)>([^<]*)/g)) {
    if (name === 'tbl') {
      inTable = !closes;
      if (!closes) Object.assign(place, { table: place.table + 1, row: -1 });
    } else if (name === 'tr' && !closes) Object.assign(place, { row: place.row + 1, cell: -1 });
    else if (name === 'tc' && !closes) place.cell += 1;
    else if (name === 'p' && !closes) now = { text: '', style: '' };
    else if (name === 'pStyle') now.style = /w:val="(\w+)"/.exec(attributes)?.[1] ?? '';
    else if (name === 't' && !closes) now.text += textOf(text);
    else if (name === 'br' && !attributes.includes('page')) now.text += '\n';
    else if (name === 'p' && now.text !== '') {
      if (now.style.startsWith('Heading')) under = now.text;
      all.push({ ...now, under, ...(inTable ? place : {}) });
    }
  }
  return all;
}

const all = (xml, pattern) => [...String(xml).matchAll(pattern)].map(([, found]) => found);
const DIRECTIONS = /[\u200e\u200f\u202a-\u202c]/gu;
const cellText = (xml) => textOf(xml).replace(DIRECTIONS, '');

/**
 * The charts of a Word or PowerPoint file, in order: what each draws, and the rows of its workbook without the head.
 * @param {Map<string, Buffer>} files @param {'word' | 'ppt'} folder
 */
export function chartsOf(files, folder) {
  const charts = [];
  for (let number = 1; files.has(`${folder}/charts/chart${number}.xml`); number++) {
    const series = all(files.get(`${folder}/charts/chart${number}.xml`), /<c:ser>(.*?)<\/c:ser>/g),
      points = (xml, tag) => all(all(xml, new RegExp(`<c:${tag}>(.*?)</c:${tag}>`, 'g'))[0], /<c:v>(.*?)<\/c:v>/g),
      values = series.map((xml) => points(xml, 'val').map(Number));
    const sheet = unzipped(files.get(`${folder}/embeddings/chart${number}.xlsx`)).get('xl/worksheets/sheet1.xml');
    // Each point of an indicator's chart, with its series and its day.
    const dated = series
      .filter((xml) => xml.includes('<c:smooth'))
      .flatMap((xml) =>
        points(xml, 'xVal').map((day, at) => [
          `${cellText(points(xml, 'tx')[0])} ${new Date(Date.UTC(1899, 11, 30 + Number(day))).toISOString().slice(0, 10)}`,
          Number(points(xml, 'yVal')[at]),
        ]),
      );
    charts.push({
      drawn:
        dated.length > 0
          ? dated
          : points(series[0], 'cat').map((label, at) => [cellText(label), ...values.map((list) => list[at])]),
      stored: all(sheet, /<row [^>]*>(.*?)<\/row>/g)
        .slice(1)
        .map((row) => [cellText(all(row, /<t>(.*?)<\/t>/g)[0]), ...all(row, /<v>(.*?)<\/v>/g).map(Number)]),
    });
  }
  return charts;
}

/** Each slide's paragraphs outside its table, and its table's rows. @param {Map<string, Buffer>} files */
export function slidesOf(files) {
  const slides = [],
    texts = (xml) => all(xml, /<a:t>(.*?)<\/a:t>/g).map(cellText);
  for (let number = 1; files.has(`ppt/slides/slide${number}.xml`); number++) {
    const xml = String(files.get(`ppt/slides/slide${number}.xml`));
    slides.push({
      texts: texts(xml.replace(/<a:tbl>.*<\/a:tbl>/, '')),
      rows: all(xml, /<a:tr [^>]*>(.*?)<\/a:tr>/g)
        .slice(1)
        .map(texts),
      has_chart: xml.includes('<c:chart '),
    });
  }
  return slides;
}
