// Every output must say what the room meant. This holds votes whose outcome is beyond doubt, reads what each page and document draws,
// and compares that with a reading worked out from the ballots.
//
// The documents are checked for every vote, and the pages for the key votes and a seeded sample of the others. SAWT_FULL=1 checks the
// pages for all. SAWT_VOTES, a regular expression for names such as star/tie, holds only those votes and checks them everywhere.

import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { test } from 'node:test';

import { Workshop } from '../gallery/workshop.mjs';
import { mismatches } from './meaning/compare.mjs';
import { documentReaders } from './meaning/documents.mjs';
import { numberAndReasonsMismatches } from './meaning/number_and_reasons.mjs';
import { Pages } from './meaning/pages.mjs';
import { PARTICIPANTS, WORKSHOPS, hold } from './meaning/votes.mjs';
import { isFull } from './room/sampling.mjs';
import { atEnd, inEachEngine } from './room/suite.mjs';

const SAMPLED_SHARE = 1 / 8;

const filter = process.env.SAWT_VOTES && new RegExp(process.env.SAWT_VOTES);
const seed = process.env.SAWT_SEED ?? 1;

/** @param {import('./meaning/votes.mjs').Vote} vote */
const isShownOnPages = ({ name, is_key }) =>
  isFull || filter || is_key || createHash('sha256').update(`${seed} ${name}`).digest()[0] < 256 * SAMPLED_SHARE;

inEachEngine(
  'every output says what the room meant',
  (place) => {
    for (const [subject, all] of Object.entries(WORKSHOPS)) {
      const votes = all.filter(({ name }) => !filter || filter.test(name));
      if (votes.length === 0) continue;
      test(subject, async (t) => {
        const context = await place.context(t, { still: true }),
          workshop = await Workshop.start({ groups: [] });
        atEnd(t, () => workshop.stop());
        await workshop.admit(PARTICIPANTS);
        for (const vote of votes) await hold(workshop, vote);

        const found = [],
          compare = (vote, output, reading) => found.push(...mismatches(vote, output, reading)),
          documents = await documentReaders(workshop.server, await context.page()),
          pages = await Pages.open(context, workshop);
        for (const vote of votes) {
          for (const [output, read] of Object.entries(documents)) compare(vote, output, await read(vote.item));
          if (!isShownOnPages(vote)) continue;
          for (const [output, reading] of Object.entries(await pages.read(vote))) compare(vote, output, reading);
        }
        assert.ok(found.length === 0, `${found.length} mismatches with SAWT_SEED=${seed}:\n${found.join('\n')}`);
      });
    }

    test('a number question and reasons', async (t) => {
      const workshop = await Workshop.start({ groups: [] });
      atEnd(t, () => workshop.stop());
      await workshop.admit(PARTICIPANTS);
      assert.deepEqual(await numberAndReasonsMismatches(await place.context(t, { still: true }), workshop), []);
    });
  },
  ['chromium'],
);
