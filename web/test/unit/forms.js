// The forms of every method as the program's own table has them, for tests that make items of their own.

import { readFileSync } from 'node:fs';

import { chartLayoutOf } from '../../shared/chart_layout.js';

const table = readFileSync(new URL('../../../server/record/counting/methods.inc', import.meta.url), 'utf8');

/** The server ranks a selection, and not a poll. */
const chartFor = (method, params, option_count, ranked) => ({ ...chartLayoutOf(method, params, option_count), ranked });

/** By method, with its default parameters and purpose. @type {Record<string, import('../../shared/wire.js').Form & {decides: boolean}>} */
export const forms = Object.fromEntries(
  [...table.matchAll(/^SAWT_METHOD\((\w+), (\w+), (\w+), "(\w+)", (\w+), (\w+)/gm)].map(
    ([, method, ballot, result, unit, shares, decides]) => [
      method,
      /** @type {any} */ ({
        ballot,
        result,
        unit,
        shares: shares === 'true',
        decides: decides === 'true',
        chart: chartFor(method, {}, 0, decides === 'true'),
      }),
    ],
  ),
);

/** A closed vote as the server reports it. Its options are A, B and C unless `fields` has others. */
export function closedVote(method, fields = {}) {
  const {
    options = ['A', 'B', 'C'].map((id) => ({ id, text: id })),
    params = {},
    decides = forms[method].decides,
  } = fields;
  const form = { ...forms[method], chart: chartFor(method, params, options.length, decides && !fields.in_favour) };
  return {
    id: 'v',
    kind: 'vote',
    title: 'Q',
    status: 'closed',
    round: 1,
    method,
    options,
    params,
    decides,
    form,
    ...fields,
  };
}
