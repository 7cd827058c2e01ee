// The workshop's settings dialog: groups and their weights, mistakes, a second console, and undo.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { until } from '../support/until.mjs';
import { seesElement } from './room/audience.mjs';
import { violations } from './room/axe.mjs';
import { textsOf } from './room/day.mjs';
import { pastes } from './room/editor.mjs';
import { Desk } from './room/people.mjs';
import { emptyAgenda, savedAgenda, savesDialog } from './room/presenting.mjs';
import { facilitator, inEachEngine, server } from './room/suite.mjs';

const field = (name) => `[data-dialog="workshop"] [data-field="${name}"]`;

async function opensSettings(t, place) {
  const running = await server(t, emptyAgenda()),
    desk = await Desk.open(await place.context(t), running);
  await desk.switchesTo('prepare');
  await desk.click('[data-act="workshop"]');
  await seesElement(desk, '[data-dialog="workshop"]');
  return { running, desk };
}

inEachEngine(
  'the workshop’s settings',
  (place) => {
    test('take pasted groups and weights, lead to a folded mistake, and are undone in one step', async (t) => {
      const { running, desk } = await opensSettings(t, place),
        { page } = desk;
      await pastes(desk, field('group'), 'Makers\nTanneries\n');
      await desk.sees('a row for the next group', (at) => document.querySelectorAll(at).length === 3, field('group'));
      await desk.click(field('weigh'));
      await page.type(field('weight'), '2');
      await desk.click('[data-act="branding"]');
      await page.type(field('accent'), 'no colour');
      await desk.click('[data-act="branding"]');
      await desk.tabTo('[data-act="save"]');
      await page.press('Enter');
      await desk.sees('the mistake has the focus', (at) => document.activeElement.matches(at), field('accent'));
      assert.deepEqual(await violations(page), []);

      await desk.click('[data-act="accent-reset"]');
      await savesDialog(desk);
      const groups = async () => (await savedAgenda(running)).groups ?? [];
      assert.deepEqual(
        (await groups()).map(({ name, weight }) => `${name} ${weight ?? 1}`),
        ['Makers 2', 'Tanneries 1'],
      );
      await desk.click('[data-act="undo"]:enabled');
      await until('the groups are gone', async () => (await groups()).length === 0);
    });

    test('keep what is typed while another console changes the same field, and ask whose version stays', async (t) => {
      const { running, desk } = await opensSettings(t, place);
      await desk.page.raw.fill(field('title'), 'Mine');
      await (await facilitator(t, running)).act('agenda', { what: { title: 'Theirs' } });
      await desk.sees('the other title', () => document.title.includes('Theirs'));
      await desk.click('[data-act="save"]');
      assert.match(await seesElement(desk, '[data-part="conflict"]'), /Theirs/);
      assert.deepEqual(await textsOf(desk.page, field('title')), ['Mine']);
      assert.deepEqual(await violations(desk.page), []);
      await savesDialog(desk, 'conflict-mine');
      assert.equal((await savedAgenda(running)).title, 'Mine');
    });
  },
  ['chromium'],
);
