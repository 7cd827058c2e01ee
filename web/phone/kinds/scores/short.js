// Ratings on a short scale: a row of numbers or stars for each option.

import { createNumberRow } from '../../controls/number_row.js';
import { listWith } from './list.js';
import { isLong, isNamed } from './ratings.js';

const kind = listWith(createNumberRow);

/** @param {import('../../kinds.js').Item} item */
export const kindOf = (item) => (!isNamed(item) && !isLong(item) ? kind : null);
