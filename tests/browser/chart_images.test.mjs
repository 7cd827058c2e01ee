// Charts saved as images: complete the first time, readable outside a browser, and available again after a failure.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

import { until } from '../support/until.mjs';
import { Desk, Records } from './room/people.mjs';
import { facilitator, inEachEngine, server, voters } from './room/suite.mjs';

const FRAME = 'iframe.screen-only';
const FRAME_URL = /\/stage\/\d+\?preview$/;
const FAILED = 'Download failed.';
const TITLE = {
  ar: 'ما أولويتنا في برنامج UNDP لهذا العام؟',
  en: 'What comes first in this programme, and what should we start before all the other projects that were proposed?',
};
const optionsOf = (...texts) => texts.map((text, at) => ({ id: `o${at}`, text }));
const OPTIONS = optionsOf('قروض لماكينات CNC حديثة!', 'Online shop', 'تدريب الشباب');
const CHOICE = { method: 'plurality', options: OPTIONS, chart: 'bars' };
const CHOICES = ['o0', 'o0', 'o1', 'o2'].map((choice) => ({ choice }));

/** A server with one closed vote. */
async function closedVote(t, fields, ballots) {
  const items = [{ id: 'v', kind: 'vote', title: TITLE, ...fields }],
    running = await server(t, { sawt: 1, title: 'Sample', languages: ['ar', 'en'], items }),
    desk = await facilitator(t, running),
    people = await voters(t, running, Array(ballots.length).fill(undefined));
  await desk.act('open', { item: 'v' });
  people.forEach((voter, at) => voter.cast('v', ballots[at]));
  await Promise.all(people.map((voter) => voter.settled()));
  await desk.act('close', { item: 'v' });
  return running;
}

async function saves(person, format) {
  const [download] = await Promise.all([
    person.page.raw.waitForEvent('download'),
    person.click(`[data-act="chart-${format}"]`),
  ]);
  return readFileSync(await download.path());
}

const seesText = (person, text) => person.sees(text, (wanted) => document.body.innerText.includes(wanted), text);

/** Runs in a page: the number of dark pixels in the top seventh of an image, where the question is. */
async function questionInk(base64) {
  const image = await createImageBitmap(new Blob([Uint8Array.from(atob(base64), (byte) => byte.charCodeAt(0))])),
    canvas = new OffscreenCanvas(image.width, image.height / 7).getContext('2d');
  canvas.drawImage(image, 0, 0);
  return canvas.getImageData(0, 0, image.width, image.height / 7).data.filter((value) => value < 128).length / 3;
}

/** Runs in an SVG document: where each text is. */
function textBoxes() {
  return [...document.querySelectorAll('text')].map((node) => {
    const { left, right } = node.getBoundingClientRect();
    return { text: node.textContent, left, right };
  });
}

