// Leads a day with the Space key, and reads the console on the way.

import { afterClosePress } from './people.mjs';

const SPACE = { key: ' ', code: 'Space' };

export const textsOf = (page, where) =>
  page.eval(
    (selector) => [...document.querySelectorAll(selector)].map((node) => node.value ?? node.textContent),
    where,
  );

/** The ids of the options of the vote in the middle of the desk, in the order of the ballot. */
export const optionsOn = (desk) =>
  desk.page.eval(() => [...document.querySelectorAll('.live .bar')].map(({ dataset }) => dataset.option));

/** The next key, each time until the wall or the desk has followed it. */
export function byKeys(desk, stage) {
  const goesOn = (wanted) => desk.keyUntil(SPACE, () => stage.isShowing(wanted));
  const asks = (ask, ...args) => desk.keyUntil({ ...SPACE, stays: true }, () => desk.page.eval(ask, ...args));
  return {
    goesOn,
    async closes() {
      await asks(afterClosePress);
      if ((await desk.page.eval(afterClosePress)) === 'asks') await goesOn({ status: 'closed' });
      else await stage.shows({ status: 'closed' });
    },
    /** Live results are revealed already. */
    async reveals() {
      const isRevealed = () => desk.page.eval(() => !!document.querySelector('.now [data-act="hide"]'));
      if (!(await isRevealed())) await desk.keyUntil(SPACE, isRevealed);
    },
    /** Skips merging where that comes first. */
    async asksWhat() {
      const isOffered = () => desk.page.eval(() => !!document.querySelector('[data-act="merge-skip"]'));
      if (await isOffered()) await desk.presses('merge-skip');
      await asks(() => !!document.querySelector('.next-ballot'));
    },
  };
}
