// Rating each option by itself. There are three forms, and the page brings only the one that the open vote needs.

import { kindOf as long } from './long.js';
import { kindOf as named } from './named.js';
import { kindOf as short } from './short.js';

export { words } from '#words/phone/kinds+phone/scores';

/** @param {import('../../kinds.js').Item} item */
export const kindOf = (item) => named(item) ?? long(item) ?? short(item);
