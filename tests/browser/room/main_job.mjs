// The rooms of the main job, and what their vote logs must say.

import assert from 'node:assert/strict';

import { readCsv } from './recount.mjs';
import { named, readSheets } from './taken_home.mjs';

export const ROOMS = [
  {
    size: 8,
    lang: 'ar',
    question: 'بماذا يبدأ قطاعنا؟',
    options: [
      'مختبر فحص',
      'مركز تصميم',
      'تدريب مهني',
      'معالجة المياه',
      'علامة جماعية',
      'التصدير',
      'شراء جماعي',
      'شهادة ISO',
    ],
  },
  {
    size: 40,
    lang: 'en',
    question: 'What should our sector do first?',
    options: ['Laboratory', 'Design centre', 'Training', 'Water treatment', 'Brand', 'Export', 'Purchasing', 'Finance'],
  },
];

const sum = (cells) => cells.reduce((total, cell) => total + Number(cell ?? 0), 0);

/** @param {string[]} options @param {Record<string, number>[]} ballots @returns {Record<string, number>} by option id */
export const totalsOf = (options, ballots) =>
  Object.fromEntries(options.map((_, at) => [`o${at + 1}`, sum(ballots.map((points) => points[`o${at + 1}`]))]));

/** Casts one ballot for each voter. The first changes their mind. @returns {Promise<Record<string, number>[]>} the ballots that count */
export async function castBallots(voters) {
  voters[0].cast('priorities', { points: { o8: 3 } });
  await voters[0].settled();
  return voters.map((voter, at) => {
    const points = { [`o${1 + (at % 3)}`]: 3, [`o${4 + (at % 5)}`]: 1 + (at % 2) };
    voter.cast('priorities', { points });
    return points;
  });
}

/** @param {Buffer} workbook @param {{options: string[], ballots: Record<string, number>[], check: string}} vote `check` has the projected check code */
export async function checkVoteLogWorkbook(workbook, { options, ballots, check }) {
  const sheets = await readSheets(workbook),
    { data } = sheets[0],
    totals = Object.values(totalsOf(options, ballots)),
    header = data.find((row) => row.includes(options[0])),
    rows = data.filter(([first]) => typeof first === 'number'),
    columnSums = (some) => options.map((name) => sum(some.map((row) => row[header.indexOf(name)])));
  assert.deepEqual([sheets.length, rows.length], [1, ballots.length]);
  assert.deepEqual(columnSums(rows), totals);
  assert.deepEqual(columnSums([data[data.indexOf(rows.at(-1)) + 1]]), totals, 'the row of totals');
  assert.ok(
    data
      .flat()
      .join()
      .includes(/\w{4}-\w{4}/.exec(check)[0]),
    'the projected check code',
  );
}

/** @param {Buffer} csv @param {{options: string[], ballots: Record<string, number>[]}} vote */
export function checkVoteLogCsv(csv, { options, ballots }) {
  const lines = named(readCsv(String(csv)));
  assert.equal(lines.length, ballots.length * options.length);
  assert.deepEqual(
    options.map((name) => sum(lines.filter(({ option }) => option === name).map(({ counted }) => counted))),
    Object.values(totalsOf(options, ballots)),
  );
}
