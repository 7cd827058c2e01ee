// What organisers take home, read as whoever gets it reads it.

import assert from 'node:assert/strict';

import { request } from '../../support/http.mjs';
import { need } from '../../support/packages.mjs';
import { readCsv } from './recount.mjs';

export const { default: readSheets } = need('read-excel-file/node');

/** One of the downloads. */
export async function bytes(running, path) {
  // The server may close an idle connection while a test reads the previous download.
  const answer = await request(running, `/api/workshops/${running.code}/${path}`, {
    key: running.keys.organiser,
    headers: { connection: 'close' },
  });
  assert.equal(answer.status, 200, path);
  const body = Buffer.from(await answer.arrayBuffer());
  assert.equal(Number(answer.headers.get('content-length')), body.length);
  return { body, type: answer.headers.get('content-type'), name: answer.headers.get('content-disposition') };
}

/** The sheets by their names, each a list of rows. */
export const sheetsOf = async (running, lang = 'en') =>
  new Map(
    (await readSheets((await bytes(running, `log.xlsx?lang=${lang}`)).body)).map(({ sheet, data }) => [sheet, data]),
  );

/** Rows as objects, by the names in the first one. */
export const named = ([header, ...rows]) =>
  rows.map((row) => Object.fromEntries(header.map((name, i) => [String(name).replace('\uFEFF', ''), row[i]])));

export const tableOf = async (running) => named(readCsv(await running.log('csv')));

/** "7/2" and "3" as numbers; what is not exact as it is. */
export function numberOf(wire) {
  const [top, under = '1'] = String(wire).split('/');
  return Number(top) / Number(under);
}
