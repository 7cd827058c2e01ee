// The oldest browsers that each page supports. The bundler lowers scripts and styles to them, tests/docs/browsers.test.mjs checks
// the packed pages against them, and docs/install.md states them.

/** @typedef {{Safari: string, iOS: string, Chrome: string, Firefox: string}} Browsers */

/** Set by `:is()`, `:not()` with a list, `inset` and flex gaps. phone/head.js turns older ones away. @type {Browsers} */
const PHONES = { Safari: '14.1', iOS: '14.5', Chrome: '88', Firefox: '84' };
/** Set by `DecompressionStream` in Safari, `subgrid` in Chrome and `:has()` in Firefox. @type {Browsers} */
const COMPUTERS = { Safari: '16.4', iOS: '16.4', Chrome: '117', Firefox: '121' };

/**
 * By folder of web/. The assistant's page and the remote control run the console's script, so that is built for phones. Only
 * the console loads the bundles of `on_demand`.
 * @type {Record<string, Browsers>}
 */
export const BROWSERS = {
  phone: PHONES,
  desk: PHONES,
  help: PHONES,
  on_demand: COMPUTERS,
  stage: COMPUTERS,
  records: COMPUTERS,
  check: COMPUTERS,
};

/** For esbuild. Every page keeps to ES2020, so that most of it also works in older browsers. @param {Browsers} browsers */
export const targetOf = (browsers) => [
  'es2020',
  ...Object.entries(browsers).map(([name, version]) => name.toLowerCase() + version),
];

/**
 * Lowers what esbuild leaves: it repeats a declaration with `vh` before one with `dvh`, and gives `@media not` its media type.
 * @param {string} css minified
 */
export const lowerStyle = (css) =>
  css
    .replace(/(?<=[{;])[a-z][\w-]*:[^{};]*\ddvh[^{};]*/g, (rule) => `${rule.replaceAll('dvh', 'vh')};${rule}`)
    .replace(/@media not ?(\([^()]*\))\{/g, '@media not all and $1{');
