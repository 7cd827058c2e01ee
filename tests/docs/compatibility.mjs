// Finds what a packed script or style sheet uses and the given browsers lack.

import { need } from '../support/packages.mjs';

const { Linter } = need('eslint'),
  compat = need('eslint-plugin-compat'),
  doiuse = need('doiuse'),
  postcss = need('postcss');

/** @typedef {import('../../web/build/browsers.mjs').Browsers} Browsers */

/** Scripts go on without these. */
const GUARDED =
  `BroadcastChannel ClipboardItem Intl.DisplayNames Intl.Segmenter navigator.userActivation navigator.vibrate
  navigator.wakeLock requestIdleCallback trustedTypes`.split(/\s+/);

/** Pages stay usable without these, provided that they pass `fallbackFaults`. The names are those of caniuse.com. */
const OPTIONAL_STYLES = `css-container-queries css-container-query-units css-containment css-focus-visible css-has
  css-overscroll-behavior css-paged-media css-resize css-scrollbar css-touch-action css3-cursors css3-cursors-grab
  css3-cursors-newer extended-system-fonts text-size-adjust viewport-unit-variants`.split(/\s+/);

/** Safari 16.4 has all that the rules here test besides the tools' own. @param {Browsers} browsers */
const isRecent = ({ Safari }) => parseFloat(Safari) >= 16.4;

/** @param {Browsers} browsers */
const queryOf = (browsers) => Object.entries(browsers).map(([name, version]) => `${name} >= ${version}`);

/** @param {string} script @param {Browsers} browsers @returns {string[]} */
export function scriptFaults(script, browsers) {
  const is_recent = isRecent(browsers);
  const messages = new Linter().verify(script, {
    plugins: { compat },
    languageOptions: { globals: need('globals').browser },
    linterOptions: { noInlineConfig: true },
    settings: { browsers: queryOf(browsers), polyfills: GUARDED, lintAllEsApis: true, ignoreConditionalChecks: true },
    rules: {
      'compat/compat': 'error',
      // Only the names of methods are known here, so this lists those that no other object is likely to have.
      'no-restricted-syntax': [
        'error',
        `CallExpression[callee.property.name=/^(toSorted|toReversed|toSpliced${is_recent ? '' : '|at|findLast|findLastIndex|requestSubmit'})$/]`,
        // The plugin's data lacks the static methods of this class.
        ...(is_recent ? [] : ['CallExpression[optional=false][callee.object.name="AbortSignal"]']),
        // Chrome before 91 fails on this.
        ...(is_recent ? [] : ['ChainExpression CallExpression > SpreadElement:not(:last-child)']),
      ],
    },
  });
  const lines = script.split('\n');
  return messages.map(
    ({ message, line, column }) => `${message} At: ${lines[line - 1].slice(Math.max(0, column - 30), column + 49)}`,
  );
}

/** What an old browser would drop along with an optional feature. @param {import('postcss').Root} root @returns {string[]} */
function fallbackFaults(root) {
  const faults = [];
  root.walkRules(({ selector, selectors }) => {
    // :is() skips a selector that it does not know.
    const is_new = selectors.map((one) => /:(has|focus-visible)/.test(one.replace(/:is\(.*\)/, '')));
    if (is_new.includes(true) && is_new.includes(false)) faults.push(`the whole list is dropped: ${selector}`);
  });
  root.walkDecls((rule) => {
    if (/\d[dsl]v[hwbi]/.test(rule.value) && rule.prev()?.prop !== rule.prop) faults.push(`no fallback: ${rule}`);
  });
  root.walkAtRules('media', ({ params }) => {
    if (/[<>]|\b(not|or) ?\(/.test(params)) faults.push(`level 4 media query: ${params}`);
  });
  return faults;
}

/** @param {string} style @param {Browsers} browsers @returns {Promise<string[]>} */
export async function styleFaults(style, browsers) {
  const faults = [];
  const onFeatureUsage = ({ feature, featureData }) =>
    featureData.missing && faults.push(`${feature} is not supported`);
  const plugin = doiuse({ browsers: queryOf(browsers), ignore: OPTIONAL_STYLES, onFeatureUsage }),
    { root } = await postcss([plugin]).process(style, { from: undefined });
  return isRecent(browsers) ? faults : [...faults, ...fallbackFaults(root)];
}
