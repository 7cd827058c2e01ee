// Every document of a recorded meeting, as the text that is stored.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';

import { Shim } from '../faults/shim.mjs';
import { unzipped } from '../plan/word_file.mjs';
import { admin, call, readJson, request } from '../support/http.mjs';
import { runCommand } from '../support/program.mjs';
import { startProcess } from '../support/server.mjs';
import { serverNow } from '../support/server_clock.mjs';
import { htmlText } from './html_text.mjs';
import { slidesText, wordText, workbookText } from './office_text.mjs';

/** What is overdue depends on the day, and printed times on the zone. */
const TODAY = Date.parse('2027-09-01T10:00:00Z');
export const ZONE = 'EET-2';

const DIRECTION_MARKS = /[\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069\ufeff]/gu;

/** JSON with each object or list on one line, if that is short enough. */
function jsonText(value, indent = '') {
  const line = JSON.stringify(value);
  if (line.length <= 160 || typeof value !== 'object') return line;
  const is_list = Array.isArray(value),
    members = Object.entries(value).map(
      ([key, member]) => `${indent} ${is_list ? '' : `"${key}": `}${jsonText(member, `${indent} `)}`,
    );
  return `${is_list ? '[' : '{'}\n${members.join(',\n')}\n${indent}${is_list ? ']' : '}'}`;
}

export async function serve(t, { archive, code }, path) {
  const data = join(path, 'data');
  execFileSync('tar', ['-xzf', archive, '--no-same-owner', '-C', path]);
  const clock = new Shim(data, join(path, 'clock'));
  clock.setClock(TODAY - serverNow());
  clock.close();
  const { ready } = await startProcess(t, ['--data', data], { env: { ...clock.env, TZ: ZONE } });
  const { workshops } = await (await admin(ready, 'workshops')).json(),
    review = workshops.find(({ review_of }) => review_of)?.code,
    find = (test) => ({ listen: ready.listen, ...ready.workshops.find(test) });
  return {
    ...find((one) => (code ? one.code === code : one.code !== review)),
    ready,
    review: review && find((one) => one.code === review),
  };
}

export const jointReport = async (ready, lang) =>
  Buffer.from(await (await admin(ready, `projects.docx?lang=${lang}`)).arrayBuffer());

export async function download(workshop, route) {
  const response = await call(workshop, route);
  assert.equal(response.status, 200, route);
  return Buffer.from(await response.arrayBuffer());
}

/** @param {Map<string, Buffer>} archive the files of the ZIP export */
async function documentsIn(workshop, lang, archive, has_cards) {
  const file = (name) => download(workshop, `${name}?lang=${lang}`),
    published = await request(workshop, `/plan/${workshop.code}?lang=${lang}`),
    // Until the plan is shown on the projector, only the archive has its page.
    plan_page = published.ok ? await published.text() : archive.get(`sawt-${workshop.code}/plan-${lang}.html`);
  const has_strategy = archive.has(`sawt-${workshop.code}/strategy-${lang}.docx`),
    minutes = wordText(await file('minutes.docx')),
    word = has_strategy ? wordText(await file('strategy.docx')) : minutes,
    report = htmlText(await file('report.html')),
    one_page = htmlText(await download(workshop, `report.html?layout=page&lang=${lang}`));
  return {
    ...(minutes !== word && { minutes }),
    report,
    ...(one_page !== report && { one_page }),
    word,
    slides: slidesText(await file('slides.pptx')),
    ...(minutes !== word && { strategy_slides: slidesText(await file('strategy.pptx')) }),
    workbook: await workbookText(await file('log.xlsx')),
    vote_log: await workbookText(await file('votes.xlsx')),
    plan_page: htmlText(plan_page),
    ...(has_cards && { attendance: await workbookText(await file('attendance.xlsx')) }),
  };
}

/** The Word files of `editions`. With `report_dates`, also the strategy as adopted and a progress report for each date. */
async function historyIn(workshop, lang, { report_dates, editions }) {
  const routes = { ...editions, ...(report_dates && { adopted: 'strategy.docx?as=adopted' }) },
    texts = {};
  for (const date of report_dates ?? []) routes[`progress_${date}`] = `progress.docx?date=${date}`;
  for (const [name, route] of Object.entries(routes))
    texts[name] = wordText(await download(workshop, `${route}&lang=${lang}`));
  if (workshop.review) {
    texts.review_minutes = wordText(await download(workshop.review, `minutes.docx?lang=${lang}`));
    texts.joint_report = wordText(await jointReport(workshop.ready, lang));
  }
  return texts;
}

/** In each format, the ballots of the first vote that it can hold. */
async function ballotFiles(workshop) {
  const { items } = await readJson(workshop, 'results'),
    parts = [];
  for (const format of ['blt', 'preflib', 'pabulib', 'abif'])
    for (const { id } of items) {
      const response = await call(workshop, `ballots?format=${format}&item=${id}`),
        text = await response.text();
      if (!response.ok) continue;
      parts.push(`== ${format} of ${id}\n${text}`);
      break;
    }
  return parts.join('\n');
}

/**
 * @param {import('node:test').TestContext} t
 * @param {{archive: string, code?: string, report_dates?: string[], editions?: Record<string, string>}} meeting a data folder as a .tar.gz, and the workshop in it if there are several
 * @param {string} folder a temporary one, for the data
 * @returns {Promise<Map<string, string>>} by file name
 */
export async function outputsOf(t, meeting, folder) {
  const workshop = await serve(t, meeting, folder),
    agenda = await readJson(workshop, 'agenda.json'),
    has_cards = agenda.settings?.admission === 'cards',
    archive = unzipped(await download(workshop, 'hand-over.zip')),
    log = await download(workshop, 'log.jsonl'),
    verified = runCommand(['verify', '-', '--key', workshop.log_key], {
      input: log,
      env: { ...process.env, TZ: ZONE },
    });
  const texts = {
    'log.jsonl': String(log),
    'log.csv': String(await download(workshop, 'log.csv')),
    'votes.csv': String(await download(workshop, 'votes.csv')),
    'agenda.json': jsonText(agenda),
    'comparison.json': jsonText(await readJson(workshop, 'comparison.json')),
    'archive.txt': [...archive.keys(), '', archive.get(`sawt-${workshop.code}/READ-ME.txt`)].join('\n'),
    'ballot_files.txt': await ballotFiles(workshop),
    'verify.txt': `${verified.stdout}${verified.stderr}[exit status ${verified.status}]`,
  };
  for (const lang of ['en', 'ar'].filter((each) => agenda.languages.includes(each))) {
    const documents = {
      ...(await documentsIn(workshop, lang, archive, has_cards)),
      ...(await historyIn(workshop, lang, meeting)),
    };
    for (const [name, text] of Object.entries(documents)) texts[`${name}.${lang}.txt`] = text;
  }
  const readable = (text) => `${text.replace(DIRECTION_MARKS, '').replaceAll('\r\n', '\n').trimEnd()}\n`;
  return new Map(Object.entries(texts).map(([name, text]) => [name, readable(text)]));
}
