// What axe finds on a page as it is, once that has come to rest.

import { until } from '../../support/until.mjs';
import { axeSource } from '../engines/index.mjs';

/** What has begun to move comes to rest, and the font is there. */
export const settle = (page) =>
  until('the page is at rest', () =>
    page.eval(
      () =>
        document.fonts.status === 'loaded' &&
        document
          .getAnimations()
          // Firefox never starts a transition inside a closed <details>.
          .filter(({ effect }) => effect?.target?.checkVisibility?.() !== false)
          .every(
            ({ playState, effect }) => playState !== 'running' || effect?.getComputedTiming().iterations === Infinity,
          ),
    ),
  );

const everything = { type: 'tag', values: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'] };

/** What another theme may change. */
export const colours = { type: 'rule', values: ['color-contrast', 'link-in-text-block'] };

/** One line each: the rule, the element, and why. */
export async function violations(page, rules = everything) {
  if (!(await page.eval(() => typeof window.axe === 'object'))) await page.run(axeSource());
  await settle(page); // text that is still fading in has too little contrast
  return page.eval(async (runOnly) => {
    const { violations: found } = await window.axe.run(document, { resultTypes: ['violations'], runOnly });
    return found.flatMap(({ id, nodes }) =>
      nodes.map(({ target, failureSummary }) => `${id}: ${target.join(' ')}: ${failureSummary.replace(/\s+/g, ' ')}`),
    );
  }, rules);
}

/** For a test that runs in every engine: only Chromium's driver can load axe. */
export const violationsWherePossible = async (page) => (page.run ? violations(page) : []);
