// A test with the option `long: true` is left to `./dev test extended`. `./dev test` sets SAWT_SHORT=1, and leaves it out.

import { test as runTest } from 'node:test';

export const isShort = process.env.SAWT_SHORT === '1';

/** @type {typeof runTest} */
export const test = (name, options, ...rest) =>
  isShort && options?.long ? undefined : runTest(name, options, ...rest);
