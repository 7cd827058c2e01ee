// The HTTP requests that create, copy, archive and delete workshops. Each rejects with an ApiError whose message is
// in the page's language.

import { nearby } from '../../shared/page_keys.js';
import { callWalls } from '../../shared/remote.js';
import { saveFile } from '../../shared/save_file.js';
import { fetchWith, unveiled } from '../../shared/shown_key.js';

/** @typedef {import('../../shared/wire.js').T} T */
/** @typedef {'template' | 'repeat'} CopyAs whether options that came from participants are removed or kept */
/** @typedef {{code: string, keys: Record<string, string>}} Access */
/** @typedef {Access & {title: T, sample: boolean, archived: boolean, created: number, rehearsal_of?: string}} Listed */
/** @typedef {string | Uint8Array<ArrayBuffer>} Body */
/** @typedef {ReturnType<typeof createAdminApi>} AdminApi */

export class ApiError extends Error {
  /** @param {string} message @param {string} [reason] the server's stable reason; empty if it did not answer */
  constructor(message, reason = '') {
    super(message);
    this.reason = reason;
  }
}

/** @param {import('../../shared/i18n.js').I18n} i18n @param {string} admin_key */
export function createAdminApi(i18n, admin_key) {
  /** @param {string} key @param {string} path under /api/workshops @param {Body} [body] makes it a POST */
  async function request(key, path, body) {
    const headers = { 'Accept-Language': i18n.lang, 'Content-Type': 'application/json' };
    const init = body === undefined ? { headers } : { headers, method: 'POST', body };
    const answer = await fetchWith(key, `/api/workshops${path}`, init).catch(() => {
      throw new ApiError(i18n.t('no_answer'));
    });
    if (answer.ok) return answer;
    const { error } = await answer.json().catch(() => ({}));
    if (answer.status === 401) throw new ApiError(i18n.t('lobby_key'), 'wrong-key');
    throw new ApiError(error?.text ?? i18n.t('no_answer'), error?.reason);
  }

  /** @param {Body} [body] @returns {Promise<any>} */
  const asAdmin = async (body) => unveiled(admin_key, await (await request(admin_key, '', body)).json());
  /** @param {Access} workshop @param {string} path @param {string} [body] */
  const asFacilitator = ({ code, keys }, path, body) => request(keys.facilitator, `/${code}/${path}`, body);

  return {
    /** @returns {Promise<Listed[]>} the newest first */
    list: async () => /** @type {Listed[]} */ ((await asAdmin()).workshops).sort((a, b) => b.created - a.created),
    /** @param {Body} agenda JSON text, or a file's bytes for the server to decode @returns {Promise<Access>} */
    create: (agenda) => asAdmin(agenda),
    /** @param {{copy: string, id: string, as?: CopyAs, title?: T, rehearsal?: boolean}} wanted @returns {Promise<Access>} */
    copy: (wanted) => asAdmin(JSON.stringify(wanted)),
    /** @param {Access} workshop @param {boolean} archived */
    setArchived: (workshop, archived) => asFacilitator(workshop, archived ? 'archive' : 'unarchive', '{}'),
    /** @param {string} code @param {string} again the code as the user confirmed it */
    remove: (code, again) => request(admin_key, `/${code}/delete`, JSON.stringify({ again })),
    /** @param {Access} workshop @returns {Promise<Record<string, unknown>>} */
    agenda: async (workshop) => (await asFacilitator(workshop, 'agenda.json')).json(),
    /** @param {Access} workshop @param {object} agenda */
    replaceAgenda: (workshop, agenda) => asFacilitator(workshop, 'agenda.json', JSON.stringify(agenda)),
    /** @param {Access} workshop @param {string} path @param {string} ending of the file's name */
    async download(workshop, path, ending) {
      saveFile(await (await asFacilitator(workshop, path)).blob(), `sawt-${workshop.code}${ending}`);
    },
  };
}

/** @param {'desk' | 'stage' | 'records'} page @param {Access} workshop */
export function pageAddress(page, { code, keys }) {
  const key = { desk: keys.facilitator, stage: keys.stage, records: keys.organiser }[page];
  return nearby(`/${page}/${code}#key=${key}`) ?? '';
}

/** Opens a workshop's console here, and its projector view in an idle projector window. @param {Access} workshop */
export function openWorkshop(workshop) {
  callWalls(pageAddress('stage', workshop));
  location.assign(pageAddress('desk', workshop));
}
