// Who this phone is: the workshop's code from the address, and the token, group and language that it keeps.

import { openStorage } from '../shared/storage.js';
import { cleanPasted } from '../shared/text_input.js';

const query = new URLSearchParams(location.search);

/** What the QR picture held besides the six digits, as the end of a query. */
export const long_code = query.get('long') ? `&long=${cleanPasted(query.get('long') ?? '')}` : '';

/** Languages and the like, the same for all workshops. */
export const settings = openStorage('sawt.');

export const tabletOfAddress = () => cleanPasted(new URLSearchParams(location.hash.slice(1)).get('tablet') ?? '');

/** The key of a tablet that goes round: it votes for one person after the other. */
export const tablet = tabletOfAddress();

/** @param {string} code what belongs to one workshop; whoever has the tablet is not whose phone it is */
export const namespaceOf = (code) => `sawt.${code}.${tablet && 'tablet.'}`;

/** @returns {string|null} the six digits of the address */
export function codeOfAddress() {
  return /^\/(\d{6})\/?$/.exec(location.pathname)?.[1] ?? null;
}

/** The catalogue that the page came with: the browser's nearest, as the server found. */
export const page_lang = /** @type {import('../shared/wire.js').Lang} */ (document.documentElement.lang);