inEachEngine(
  'chart images',
  (place) => {
    async function openResults(t, running, lang) {
      const desk = await Desk.open(await place.context(t), running);
      await desk.setsLanguage(lang);
      await desk.selects('v');
      await desk.click('[data-act="mode-results"]');
      return desk;
    }

    /** Opens an SVG file as a document, which fails unless it is well-formed. */
    async function view(t, svg) {
      const page = await (await place.context(t)).page();
      await page.open(`data:image/svg+xml;base64,${Buffer.from(svg).toString('base64')}`);
      assert.equal(await page.eval(() => document.querySelector('parsererror')?.textContent), undefined);
      await page.eval(() => document.fonts.ready.then(() => true));
      return page;
    }

    test('the first PNG of an Arabic chart has its texts, in the same font as a later one', async (t) => {
      const desk = await openResults(t, await closedVote(t, CHOICE, CHOICES), 'ar'),
        first = await saves(desk, 'png');
      assert.ok((await desk.page.eval(questionInk, first.toString('base64'))) > 5000, 'the question is drawn');
      assert.ok(first.equals(await saves(desk, 'png')));
    });

    test('texts keep their places in a viewer that ignores directions and embedded fonts', async (t) => {
      const desk = await openResults(t, await closedVote(t, CHOICE, CHOICES), 'ar');
      for (const lang of ['ar', 'en']) {
        await desk.setsLanguage(lang);
        const svg = String(await saves(desk, 'svg')),
          width = Number(/ width="(\d+)"/.exec(svg)[1]),
          intended = await (await view(t, svg)).eval(textBoxes),
          plain = await (await view(t, svg.replace(/ direction="\w+"|<style>.*<\/style>/g, ''))).eval(textBoxes);
        assert.ok(plain.some(({ text }) => text === `\u202b${OPTIONS[0].text}\u202c`));
        plain.forEach(({ text, left, right }, at) => {
          const slack = 10 + 0.1 * (intended[at].right - intended[at].left);
          assert.ok(left > Math.max(0, intended[at].left - slack), `the left end of "${text}"`);
          assert.ok(right < Math.min(width, intended[at].right + slack), `the right end of "${text}"`);
        });
      }
    });

    test('colours of any notation become RGB and an opacity, and the heading and check code are copied', async (t) => {
      const rating = { method: 'score', params: { min: 1, max: 5 }, options: OPTIONS, decides: true },
        ballots = [1, 2, 4, 5].map((score) => ({ scores: { o0: score, o1: 3, o2: 5 } })),
        desk = await openResults(t, await closedVote(t, rating, ballots), 'ar'),
        paints = [...String(await saves(desk, 'svg')).matchAll(/ (?:fill|stroke)="([^"]*)"/g)].map((found) => found[1]);
      assert.ok(new Set(paints).size > 5);
      for (const paint of paints) assert.match(paint, /^(none|#fff|url\(#\w+\)|rgb\(\d+,\d+,\d+\))$/);

      await desk.page.eval((frame) => {
        const page = document.querySelector(frame).contentDocument,
          detail = Object.assign(page.createElement('p'), { className: 'verdict-detail', textContent: 'Two thirds' });
        detail.style.color = 'oklch(0.62796 0.25768 29.234 / 0.5)';
        page.querySelector('#scene .heading').append(detail);
        page.querySelector('.status-check .code').firstChild.data = '1234-ABCD';
      }, FRAME);
      const page = await view(t, await saves(desk, 'svg'));
      assert.deepEqual(
        await page.eval(() => {
          const textWith = (part) => [...document.querySelectorAll('text')].find((n) => n.textContent.includes(part)),
            status = textWith('1234'),
            xOf = (part) => status.getExtentOfChar(status.textContent.indexOf(part)).x;
          return [
            ...['fill', 'fill-opacity'].map((name) => textWith('Two thirds')?.getAttribute(name)),
            xOf('1234') < xOf('ABCD'),
          ];
        }),
        ['rgb(255,0,0)', '0.5', true],
      );
    });

    test('a chart of several pages has each option once', async (t) => {
      const options = Array.from({ length: 25 }, (_, at) => ({ id: `o${at}`, text: `Project ${at}.` })),
        desk = await openResults(t, await closedVote(t, { ...CHOICE, options, decides: true }, CHOICES), 'en'),
        names = String(await saves(desk, 'svg')).match(/Project \d+\.(?=\u202c?<)/g);
      assert.deepEqual(names.sort(), options.map(({ text }) => text).sort());
    });

    test('each slice of a donut lies under its percentage, without a dash offset', async (t) => {
      const desk = await openResults(
          t,
          await closedVote(t, { ...CHOICE, chart: 'donut', decides: false }, CHOICES),
          'en',
        ),
        page = await view(t, String(await saves(desk, 'svg')).replace(/ stroke-dashoffset="[^"]*"/g, ''));
      await page.viewport(1920, 1200);
      const colours = await page.eval(() =>
        [...document.querySelectorAll('text')]
          .filter((node) => node.textContent.endsWith('%') && getComputedStyle(node).textAnchor === 'middle')
          .map((node) => {
            const { x, y, width, height } = node.getBoundingClientRect();
            return document.elementsFromPoint(x + width / 2, y + height / 2)[1].getAttribute('stroke');
          }),
      );
      assert.deepEqual([colours.length, new Set(colours).size], [3, 3]);
    });

    test('characters that XML forbids break neither the SVG nor the PNG', async (t) => {
      const title = 'One\vword',
        running = await closedVote(t, { title, method: 'words' }, [{ words: ['tr\uffffust'] }]),
        desk = await openResults(t, running, 'en'),
        texts = (await (await view(t, await saves(desk, 'svg'))).eval(textBoxes)).map(({ text }) => text);
      assert.ok(texts.includes('One word') && texts.includes('tr\ufffdust'), String(texts));
      assert.equal(String((await saves(desk, 'png')).subarray(1, 4)), 'PNG');
    });

    test('the console reports a frame that fails or stays silent, and the next export works', async (t) => {
      const desk = await openResults(t, await closedVote(t, CHOICE, CHOICES), 'en'),
        { raw } = desk.page,
        hasFrame = () => desk.page.eval((frame) => document.querySelector(frame) !== null, FRAME);
      await desk.sees('the result is shown', () => !!document.querySelector('.results .bar[data-count]'));
      await raw.clock.install();
      for (const [fault, url, answer] of [
        ['a lost connection', FRAME_URL, (route) => route.abort()],
        ['a page that never arrives', FRAME_URL, () => {}],
        [
          'a page that never answers',
          FRAME_URL,
          (route) => route.fulfill({ contentType: 'text/html', body: '<p id="root">' }),
        ],
        ['a font that cannot be read', /\.woff2$/, (route) => route.fulfill({ status: 502 })],
      ]) {
        let was_asked = false;
        await raw.route(url, (route) => ((was_asked = true), answer(route)));
        await desk.click('[data-act="chart-svg"]');
        await until(fault, () => was_asked);
        await until(`the frame is discarded after ${fault}`, async () => {
          if (!(await hasFrame())) return true;
          return url === FRAME_URL && raw.clock.runFor(2000);
        });
        await seesText(desk, FAILED);
        await raw.unroute(url);
        await until('the message goes away', async () => {
          await raw.clock.runFor(3000);
          return desk.page.eval((text) => !document.body.innerText.includes(text), FAILED);
        });
      }
      assert.match(String(await saves(desk, 'svg')), /Online shop/);
      assert.deepEqual(desk.page.errors, []);
    });

    test('the results page reports a chart that could not be drawn, and draws it at the next click', async (t) => {
      const running = await closedVote(t, CHOICE, CHOICES),
        context = await place.context(t);
      await context.raw.route(FRAME_URL, (route) => route.abort());
      const records = await Records.open(context, running);
      await records.setsLanguage('en');
      await records.sees(
        'the failure',
        (text) => {
          const figure = document.querySelector('.chart-figure');
          figure.scrollIntoView();
          return figure.innerText.includes(text);
        },
        FAILED,
      );
      await context.raw.unroute(FRAME_URL);
      assert.match(String(await saves(records, 'svg')), /Online shop/);
      await records.sees(
        'the chart, without the message',
        (text) =>
          document.querySelector('.chart-figure img').naturalWidth > 0 && !document.body.innerText.includes(text),
        FAILED,
      );
      assert.deepEqual(records.page.errors, []);
    });
  },
  ['chromium'],
);
