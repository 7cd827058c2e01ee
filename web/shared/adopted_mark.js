// The mark of an adopted option on every screen: a tick in a filled circle. `.bar-sign` in bars.css gives it its size and colours.

import { svg } from './dom.js';

export const MARK_BOX = '-12 -12 24 24';
export const MARK_RADIUS = 12;
export const MARK_TICK = 'M-5.5 0.5l3.8 3.8 7.2-8';

export const adoptedMarkElement = () =>
  svg(
    'svg',
    { class: 'bar-sign', viewBox: MARK_BOX },
    svg('circle', { r: MARK_RADIUS }),
    svg('path', { d: MARK_TICK }),
  );
