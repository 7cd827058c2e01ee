// Checks a chosen file and renders its pages, with a time limit for each. Every failure is a DeckError.

import { SLIDE_PX } from '../images/encode.js';

/** @typedef {typeof import('./pdf.js').openPdf} OpenPdf */

export const FILE_MB_MAX = 50;
export const PAGE_SECONDS_MAX = 30;
/** Readers look this far for a PDF's first marker. */
const MARKER_BYTES = 1024;

/** A failure that the catalogue has a message for. */
export class DeckError extends Error {
  /** @param {string} key @param {import('../../shared/i18n.js').Args} [args] */
  constructor(key, args = {}) {
    super(key);
    this.key = key;
    this.args = args;
  }
}

/** @param {Uint8Array} bytes */
const textOf = (bytes) => new TextDecoder('latin1').decode(bytes);

/**
 * Web sites and mail programs append text after the end marker. An object there means that the file was cut off, because
 * a linearised or updated PDF has an earlier end marker too.
 * @param {Uint8Array} bytes
 */
function isComplete(bytes) {
  const text = textOf(bytes),
    end = text.lastIndexOf('%%EOF');
  return end >= 0 && !/\d\s{1,9}\d{1,5}\s{1,9}obj\b/.test(text.slice(end));
}

/**
 * @param {Pick<File, 'name' | 'size' | 'arrayBuffer'>} file
 * @returns {Promise<Uint8Array>} its content, if it looks like a whole PDF
 */
export async function readPdf(file) {
  if (/\.(pp[st][xm]?|odp|key)$/i.test(file.name)) throw new DeckError('deck_export_first');
  if (file.size === 0) throw new DeckError('deck_empty');
  if (file.size > FILE_MB_MAX * 2 ** 20) throw new DeckError('deck_too_big', { most: FILE_MB_MAX });
  const buffer = await file.arrayBuffer().catch(() => {
    throw new DeckError('deck_unreadable');
  });
  const bytes = new Uint8Array(buffer);
  const head = textOf(bytes.subarray(0, MARKER_BYTES));
  if (head.startsWith('PK\x03\x04')) throw new DeckError('deck_export_first'); // an office document under another name
  if (!head.includes('%PDF-')) throw new DeckError('deck_not_pdf');
  // pdf.js opens many truncated files, and would render what they lack as blank pages.
  if (!isComplete(bytes)) throw new DeckError('deck_damaged');
  return bytes;
}

/**
 * Rejects with `late` after the time limit, and as soon as the signal aborts.
 * @template Result @param {Promise<Result>} work @param {AbortSignal} signal @param {DeckError} late @returns {Promise<Result>}
 */
function limited(work, signal, late) {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => stop(late), PAGE_SECONDS_MAX * 1000);
    const onAbort = () => stop(new DeckError('cancel'));
    function release() {
      clearTimeout(timer);
      signal.removeEventListener('abort', onAbort);
    }
    /** @param {DeckError} error */
    function stop(error) {
      release();
      reject(error);
    }
    signal.addEventListener('abort', onAbort);
    if (signal.aborted) onAbort();
    work.then(resolve, reject).finally(release);
  });
}

/** @type {Record<string, string>} by the name of the renderer's error */
const OPEN_ERRORS = { PasswordException: 'deck_encrypted', WorkerError: 'deck_no_renderer' };

/**
 * @param {OpenPdf} openPdf
 * @param {Uint8Array} bytes
 * @param {object} job
 * @param {AbortSignal} job.signal
 * @param {(count: number) => number[]} job.choose gets the number of pages, and returns those to render
 * @param {(number: number, canvas: HTMLCanvasElement) => void} job.onPage
 * @returns {Promise<void>}
 */
export async function renderPages(openPdf, bytes, { signal, choose, onPage }) {
  const pdf = openPdf(bytes.slice());
  try {
    const opening = pdf.pages.catch((error) => {
      throw new DeckError(OPEN_ERRORS[error?.name] ?? 'deck_damaged');
    });
    const count = await limited(opening, signal, new DeckError('deck_open_timeout', { seconds: PAGE_SECONDS_MAX }));
    if (count === 0) throw new DeckError('deck_empty');
    for (const page of choose(count)) {
      const rendering = pdf.render(page, SLIDE_PX).catch(() => {
        throw new DeckError('deck_page_failed', { page });
      });
      const late = new DeckError('deck_page_timeout', { page, seconds: PAGE_SECONDS_MAX });
      onPage(page, await limited(rendering, signal, late));
    }
  } finally {
    pdf.close();
  }
}
