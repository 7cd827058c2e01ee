// The part that comes with the page when the open vote's note has an address, so that it is a link from the first paint.

import { decorate } from './links.js';

// Parts run just before the page draws its first ballot.
queueMicrotask(() => decorate(document.body));

export { decorate };
