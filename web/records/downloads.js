// The report, the strategy, the sheets, the log, all of them in one archive, and the results, fetched with the organiser's key, which stays here, and handed to the browser as
// a file, byte for byte. While a round is open the file says so in its name.

import { saveFile } from '../shared/save_file.js';
import { fetchWith } from '../shared/shown_key.js';
import { progressId, receive, watchPreparation } from './download_progress.js';

/** @typedef {'jsonl'|'csv'|'xlsx'|'report'|'plan'|'archive'|'agenda'} Format */
/** @typedef {(progress: import('./download_progress.js').Progress) => void} Report */
/** @typedef {{ok: true, text: string} | {ok: false, problem: string}} Fetched */

/** The report and the sheets come in the language of the page, as far as the workshop has it. @type {Record<Format, {address: (lang: string) => string, ending: string}>} */
const FILES = {
  jsonl: { address: () => 'log.jsonl', ending: 'jsonl' },
  csv: { address: (lang) => `log.csv?lang=${lang}`, ending: 'csv' },
  xlsx: { address: (lang) => `log.xlsx?lang=${lang}`, ending: 'xlsx' },
  report: { address: (lang) => `report.html?lang=${lang}`, ending: 'html' },
  plan: { address: (lang) => `plan.docx?lang=${lang}`, ending: 'docx' },
  archive: { address: () => 'hand-over.zip', ending: 'zip' },
  agenda: { address: () => 'agenda.json', ending: 'agenda.json' },
};

/** @param {{code: string, key: string, i18n: import('../shared/i18n.js').I18n}} place */
export function createDownloads({ code, key, i18n }) {
  /** Resolves once the server has prepared the file. @param {string} name @param {Report} [report] */
  async function prepare(name, report) {
    const base = `/api/workshops/${code}`,
      init = { headers: { 'Accept-Language': i18n.lang } };
    if (!report) return fetchWith(key, `${base}/${name}`, init);
    const id = progressId(),
      stop = watchPreparation(`${base}/export-progress?id=${id}`, report);
    return fetchWith(key, `${base}/${name}${name.includes('?') ? '&' : '?'}progress=${id}`, init).finally(stop);
  }

  /** @param {string} name of the address under the workshop @param {Report} [report] @returns {Promise<File | string>} the content under the server's name for it, or what went wrong */
  async function request(name, report) {
    try {
      const answer = await prepare(name, report);
      if (!answer.ok) return problemIn(await answer.text()) ?? i18n.t('download_failed');
      const content = await (report ? receive(answer, report) : answer.blob());
      const [, file_name = name] = /filename="(.+)"/.exec(answer.headers.get('Content-Disposition') ?? '') ?? [];
      return new File([content], file_name, { type: content.type });
    } catch {
      return i18n.t('download_failed');
    }
  }

  return {
    /** @param {string} name @returns {Promise<Fetched>} */
    async load(name) {
      const got = await request(name);
      return typeof got === 'string' ? { ok: false, problem: got } : { ok: true, text: await got.text() };
    },
    /** @param {Format} format @param {boolean} open a round is open just now @param {Report} [report] @param {boolean} [as_adopted] the plan, where the file has it, without later status and news @returns {Promise<string>} what went wrong, or nothing */
    async save(format, open, report, as_adopted = false) {
      const { address: addressIn, ending } = FILES[format],
        omits_progress = as_adopted && (format === 'report' || format === 'plan');
      const got = await request(addressIn(i18n.lang) + (omits_progress ? '&as=adopted' : ''), report);
      if (typeof got === 'string') return got;
      saveFile(got, fileName(code, omits_progress ? `adopted.${ending}` : ending, open, new Date()));
      return '';
    },
    /** @param {string} format @param {string} item @param {number} round @returns {Promise<string>} what went wrong, or nothing */
    async saveBallots(format, item, round) {
      const got = await request(`ballots?${new URLSearchParams({ format, item, round: `${round}`, lang: i18n.lang })}`);
      if (typeof got === 'string') return got;
      // Not as text, so that no browser adds ".txt" to the name.
      saveFile(new Blob([got], { type: 'application/octet-stream' }), got.name);
      return '';
    },
  };
}

/** @param {string} code @param {string} ending @param {boolean} open @param {Date} at */
export function fileName(code, ending, open, at) {
  const two = (/** @type {number} */ n) => String(n).padStart(2, '0');
  const time = `${at.getFullYear()}-${two(at.getMonth() + 1)}-${two(at.getDate())}-${two(at.getHours())}${two(at.getMinutes())}`;
  return `sawt-${code}-${time}${open ? '-open' : ''}.${ending}`;
}

/** @param {string} text */
function problemIn(text) {
  try {
    return JSON.parse(text).error?.text ?? null;
  } catch {
    return null;
  }
}
