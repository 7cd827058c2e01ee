// The report, the strategy, the sheets, the log, all of them in one archive, and the results, fetched with the organiser's key, which stays here, and handed to the browser as
// a file, byte for byte. While a round is open the file says so in its name.

import { fileNameOf } from '../shared/file_name.js';
import { bestMatch } from '../shared/language_choice.js';
import { fileKeyOf, hasStrategy } from '../shared/purpose.js';
import { saveFile } from '../shared/save_file.js';
import { fetchWith } from '../shared/key_request.js';
import { openVotes } from '../shared/store.js';
import { AUDIENCES } from './download_audiences.js';
import { progressId, receive, watchPreparation } from './download_progress.js';
import { printReport } from './print_report.js';
import { documentLanguage, offeredLanguages } from './wording_note.js';

/** @typedef {'votes'|'votes-csv'|'jsonl'|'csv'|'xlsx'|'report'|'plan'|'minutes'|'slides'|'strategy-slides'|'pdf'|'archive'|'agenda'} Format */
/** @typedef {(progress: import('./download_progress.js').Progress) => void} Report */

/** The report and the sheets come in the language of the page, as far as the workshop has it. @type {Record<Format, {address: (lang: string) => string, ending: string, name?: string}>} */
const FILES = {
  votes: { address: (lang) => `votes.xlsx?lang=${lang}`, ending: 'xlsx' },
  'votes-csv': { address: (lang) => `votes.csv?lang=${lang}`, ending: 'csv', name: 'votes' },
  jsonl: { address: () => 'log.jsonl', ending: 'jsonl', name: 'events' },
  csv: { address: (lang) => `log.csv?lang=${lang}`, ending: 'csv', name: 'events' },
  xlsx: { address: (lang) => `log.xlsx?lang=${lang}`, ending: 'xlsx' },
  report: { address: (lang) => `report.html?lang=${lang}`, ending: 'html' },
  plan: { address: (lang) => `strategy.docx?lang=${lang}`, ending: 'docx' },
  'strategy-slides': { address: (lang) => `strategy.pptx?lang=${lang}`, ending: 'pptx', name: 'plan' },
  minutes: { address: (lang) => `minutes.docx?lang=${lang}`, ending: 'docx' },
  slides: { address: (lang) => `slides.pptx?lang=${lang}`, ending: 'pptx' },
  pdf: { address: (lang) => `report.html?lang=${lang}&layout=page`, ending: 'pdf', name: 'report' },
  archive: { address: () => 'hand-over.zip', ending: 'zip' },
  agenda: { address: () => 'agenda.json', ending: 'json' },
};

/** @type {Record<string, string>} */
const PROGRAMS = { xlsx: 'Excel', docx: 'Word', pptx: 'PowerPoint', jsonl: 'JSON Lines' };

/** The label of a format's button; undefined for the report that is printed. @param {Format} format */
export function programOf(format) {
  const { ending } = FILES[format];
  return format === 'pdf' ? undefined : (PROGRAMS[ending] ?? ending.toUpperCase());
}

/** Whether the file is written in one language. @param {Format} format */
export const hasLanguage = (format) => FILES[format].address('').includes('?lang=');

/** Who the file may be passed on to. @param {Format} format */
export const audienceOf = (format) => AUDIENCES[FILES[format].address('').split('?')[0]];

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

  /**
   * @param {string} name of the address under the workshop @param {Report} [report] @param {(count: number) => void} [onHiddenTexts]
   * @returns {Promise<File | string>} the content under the server's name for it, or what went wrong
   */
  async function request(name, report, onHiddenTexts) {
    try {
      const answer = await prepare(name, report);
      if (!answer.ok) return problemIn(await answer.text()) ?? i18n.t('download_failed');
      onHiddenTexts?.(Number(answer.headers.get('Sawt-Hidden-Texts')));
      const content = await (report ? receive(answer, report) : answer.blob());
      const [, file_name = name] = /filename="(.+)"/.exec(answer.headers.get('Content-Disposition') ?? '') ?? [];
      return new File([content], file_name, { type: content.type });
    } catch {
      return i18n.t('download_failed');
    }
  }

  return {
    place: { code, key, i18n },
    load: request,
    /**
     * @param {Format} format @param {import('../shared/store.js').State} state @param {Report} [report]
     * @param {{version?: number, as_adopted?: boolean, is_approved?: boolean, has_annex?: boolean, lang?: string, onHiddenTexts?: (count: number) => void, onDocument?: (file: File, lang: string) => void}} [choices]
     *   the number of an approved version; the plan's first version if it is approved, or else the plan without progress;
     *   the report with its audit annex; listeners for the number of hidden texts in the file, and for a document to read
     * @returns {Promise<string>} what went wrong, or nothing
     */
    async save(
      format,
      state,
      report,
      {
        version,
        as_adopted = false,
        is_approved = false,
        has_annex = true,
        lang = documentLanguage(state.workshop?.languages ?? [], '', i18n.lang),
        onHiddenTexts,
        onDocument,
      } = {},
    ) {
      const { address: addressIn, ending } = FILES[format === 'plan' && !hasStrategy(state) ? 'minutes' : format],
        omits_progress = as_adopted && ['report', 'pdf', 'plan', 'strategy-slides'].includes(format),
        omits_annex = !has_annex && ['report', 'pdf'].includes(format);
      const got = await request(
        addressIn(ending === 'csv' ? csvLanguage(state.workshop?.languages ?? [], lang, i18n.lang) : lang) +
          (version ? `&version=${version}` : '') +
          (omits_progress ? '&as=adopted' : '') +
          (omits_annex ? '&annex=0' : ''),
        report,
        onHiddenTexts,
      );
      if (typeof got === 'string') return got;
      const name = fileNameOf(
        i18n.pick(state.workshop?.title, hasLanguage(format) ? lang : i18n.lang).text,
        i18n.t(fileKeyOf(FILES[format].name ?? format, state)),
        !!version && `v${version}`,
        omits_progress && i18n.t(is_approved ? 'file_name_adopted' : 'file_name_no_progress'),
        openVotes(state).length > 0 && i18n.t('file_name_open'),
        hasLanguage(format) && lang,
      );
      if (hasLanguage(format) && format !== 'csv') onDocument?.(got, lang);
      if (format === 'pdf') await printReport(await got.text(), name);
      else saveFile(got, `${name}.${ending}`);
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

/**
 * A CSV file's separators follow the requested language. A reader whose language the workshop lacks requests it all the same,
 * and gets the workshop's first language with the separators that their spreadsheet program expects.
 * @param {readonly string[]} languages of the workshop @param {string} lang of the file @param {string} page_lang
 */
const csvLanguage = (languages, lang, page_lang) =>
  lang === languages[0] && !bestMatch([page_lang], offeredLanguages(languages)) ? page_lang : lang;

/** @param {string} text */
function problemIn(text) {
  try {
    return JSON.parse(text).error?.text ?? null;
  } catch {
    return null;
  }
}
