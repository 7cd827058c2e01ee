// What axe finds on a page as it is, once that has come to rest.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { top } from '../../support/packages.mjs';
import { settle } from './settle.mjs';
import { onlyInChromium } from './skipped_checks.mjs';

/** A page loads the minified script in half the time. */
const axeSource = () => readFileSync(join(top, 'web/node_modules/axe-core/axe.min.js'), 'utf8');

const everything = { type: 'tag', values: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'] };

/** What another theme may change. */
export const colours = { type: 'rule', values: ['color-contrast', 'link-in-text-block'] };

/** One line each: the rule, the element, and why. */
export async function violations(page, rules = everything) {
  if (!(await page.eval(() => typeof window.axe === 'object'))) await page.run(axeSource());
  await settle(page); // text that is still fading in has too little contrast
  return page.eval(async (runOnly) => {
    const run = async (scope, only) =>
      (await window.axe.run(scope, { resultTypes: ['violations'], elementRef: true, runOnly: only })).violations;
    // Any control can be halfway under a sticky bar at some scroll position, so it is measured again in the middle of the window.
    async function isTooSmallInView(element) {
      const { scrollX: left, scrollY: top } = window,
        box = element.getBoundingClientRect();
      scrollBy({ top: box.top + box.height / 2 - innerHeight / 2, behavior: 'instant' });
      const found = await run(element, ['target-size']);
      scrollTo({ left, top, behavior: 'instant' });
      return found.length > 0;
    }
    const lines = [];
    for (const { id, nodes } of await run(document, runOnly))
      for (const { element, target, failureSummary } of nodes)
        if (id !== 'target-size' || !element || (await isTooSmallInView(element)))
          lines.push(`${id}: ${target.join(' ')}: ${failureSummary.replace(/\s+/g, ' ')}`);
    return lines;
  }, rules);
}

/** For a test that runs in every engine: only Chromium's driver can load axe, and the others report a skip. */
export const violationsWherePossible = async (page) => (onlyInChromium(page, 'accessibility') ? violations(page) : []);
