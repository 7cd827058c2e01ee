// A priority matrix whose scales all fit in a row. The page brings this much for such a vote.

import { createNumberRow } from '../../controls/number_row.js';
import { needsSlider } from '../../controls/scale.js';
import { matrixWith } from './form.js';
import { axesOf } from './places.js';

const kind = matrixWith(() => createNumberRow);

/** @param {import('../../kinds.js').Item} item */
export const kindOf = (item) => (axesOf(item).some(needsSlider) ? null : kind);
