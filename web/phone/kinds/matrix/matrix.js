// A priority matrix with scales of any length.

import { createNumberRow } from '../../controls/number_row.js';
import { needsSlider } from '../../controls/scale.js';
import { createSlider } from '../../controls/slider.js';
import { matrixWith } from './form.js';

export { words } from '#words/phone/kinds+phone/matrix';

const kind = matrixWith((axis) => (needsSlider(axis) ? createSlider : createNumberRow));

export const kindOf = () => kind;
