// Keeps a screenshot and the errors of each page of a failed test.

import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';

import { top } from '../../support/packages.mjs';
import { timeLimit } from '../../support/time_limit.mjs';

/** @typedef {import('node:test').TestContext} TestContext */

/** @type {WeakMap<TestContext, any[]>} */
const pages = new WeakMap();
let saved = 0;

const folder = join(top, 'build/browser/failures', basename(process.argv[1], '.test.mjs'));
const clear = () => rmSync(folder, { recursive: true, force: true });
clear();
process.once('exit', (code) => {
  if (code === 0) clear();
  else if (saved > 0) console.log(`Screenshots and page errors: ${folder}`);
});

/** Remembers the pages that a browser context opens, and returns the context. @param {TestContext} t @param {any} context */
export function watchPages(t, context) {
  const open = context.page.bind(context);
  context.page = async (...args) => {
    const page = await open(...args);
    pages.set(t, [...(pages.get(t) ?? []), page]);
    return page;
  };
  return context;
}

/** @param {TestContext} t @param {TestContext} [owner] the test that opened the pages, if `t` is its subtest */
export async function savePagesIfFailed(t, owner = t) {
  if (t.passed || !t.name) return;
  for (const page of pages.get(owner) ?? []) {
    const path = join(folder, `${++saved}-${t.name.replace(/\W+/g, '-').slice(0, 80)}`);
    mkdirSync(folder, { recursive: true });
    const problems = await Promise.race([
      page.screenshot(`${path}.png`, { animations: 'allow', caret: 'initial' }).then(
        () => [],
        (error) => [`No screenshot: ${error.message}`],
      ),
      pause(timeLimit(5000), ['No screenshot: the page does not respond'], { ref: false }),
    ]);
    const errors = [...(page.errors ?? ['This engine does not report errors.']), ...(page.console_errors ?? [])];
    writeFileSync(`${path}.txt`, [`${t.name} (${page.engine})`, ...problems, 'Page errors:', ...errors, ''].join('\n'));
  }
}
