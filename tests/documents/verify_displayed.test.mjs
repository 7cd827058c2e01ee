// Verify now passes on every recorded meeting, and fails if any one displayed member of the socket's answer is changed.

import assert from 'node:assert/strict';
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { displayedRounds } from '../../web/records/displayed_rounds.js';
import { compareDisplayed, NOT_DISPLAYED } from '../../web/recount/compare_displayed.js';
import { replay } from '../../web/recount/replay.js';
import { verify } from '../../web/recount/verify.js';
import { empty, reduce } from '../../web/shared/store.js';
import { connect } from '../support/client.mjs';
import { call } from '../support/http.mjs';
import { scratchFolder } from '../support/program.mjs';
import { meetings } from './all_meetings.mjs';
import { serve } from './outputs.mjs';

const scratch = scratchFolder();

/** The path of every value, and of one new member of each object. */
function* pathsIn(value, path = []) {
  if (path.length > 0) yield path;
  if (typeof value !== 'object' || value === null) return;
  for (const key of Object.keys(value)) yield* pathsIn(value[key], [...path, key]);
  if (!Array.isArray(value)) yield [...path, 'invented'];
}

/** @returns {unknown} another value; nothing in place of an object or a list */
function changed(value) {
  if (typeof value === 'boolean') return !value;
  if (typeof value === 'number') return value + 2;
  return typeof value === 'object' && value !== null ? undefined : `${value ?? ''}7`;
}

function withChange(whole, [key, ...rest]) {
  const copy = Array.isArray(whole) ? [...whole] : { ...whole };
  copy[key] = rest.length > 0 ? withChange(whole[key], rest) : changed(whole[key]);
  return copy;
}

const valueAt = (whole, path) => path.reduce((value, key) => value?.[key], whole);
const isEmpty = (value) => typeof value === 'object' && Object.keys(value ?? {}).length === 0;

/** @param {string[]} path in a displayed vote */
function isExempt([part, ...rest]) {
  // A page that stays open may have a round from before any group was large enough to show.
  if (rest.length === 3 && rest[2] === 'groups') return true;
  if (part === 'rounds') return rest.length < 3 || rest[1] === 'invented' || NOT_DISPLAYED[rest[1]].includes(rest[2]);
  if (part !== 'vote' || rest.length === 0) return true;
  if (rest[0] === 'options' && NOT_DISPLAYED.option.includes(rest[2])) return true;
  return NOT_DISPLAYED.vote.includes(rest[0]);
}

/** Of members that differ only in their position in a list, the first. */
const shapeOf = (path) => path.map((key) => (/^\d+$/.test(key) || /[^\w]/.test(key) ? '*' : key)).join('.');

function fails(book, results, displayed) {
  try {
    return compareDisplayed(book, results, displayed).some(({ differences }) => differences.length > 0);
  } catch {
    return true; // The page then says that it could not verify.
  }
}

const tried = new Set();

for (const meeting of meetings)
  test(meeting.name, async (t) => {
    const workshop = await serve(t, meeting, mkdtempSync(join(scratch.path, 'meeting-'))),
      page = await connect(workshop, { role: 'organiser', key: workshop.keys.organiser }),
      displayed = displayedRounds(reduce(empty, page.welcome)),
      [results, log] = await Promise.all(['results', 'log.jsonl'].map(async (at) => (await call(workshop, at)).blob()));
    page.close();
    const found = await verify({ results, log, displayed }),
      listed = JSON.parse(await results.text());
    if (listed.log_until) return assert.equal(found.status, 'withheld');
    assert.deepEqual(
      found.verdicts.flatMap(({ item, differences }) => differences.map((one) => ({ item, ...one }))),
      [],
    );
    assert.equal(found.status, 'right');

    const book = replay(await log.text()),
      passed = [];
    for (const one of displayed.votes.filter(({ rounds }) =>
      rounds.every(({ record }) => record.status === 'closed'),
    )) {
      const alone = { ...book, items: new Map([[one.vote.id, book.items.get(one.vote.id)]]) };
      assert.ok(!fails(alone, listed, { ...displayed, votes: [one] }));
      for (const path of pathsIn(one)) {
        if (isExempt(path) || isEmpty(valueAt(one, path)) || tried.has(shapeOf(path))) continue;
        tried.add(shapeOf(path));
        if (!fails(alone, listed, { ...displayed, votes: [withChange(one, path)] })) passed.push(path.join('.'));
      }
    }
    assert.deepEqual(passed, []);
  });

test('hundreds of different members were changed', () => assert.ok(tried.size > 300, `only ${tried.size}`));
