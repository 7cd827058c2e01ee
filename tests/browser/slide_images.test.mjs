// Images on the projector and the phone: deck pages without a blank frame, slides on demand, and votes on pictures.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setTimeout as pause } from 'node:timers/promises';

import { BOUNCE_MS } from '../../web/desk/state/keys.js';
import { until } from '../support/until.mjs';
import { recordMessages } from './room/messages.mjs';
import { agenda } from './room/agenda.mjs';
import { isShown, seesElement } from './room/audience.mjs';
import { violations } from './room/axe.mjs';
import { Images } from './room/images.mjs';
import { kinds, kindsAgenda } from './room/kinds.mjs';
import { Link } from './room/link.mjs';
import { Desk, Phone, Stage } from './room/people.mjs';
import { outside } from './room/pictures.mjs';
import { atEnd, facilitator, inEachEngine, server } from './room/suite.mjs';

const NOTE = 'Mention the export figures';

/** Pages 12 and 13 of a deck with a vote on pictures between them, then page 14, under a yellow accent and a logo. */
async function presentation(t, context, moreVotes = []) {
  const page = await context.page(),
    images = new Images(page),
    plan = agenda(),
    options = [],
    pages = [];
  for (const option of plan.items[1].options) options.push({ ...option, image: await images.draw(option.id[0]) });
  for (const number of [12, 13, 14]) {
    const image = await images.draw(String(number), 1440, 1080);
    pages.push({ id: `p${number}`, kind: 'slide', title: `Page ${number}`, deck: 'd', image, speaker_note: NOTE });
  }
  plan.branding = { accent: '#ffd400', logos: [await images.draw('host')] };
  await page.close();
  const votes = [plan.items[1], ...moreVotes].map((vote) => ({ ...vote, options }));
  plan.items = [pages[0], votes[0], pages[1], pages[2], ...votes.slice(1)];
  const running = await server(t, plan);
  return { running, desk: await facilitator(t, running), images, options, pages };
}

const imagesFetched = ({ page }) => page.requests.flatMap((url) => /\/images\/(\w+)$/.exec(url)?.[1] ?? []);

/** Waits until each visible image that matches has loaded, and gives their hashes. */
const seesImages = (person, selector) =>
  person.sees(
    `the images ${selector} have loaded`,
    (where) => {
      const all = [...document.querySelectorAll(where)].filter((image) => image.getClientRects().length > 0);
      all.find((image) => !image.complete)?.scrollIntoView({ block: 'center' });
      return all.length > 0 && all.every((image) => image.naturalWidth > 0) && all.map(({ src }) => src.slice(-64));
    },
    selector,
  );

/** Runs in the projector's page: notes each change of what a frame shows. */
function recordFrames() {
  window.shown = [];
  (function look() {
    const page = document.querySelector('.deck-page'),
      heading = document.querySelector('#scene h1:not(.visually-hidden)')?.textContent,
      now = page?.complete && page.naturalWidth > 0 ? page.alt : heading || 'blank';
    if (now !== window.shown.at(-1)) window.shown.push(now);
    requestAnimationFrame(look);
  })();
}

