// Ratings on a long scale: a slider for each option.

import { createSlider } from '../../controls/slider.js';
import { listWith } from './list.js';
import { isLong, isNamed } from './ratings.js';

const kind = listWith(createSlider);

/** @param {import('../../kinds.js').Item} item */
export const kindOf = (item) => (!isNamed(item) && isLong(item) ? kind : null);
