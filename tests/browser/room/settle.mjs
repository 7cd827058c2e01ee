// Waits until a page has finished what it has begun. The page cannot know of a message that the server has yet to send, so wait for
// the expected content first.

import { until } from '../../support/until.mjs';

/** Runs in the page. @returns {Promise<string>} what is still going on, or "" if nothing was for two frames */
async function unfinished() {
  // Firefox never starts a transition inside a closed <details>.
  const isMoving = ({ playState, effect }) =>
    playState === 'running' &&
    effect?.getComputedTiming().iterations !== Infinity &&
    effect?.target?.checkVisibility?.() !== false;
  for (let frames = 0; ; frames++) {
    if (document.documentElement.dataset.unsettled) return 'a module, request or render (web/shared/pending.js)';
    if (document.fonts.status !== 'loaded') return 'a font';
    if ([...document.images].some(({ complete, loading }) => !complete && loading !== 'lazy')) return 'an image';
    if (document.getAnimations().some(isMoving)) return 'a transition';
    // Resize observers and Preact's effects run within these frames. A hidden page has none.
    if (frames === 2 || document.hidden) return '';
    await new Promise((resolve) => requestAnimationFrame(resolve));
  }
}

export const settle = (page) =>
  until('the page has settled', async () => (await page.eval(unfinished)) === '', {
    tell: () => page.eval(unfinished),
  });
