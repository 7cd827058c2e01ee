// Every page in every state, in three languages, light and dark: axe finds nothing, and in a full run a picture lands in
// build/screenshots for people to look at.

import assert from 'node:assert/strict';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { top } from '../support/packages.mjs';
import { agenda, groups } from './room/agenda.mjs';
import { colours, violations } from './room/axe.mjs';
import { few, isFull, rotated } from './room/sampling.mjs';
import { settle } from './room/settle.mjs';
import { facilitator, inEachEngine, server, voters } from './room/suite.mjs';
import { walk } from './room/walk.mjs';

const folder = join(top, 'build/screenshots');
const crowd = Array.from({ length: 20 }, (_, i) => groups[i % groups.length]);

/** Arabic always, and last. The default run adds one other language to every third state. */
const languagesAt = (state) => [...(isFull || state % 3 === 0 ? rotated(['en', 'fr'], state) : []), 'ar'];

async function setTheme(page, theme) {
  await page.eval((wanted) => void (document.documentElement.dataset.theme = wanted), theme);
}

async function room(t, place, look) {
  mkdirSync(folder, { recursive: true });
  const running = await server(t, agenda());
  return {
    running,
    byWire: await facilitator(t, running),
    crowd: await voters(t, running, crowd),
    context: () => place.context(t, look),
  };
}

inEachEngine(
  'axe',
  (place) => {
    test('finds nothing on any page, in any language, light or dark', async (t) => {
      const found = [];
      let states = 0;
      let last;
      await walk(await room(t, place), async (name, state, person) => {
        states += 1;
        for (const lang of languagesAt(states)) {
          await person.setsLanguage(lang);
          for (const theme of lang === 'ar' || isFull ? ['dark', 'light'] : ['light']) {
            await setTheme(person.page, theme);
            await settle(person.page);
            if (isFull && lang !== 'fr')
              await person.page.screenshot(join(folder, `${name}-${state}-${lang}-${theme}.png`));
            last = person.page;
            for (const line of await violations(person.page, theme === 'dark' ? colours : undefined))
              found.push(`${name} ${state} ${lang} ${theme}: ${line}`);
          }
        }
      });
      assert.deepEqual(found, []);
      assert.ok(last, 'the walk ended at some page');
      await last.eval(() => document.documentElement.removeAttribute('lang'));
      assert.ok(
        (await violations(last)).some((line) => line.startsWith('html-has-lang')),
        'axe finds what is wrong when something is',
      );
      assert.ok(states >= 20, `every state was looked at: ${states}`);
    });

    test('reports a control under a sticky bar only if scrolling cannot uncover it', async (t) => {
      const page = await (await place.context(t)).page();
      await page.viewport(360, 600);
      const reported = async (gap) => {
        await page.raw.setContent(`<!doctype html><body style="margin:0">
          <div style="height:542px"></div>
          <button id="covered" style="display:block;width:100%;height:48px;margin-bottom:${gap}px">A</button>
          <button style="position:sticky;bottom:0;display:block;width:100%;height:48px">B</button>`);
        return (await violations(page)).some((line) => line.startsWith('target-size: #covered'));
      };
      assert.equal(await reported(-38), true);
      assert.equal(await reported(200), false);
    });
  },
  ['chromium'],
);

inEachEngine(
  'pictures',
  (place) => {
    test('of every page in Arabic', async (t) => {
      const taken = [];
      await walk(await room(t, place), async (name, state, { page }) => {
        await settle(page);
        const path = join(folder, `${place.engine}-${name}-${state}.png`);
        await page.screenshot(path);
        taken.push(path);
      });
      assert.ok(taken.length >= 20);
    });
  },
  few().filter((name) => name !== 'chromium'),
);
