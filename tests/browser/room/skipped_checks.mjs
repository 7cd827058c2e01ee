// Checks inside a test that some engines cannot make. They are reported as skipped, so that they do not seem to have passed.

const reported = new Set();

/** Prints a line that run_test.sh lists among the expected skips. @param {string} check @param {string} reason */
export function reportSkip(check, reason) {
  const line = `check skipped: ${check} (${reason})`;
  if (!reported.has(line)) console.log(line);
  reported.add(line);
}

/** Whether the engine is Chromium. If not, the check is reported as skipped. @param {{engine: string}} where a page or a suite's place */
export function onlyInChromium({ engine }, check) {
  if (engine !== 'chromium') reportSkip(check, `not possible in ${engine}`);
  return engine === 'chromium';
}

function recorded(page, list, check) {
  if (!page[list]) reportSkip(check, `not possible in ${page.engine}`);
  return page[list] ?? [];
}

/** @returns {string[]} the page's uncaught errors, which WebKit's driver does not report */
export const errorsOf = (page) => recorded(page, 'errors', 'script errors');

/** @returns {string[]} the URLs that the page has requested, which WebKit's driver does not report */
export const requestsOf = (page) => recorded(page, 'requests', 'requested URLs');
