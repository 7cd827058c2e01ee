// Reads a chosen document or the clipboard for the agenda's reader.

import { loaded, problemText } from './file_problem.js';

const HTML_LENGTH_MAX = 5_000_000;

/**
 * Throws an error with a translated message.
 * @param {I18n} i18n @param {File} file @param {AbortSignal} signal
 * @returns {Promise<{text: string} | import('../roster/table_file.js').Table>}
 */
export async function contentOfDocument(i18n, file, signal) {
  const found = await (await loaded(i18n, import('./file_reader.js'))).openDocument(file, signal);
  if ('problem' in found) throw new Error(problemText(i18n, found));
  return found;
}

/** @param {string} html @param {string} plain @returns {Promise<string>} the plain text if the HTML adds nothing or cannot be read */
export async function textOfClipboard(html, plain) {
  const reader = html !== '' && html.length <= HTML_LENGTH_MAX && (await import('./html.js').catch(() => null));
  return (reader && reader.outlineOfHtml(html)) || plain;
}
