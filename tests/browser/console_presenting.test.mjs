// The console's image fields, branding, question moderation and category lists.

import assert from 'node:assert/strict';
import { truncateSync } from 'node:fs';
import { test } from 'node:test';

import { seed } from '../support/random.mjs';
import { until } from '../support/until.mjs';
import { ideasVote, questionsOf, submits } from './room/audience.mjs';
import { violations } from './room/axe.mjs';
import { editsItem, entersMode, saves } from './room/editor.mjs';
import { Desk } from './room/people.mjs';
import {
  choosesImage,
  drawnImage,
  emptyAgenda,
  fileFor,
  imagePath,
  pixelsOf,
  savedAgenda,
  savesDialog,
} from './room/presenting.mjs';
import { arrivesInConsole, openStartPage, pressesOnRow } from './room/start_page.mjs';
import { facilitator, inEachEngine, server, voters } from './room/suite.mjs';

const bytesOf = async (running, hash) => {
  const answer = await fetch(`http://127.0.0.1:${running.port}${imagePath(running, hash)}`);
  assert.equal(answer.status, 200);
  return Buffer.from(await answer.arrayBuffer());
};

/** Adds EXIF data that says "turn 90° clockwise", followed by a text that must not be passed on. */
function withExif(jpeg, text) {
  const tiff = Buffer.from('4d4d002a00000008' + '0001' + '011200030000000100060000' + '00000000', 'hex');
  const data = Buffer.concat([Buffer.from('Exif\0\0'), tiff, Buffer.from(text)]);
  return Buffer.concat([jpeg.subarray(0, 2), Buffer.from([0xff, 0xe1, 0, data.length + 2]), data, jpeg.subarray(2)]);
}

/** Runs in a page. Noise is the hardest image to compress. */
function noisePng(side, state) {
  const isSet = () => (state = (Math.imul(state, 1664525) + 1013904223) | 0) < 0;
  const canvas = Object.assign(document.createElement('canvas'), { width: side, height: side });
  const noise = new ImageData(side, side);
  for (let at = 0; at < noise.data.length; at++) noise.data[at] = at % 4 === 3 || isSet() ? 255 : 0;
  canvas.getContext('2d').putImageData(noise, 0, 0);
  return canvas.toDataURL().split(',')[1];
}

async function isAccessible(desk) {
  assert.deepEqual(await violations(desk.page), []);
}

async function openConsole(t, place, agenda) {
  const running = await server(t, agenda);
  const desk = await Desk.open(await place.context(t), running);
  await desk.setsLanguage('en');
  return { running, desk };
}

