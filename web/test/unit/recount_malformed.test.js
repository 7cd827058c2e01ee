// The ballots that the server refuses: two programs that share no line have to agree on each.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { describe, it } from 'node:test';

import { isValid } from '../../recount/round.js';

const table = JSON.parse(
  readFileSync(new URL('../../../tests/counting/malformed_ballots.json', import.meta.url), 'utf8'),
);

describe('a malformed ballot', () => {
  for (const { method, params, options, ballots } of table) {
    it(`of ${method} is invalid ${JSON.stringify(params)}`, () => {
      const item = { method, params, options: options.map((id) => ({ id })) };
      for (const { ballot } of ballots) assert.ok(!isValid(item, ballot, ''), JSON.stringify(ballot).slice(0, 200));
    });
  }
});