inEachEngine(
  'images',
  (place) => {
    test('a clicker runs a page, a vote and the next page without a blank frame or a speaker note', async (t) => {
      const context = await place.context(t);
      const { running, desk, images, options, pages } = await presentation(t, context);
      await images.upload(running);
      await desk.act('show', { item: 'p12' });
      await Desk.open(context, running);
      const stage = await Stage.open(context, running, { lang: 'en' }),
        phone = new Phone(await (await place.context(t)).page()),
        recorded = await Promise.all([stage, phone].map(({ page }) => recordMessages(page)));
      await stage.page.reload();
      await phone.page.open(running.address('phone'));
      await phone.joins('tanneries');
      await stage.shows({ view: 'deck', item: 'p12' });
      await until('the next page is preloaded', () => imagesFetched(stage).includes(pages[1].image.full));
      const box = await stage.page.eval(() => {
        const page = document.querySelector('.deck-page');
        return [page.offsetWidth, page.offsetHeight, getComputedStyle(page).objectFit];
      });
      assert.deepEqual(box, [1280, 800, 'contain']);
      assert.deepEqual(await violations(stage.page), []);

      await stage.page.eval(recordFrames);
      const shown = () =>
        stage.page.eval(() =>
          JSON.stringify([
            document.getElementById('wall').dataset,
            document.querySelector('[data-mark="hint"]').innerText,
          ]),
        );
      async function clicksTo(wanted) {
        for (let presses = 0; !(await stage.isShowing(wanted)); presses++) {
          assert.ok(presses < 4, `the clicker reaches ${JSON.stringify(wanted)}`);
          const before = await shown();
          await stage.page.press('PageDown');
          await until('the projector follows the clicker', async () => (await shown()) !== before, { tell: shown });
          await pause(BOUNCE_MS);
        }
      }
      await clicksTo({ item: 'one', status: 'open' });
      assert.deepEqual(
        await seesImages(stage, '.option-picture img'),
        options.map(({ image }) => image.full),
      );
      assert.deepEqual(await violations(stage.page), []);
      await phone.votes({ choice: 'design' });
      await clicksTo({ view: 'closed' });
      await stage.sees(
        'the winner has its picture in the chart',
        (hashes) =>
          hashes.includes(document.querySelector('[data-option="design"] .row-picture')?.href.baseVal.slice(-64)),
        [options[1].image.small, options[1].image.full],
      );
      assert.deepEqual(await outside(stage), []);
      await clicksTo({ view: 'deck', item: 'p13' });
      await stage.sees('page 13 was painted', () => window.shown.at(-1) === 'Image 13');
      assert.deepEqual(await stage.page.eval(() => window.shown), ['Image 12', 'What comes first?', 'Image 13']);
      const frames = recorded.flatMap(({ received }) => received);
      assert.ok(frames.some((frame) => frame.includes('Page 13')));
      assert.deepEqual(
        frames.filter((frame) => frame.includes(NOTE)),
        [],
      );
    });

    test('the projector keeps its view while a page loads, and shows the title of a missing one', async (t) => {
      const context = await place.context(t);
      const { running, desk, images, pages } = await presentation(t, context);
      const missing = pages[1].image.full;
      await images.upload(
        running,
        [...images.files.keys()].filter((hash) => hash !== missing),
      );
      const stage = await Stage.open(context, running, { lang: 'en' });
      await seesImages(stage, '.join .logo');
      assert.deepEqual(await violations(stage.page), []);
      await stage.page.eval(recordFrames);
      // Nothing has preloaded page 14, and its image comes some frames after the command.
      await stage.page.raw.route(`**/${pages[2].image.full}`, (route) => setTimeout(() => route.continue(), 200));
      await desk.act('show', { item: 'p14' });
      await stage.sees('page 14 was painted', () => window.shown.at(-1) === 'Image 14');
      assert.deepEqual(await stage.page.eval(() => window.shown), ['Sample workshop for tests', 'Image 14']);
      await desk.act('show', { item: 'p13' });
      assert.equal(await seesElement(stage, '.slide-title'), 'Page 13');
      await images.upload(running, [missing]);
      await stage.shows({ view: 'deck', item: 'p13' });
    });

    test('the join screen and a vote hold four logos, Wi-Fi, the line about cards and a long title', async (t) => {
      const context = await place.context(t),
        images = new Images(await context.page()),
        plan = agenda(),
        logos = [];
      for (const name of 'abcd') logos.push(await images.draw(name, 600, 300));
      plan.title.ar = 'ورشة التخطيط الاستراتيجي لتجمع الجلود والأحذية في الخليل';
      plan.settings.admission = 'cards';
      const wifi = ['--wifi-name', 'Venue', '--wifi-password', '12345678'],
        running = await server(t, { ...plan, branding: { logos } }, wifi);
      await images.upload(running);
      const stage = await Stage.open(context, running);
      await seesImages(stage, '.logo');
      for (const width of [1366, 1024]) {
        await stage.page.viewport(width, 768);
        await stage.sees(`everything fits at ${width} px`, () => {
          const box = (selector) => document.querySelector(selector).getBoundingClientRect();
          return box('.join-connected').bottom <= box('#scene').bottom + 1 && box('.logo').width > 50;
        });
      }
      await (await facilitator(t, running)).act('open', { item: 'one' });
      await stage.shows({ item: 'one', status: 'open' });
      for (const width of [1366, 1024]) {
        await stage.page.viewport(width, 768);
        await stage.sees(`the logos are in the status line at ${width} px`, () => {
          const shown = [...document.querySelectorAll('.status-line .logo')].map((logo) =>
            logo.getBoundingClientRect(),
          );
          return shown.length === 4 && shown.every((box) => box.width > 40 && box.left >= 0 && box.right <= innerWidth);
        });
        assert.deepEqual(await outside(stage), []);
      }
    });

    test('a phone loads a slide only on a tap, and shows pictures in every kind of ballot', async (t) => {
      const context = await place.context(t, { touch: true });
      const methods = ['dots', 'score', 'schulze', 'pairwise_comparison', 'priority_matrix', 'pb_greedy'];
      const votes = kindsAgenda().items.filter(({ id }) => methods.includes(id));
      const { running, desk, images, options, pages } = await presentation(t, context, votes);
      await images.upload(running);
      const phone = await Phone.open(context, running, { group: 'tanneries' });
      await desk.act('show', { item: 'p12' });
      await seesElement(phone, '[data-action="show-slide"]');
      const logo = await seesImages(phone, '.logo');
      assert.deepEqual(imagesFetched(phone), logo);
      await phone.click('[data-action="show-slide"]');
      assert.deepEqual(await seesImages(phone, '.slide-image'), [pages[0].image.small]);
      assert.deepEqual(await violations(phone.page), []);
      await phone.click('[data-action="show-slide"]');
      assert.deepEqual(await seesImages(phone, '.viewer img'), [pages[0].image.full]);

      await desk.act('open', { item: 'one' });
      await phone.seesPaper();
      assert.equal(await isShown(phone, '.viewer'), false, 'the vote takes the screen');
      await seesImages(phone, '.thumbnail img');
      assert.deepEqual(await violations(phone.page), []);
      await phone.click('[data-option="design"] .magnifier');
      await seesElement(phone, '.viewer [data-first]');
      assert.deepEqual(await violations(phone.page), []);
      await phone.click('[data-action="close-viewer"]');
      assert.deepEqual(await phone.marked(), {}, 'enlarging chooses nothing');

      for (const method of methods) {
        await desk.act('open', { item: method });
        await phone.seesVote(`تصويت: ${method}`);
        await phone.seesPaper();
        await seesImages(phone, '.thumbnail img');
        await phone.marks(kinds.find((kind) => kind.method === method).ballot);
        const shown = await phone.page.eval(() =>
          [...document.querySelectorAll('[data-option] .option-text')].map((text) => [
            text.closest('[data-option]').dataset.option,
            text.querySelector('img')?.src.slice(-64),
          ]),
        );
        for (const [id, hash] of shown) assert.equal(hash, options.find((one) => one.id === id).image.small, method);
      }
      assert.deepEqual(phone.page.errors, []);
    });

    test('a vote on pictures comes with the page, keeps its layout, and works with images blocked', async (t) => {
      const context = await place.context(t, { touch: true });
      const { running, desk, images } = await presentation(t, context);
      await images.upload(running);
      await desk.act('open', { item: 'one' });
      const link = await Link.open({ port: running.port }),
        phone = new Phone(await context.page());
      atEnd(t, () => link.close());
      link.requestsAllowed = 1;
      await phone.page.raw.route('**/images/*', (route) => route.abort());
      await phone.page.raw.goto(running.address('phone', { port: link.port }), { waitUntil: 'commit' });
      await phone.click('[data-group="tanneries"]');
      await phone.marks({ choice: 'design' });
      const spaces = () =>
        phone.page.eval(() =>
          [...document.querySelectorAll('.option-text')].map(
            (text) => text.firstChild.getBoundingClientRect().top - text.getBoundingClientRect().top,
          ),
        );
      const reserved = await spaces();
      assert.equal(await phone.page.eval(() => document.body.dataset.link), 'connecting');
      link.flow();
      await seesElement(phone, '.thumbnail img[data-missing]');
      assert.deepEqual(await spaces(), reserved);
      assert.ok(reserved.every((space) => space > 100));
      await phone.send();
      await phone.seesState('counted');
    });
  },
  ['chromium'],
);