inEachEngine(
  'the console',
  (place) => {
    test('turns a photo upright, drops its metadata, fills transparency with white and keeps the size limits', async (t) => {
      const options = ['Photo', 'Cut-out', 'Noise'].map((text, at) => ({ id: `o${at}`, text }));
      const { running, desk } = await openConsole(
        t,
        place,
        emptyAgenda([{ id: 'q', kind: 'vote', title: 'Q', method: 'plurality', options }]),
      );
      const disc = { width: 2000, height: 1000, colour: 'red' };
      const files = [
        withExif(await drawnImage(desk.page, { ...disc, type: 'image/jpeg' }), 'GPS position'),
        await drawnImage(desk.page, disc),
        Buffer.from(await desk.page.eval(noisePng, 1280, seed), 'base64'),
      ];
      await editsItem(desk, 'q');
      await desk.click('[data-option-row="o0"] [data-act="option-details"]');
      await desk.sees('its details are shown', () => !!document.querySelector('.row-details'));
      const huge = fileFor(running, 'huge.jpg', files[0]);
      truncateSync(huge, 25 * 2 ** 20 + 1);
      for (const [path, words] of [
        [huge, 'larger than 25 MB'],
        [fileFor(running, 'text.png', 'text'), 'cannot be read'],
      ]) {
        await desk.page.upload('.row-details [data-field="image"]', [path]);
        await desk.sees(
          words,
          (wanted) => document.querySelector('.row-details [role="alert"]').textContent.includes(wanted),
          words,
        );
      }
      for (const [at, bytes] of files.entries()) {
        const row = `[data-option-row="o${at}"]`;
        if (at > 0) await desk.click(`${row} [data-act="option-details"]`);
        await choosesImage(desk, row, fileFor(running, `${at}.${at ? 'png' : 'jpg'}`, bytes));
      }
      await isAccessible(desk);
      await saves(desk);

      const [photo, cutout, noise] = (await savedAgenda(running)).items[0].options.map(({ image }) => image);
      const upright = await pixelsOf(desk.page, imagePath(running, photo.full), [[0.5, 0.25]]);
      assert.deepEqual([upright.width, upright.height, photo.w, photo.h], [640, 1280, 640, 1280]);
      assert.ok(
        upright.colours[0][0] > 240 && upright.colours[0][1] < 20,
        'the disc has turned from the left to the top',
      );
      assert.ok(!(await bytesOf(running, photo.full)).includes('GPS position'));
      assert.deepEqual((await pixelsOf(desk.page, imagePath(running, cutout.full), [[0.9, 0.5]])).colours, [
        [255, 255, 255],
      ]);
      assert.ok((await bytesOf(running, noise.full)).length <= 700 * 1024);
      assert.ok((await bytesOf(running, noise.small)).length <= 20_000);
      assert.equal((await pixelsOf(desk.page, imagePath(running, cutout.small))).width, 320);
    });

    test('takes four logos and a colour, lists the letterhead logo with them, and keeps a rehearsal’s images', async (t) => {
      const running = await server(t, emptyAgenda());
      const original = { code: running.code, keys: running.keys };
      const desk = await openStartPage(await place.context(t), running);
      const png = await drawnImage(desk.page, { width: 200, height: 100, colour: 'navy' });
      const letterhead = { logo: `data:image/png;base64,${png.toString('base64')}` };
      await (await facilitator(t, running)).act('agenda', { what: { letterhead } });
      await pressesOnRow(desk, original.code, 'rehearse');
      await arrivesInConsole(desk, running, original.code);
      await desk.click('[data-act="workshop"]');
      await desk.click('[data-act="branding"]');
      const white_svg =
        '<svg xmlns="http://www.w3.org/2000/svg" width="40" height="20"><circle cx="20" cy="10" r="6" fill="#fff"/></svg>';
      for (const count of [1, 2, 3, 4]) {
        const file = count < 4 ? fileFor(running, `logo-${count}.png`, png) : fileFor(running, 'white.svg', white_svg);
        await desk.page.upload('[data-field="logo"]', [file]);
        await desk.sees(`logo ${count}`, (n) => document.querySelectorAll('.logo-list img').length === n, count);
      }
      assert.equal(await desk.page.eval(() => document.querySelector('[data-act="logo-choose"]')), null);
      await desk.page.type('[data-field="logo-2-alt"]', 'Funder');
      await desk.page.type('[data-field="accent"]', 'FFDD00');
      await isAccessible(desk);
      await desk.click('[data-act="logo-1-remove"]');
      await desk.click('[data-act="letterhead-logo-remove"]');
      await savesDialog(desk);

      await desk.click('[data-act="keep-edits"]');
      await desk.click('[data-act="keep-edits-sure"]');
      await arrivesInConsole(desk, running, running.code);
      assert.equal(running.code, original.code);
      const saved = await savedAgenda(running);
      assert.equal(saved.letterhead?.logo, undefined);
      assert.equal(saved.branding.accent, '#ffdd00');
      assert.deepEqual(
        saved.branding.logos.map(({ alt }) => alt),
        ['Funder', undefined, undefined],
      );
      for (const size of ['full', 'small']) await bytesOf(running, saved.branding.logos[0][size]);
      const points = [0.1, 0.5].map((x) => [x, 0.5]);
      const vector = await pixelsOf(desk.page, imagePath(running, saved.branding.logos[2].full), points);
      assert.deepEqual([vector.width, vector.height], [800, 400]);
      assert.ok(vector.colours[0][0] === 0 && vector.colours[1][0] > 245, 'the logo is white on transparent');
      assert.equal(saved.branding.logos[2].backdrop, 'dark');
    });

    test('sets the chart in the form, and changes it and the theme during the vote', async (t) => {
      const options = ['a', 'b'].map((id) => ({ id, text: id }));
      const poll = {
        id: 'poll',
        kind: 'vote',
        title: 'Which?',
        method: 'plurality',
        results: 'live',
        batch: 1,
        options,
      };
      const { running, desk } = await openConsole(t, place, emptyAgenda([poll]));
      const chart = async () => (await savedAgenda(running)).items[0].chart;
      await editsItem(desk, 'poll');
      await desk.click('[data-act="set-chart-donut"]');
      await saves(desk);
      await entersMode(desk, 'present');
      assert.equal(await chart(), 'donut');

      const colleague = await facilitator(t, running);
      await colleague.act('open', { item: 'poll' });
      await desk.sees('the chart can be changed', () => !!document.querySelector('[data-act="wall-chart"]'));
      await desk.presses('wall-chart');
      await until('the chart is automatic', async () => (await chart()) === undefined);
      await desk.presses('wall-contrast');
      await colleague.connection.waitFor('the theme has changed', ({ stage }) => stage?.theme === 'contrast');
    });

    test('moderates questions while another item runs, and rows stay in place under the pointer', async (t) => {
      const { running, desk } = await openConsole(
        t,
        place,
        emptyAgenda([{ id: 'talk', kind: 'slide', title: 'Talk' }]),
      );
      const [one, two] = await voters(t, running, [null, null]);
      const colleague = await facilitator(t, running);
      await colleague.act('show', { item: 'talk' });
      await desk.click('[data-act="side-questions"]');
      await desk.click('[data-act="qa-enable"]');
      await desk.sees(
        'moderation is on',
        () => !!document.querySelector('[data-act="qa-mode-open"][role="switch"]:checked'),
      );
      await desk.click('[data-act="side-agenda"]');
      const markup = '<img src=x> Why?';
      const ids = [];
      for (const text of [markup, 'When?', 'Rude']) ids.push(await submits(one, { type: 'ask', text }));
      await desk.sees('three are pending', () =>
        document.querySelector('[data-act="side-questions"]').textContent.includes('(3)'),
      );

      const rows = () =>
        desk.page.eval(() =>
          [...document.querySelectorAll('.qa-row')].map((row) => [
            Number(row.dataset.question),
            row.getBoundingClientRect().top,
          ]),
        );
      const rowHas = (id, selector) =>
        desk.sees(
          `question ${id} is ${selector}`,
          (where) => !!document.querySelector(where),
          `[data-question="${id}"]${selector}`,
        );
      const presses = (id, act) => desk.click(`[data-question="${id}"] [data-act="qa-${act}"]`);
      await desk.click('[data-act="side-questions"]');
      await rowHas(ids[2], '[data-state="pending"]');
      assert.equal(await desk.page.eval(() => document.querySelector('.qa-row .qa-text').textContent), markup);
      const before = await rows();
      await presses(ids[0], 'approve');
      await presses(ids[1], 'approve');
      await presses(ids[2], 'hide');
      await rowHas(ids[2], '[data-state="hidden"]');
      assert.deepEqual(await rows(), before);
      await isAccessible(desk);

      await desk.click('[data-act="qa-filter-approved"]');
      await presses(ids[0], 'show');
      await rowHas(ids[0], '[data-projected]');
      const held = await rows();
      await submits(two, { type: 'upvote', question: ids[1], on: true });
      await desk.sees('the upvote', () => !document.querySelector('[data-act="qa-reorder"][aria-disabled]'));
      assert.deepEqual(await rows(), held);
      await desk.click('.head-title'); // the pointer leaves the list
      await until('the rows are in the order of their votes', async () => (await rows())[0][0] === ids[1]);
      await presses(ids[0], 'answered');
      await rowHas(ids[0], '[data-state="answered"]:not([data-projected])');
      assert.deepEqual(
        (await questionsOf(running)).map(({ state }) => state),
        ['answered', 'approved', 'hidden'],
      );
      await desk.click('[data-act="qa-leave"]');
      await desk.sees(
        'the item is back',
        () => !!document.querySelector('[data-act="show-item"][aria-pressed="true"]'),
      );
    });

    test('moves a card to another category, merges within categories and carries the chosen ones', async (t) => {
      const { running, desk } = await openConsole(t, place, emptyAgenda([ideasVote('swot')]));
      const [voter] = await voters(t, running, [null]);
      await desk.opens('swot');
      voter.cast('swot', {
        words: ['skilled workers', 'skilled worker', 'old machines', 'skilled workers leave', 'cheap imports'],
        categories: ['strengths', 'strengths', 'strengths', 'threats', 'threats'],
      });
      await desk.picks('[data-option="old machines"] [data-field="category"]', 'weaknesses');
      await desk.sees(
        'the card has moved',
        () => document.querySelector('[data-option="old machines"]').closest('[data-category="weaknesses"]') !== null,
      );
      await isAccessible(desk);
      await desk.closes();
      await desk.presses('sort-ideas');
      await desk.makesTopic(['skilled workers', 'skilled worker']);
      await desk.sees(
        'only the two strengths are merged',
        () => document.querySelectorAll('.category-board li').length === 4,
      );
      await desk.click('[data-dialog="sort"] [data-act="close-dialog"]');
      await desk.presses('carry');
      await desk.click('.next-ballot [data-category="threats"]');
      await desk.presses('carry-take');
      await until('the vote is added', async () => (await savedAgenda(running)).items[1]);
      const { options } = (await facilitator(t, running)).welcome.workshop.items[1];
      assert.deepEqual(
        options.map(({ detail, from }) => [detail.en, from[0].options.sort()]),
        [
          ['Strengths', ['skilled worker', 'skilled workers']],
          ['Weaknesses', ['old machines']],
        ],
      );
    });
  },
  ['chromium'],
);
