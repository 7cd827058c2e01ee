// Arabic letters are whole on every page, in every state that a room sees: no dot under a last ي is covered by a bar or cut off by a
// frame. And a text in another language stands beside its number.

import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';

import { ballotOf } from '../load/ballots.mjs';
import { until } from '../support/until.mjs';
import { agenda, groups } from './room/agenda.mjs';
import { kindsAgenda } from './room/kinds.mjs';
import { damagedLetters, farFromNumber } from './room/letters.mjs';
import { Stage } from './room/people.mjs';
import { rotated } from './room/sampling.mjs';
import { settle } from './room/settle.mjs';
import { atEnd, facilitator, inEachEngine, server, voters } from './room/suite.mjs';
import { walk } from './room/walk.mjs';

const crowd = Array.from({ length: 6 }, (_, i) => groups[i % groups.length]);
const projectors = [
  [1920, 1080],
  [1024, 768],
];
const forms = [
  'agreement',
  'approval',
  'concordance',
  'delphi',
  'majority_judgment',
  'pb_mes',
  'priority_matrix',
  'schulze',
  'seq_pav',
  'stv',
]; // one for each form of result that has rows
const deep = 'في سطر مهني'; // the letters that reach lowest
const foreign = 'Shared kiln';

/** The same workshop with such letters at the end of every text, and one option that has no Arabic. */
function deepened(workshop) {
  const text = ({ ar }) => ({ ar: `${ar.replace(/[؟?]$/, '')} ${deep}` });
  return {
    ...workshop,
    languages: ['ar'],
    title: text(workshop.title),
    groups: workshop.groups.map((group) => ({ ...group, name: text(group.name) })),
    items: workshop.items.map((item) => ({
      ...item,
      title: text(item.title),
      ...(item.note && { note: text(item.note) }),
      ...(item.options && {
        options: item.options.map((option, i) => ({ ...option, text: i === 1 ? { en: foreign } : text(option.text) })),
      }),
    })),
  };
}

inEachEngine(
  'Arabic letters',
  (place) => {
    test('are whole on every page, and texts stand beside their numbers', async (t) => {
      const running = await server(t, deepened(agenda()));
      const reader = await (await place.context(t)).page();
      const found = [];
      let looks = 0;
      const look = async (name, state, { page }) => {
        await settle(page);
        for (const line of await damagedLetters(page, reader)) found.push(`${name} ${state}: ${line}`);
        for (const line of await farFromNumber(page, foreign)) found.push(`${name} ${state}: ${foreign}: ${line}`);
        looks += 1;
      };
      await walk(
        {
          running,
          byWire: await facilitator(t, running),
          crowd: await voters(t, running, crowd),
          context: () => place.context(t),
        },
        look,
      );
      const folder = mkdtempSync(join(tmpdir(), 'sawt-letters-'));
      atEnd(t, () => rmSync(folder, { recursive: true, force: true }));
      const log = join(folder, 'log.jsonl');
      writeFileSync(log, await running.log('jsonl'));
      const check = await (await place.context(t)).page();
      await check.open(`${running.address('join')}check`);
      await look('check', 'empty', { page: check });
      await check.upload('input[type=file]', [log]);
      await until('the log is counted', () => check.eval(() => !!document.querySelector('.finding[data-verdict]')));
      await look('check', 'counted', { page: check });
      assert.ok(looks >= 20);
      assert.deepEqual(found, []);
    });

    test('are whole on the wall, in every form of result, on a projector and on an old one', async (t) => {
      const workshop = deepened(kindsAgenda());
      workshop.items = workshop.items.filter(({ id }) => forms.includes(id));
      const running = await server(t, workshop);
      const byWire = await facilitator(t, running);
      const people = await voters(t, running, crowd);
      const stage = await Stage.open(await place.context(t), running);
      const reader = await (await place.context(t)).page();
      const found = [];
      for (const [step, item] of workshop.items.entries()) {
        await byWire.act('open', { item: item.id });
        people.forEach((voter, i) => voter.cast(item.id, ballotOf(`voter ${i}`, crowd[i], { options: [], ...item })));
        await Promise.all(people.map((voter) => voter.settled()));
        await byWire.act('close', { item: item.id });
        await byWire.act('reveal', { item: item.id });
        for (const view of ['item', 'groups']) {
          await byWire.act('show', { item: item.id, view });
          await stage.shows({ item: item.id, view: view === 'item' ? 'closed' : 'groups' });
          for (const size of rotated(projectors, view === 'item' ? step : step + 1)) {
            await stage.page.viewport(...size);
            await settle(stage.page);
            for (const line of await damagedLetters(stage.page, reader))
              found.push(`${item.id} ${view} ${size[0]}: ${line}`);
          }
        }
      }
      assert.deepEqual(found, []);
    });
  },
  ['chromium'],
);
