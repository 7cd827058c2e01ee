// What the connection check has found about one address, and the line that says so.

import { el, setAttr, setText } from '../../shared/dom.js';
import { setIcon } from '../../shared/icons.js';

/** @typedef {import('./admin_api.js').Connection['addresses'][number]} Address */

/** @param {Address | undefined} address @returns {'offline' | 'local' | null} why no phone can reach it */
export function problemOf(address) {
  if (!address) return 'offline';
  return /^(127\.|\[::1\])/.test(new URL(address.url).hostname) ? 'local' : null;
}

/** @param {string} url */
export function portOf(url) {
  const { port, protocol } = new URL(url);
  return port || (protocol === 'https:' ? '443' : '80');
}

/** @param {import('../../shared/i18n.js').I18n} i18n @param {string} untested the message until a phone arrives */
export function createConnectionResult(i18n, untested) {
  const symbol = el('span');
  const text = el('span');
  const root = el('p', { class: 'connection-result', role: 'status' }, symbol, text);
  return {
    root,
    /** @param {Address | undefined} address */
    update(address) {
      const problem = problemOf(address);
      const state = problem ?? (address?.reached ? 'reached' : 'untested');
      setAttr(root, 'data-connection', state);
      setIcon(symbol, problem ? 'warn' : state === 'reached' ? 'check' : 'clock');
      setText(text, i18n.t(state === 'untested' ? untested : `conn_${state}`));
    },
  };
}
