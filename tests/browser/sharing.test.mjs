// What organisers take from the results page: charts as images, the slides, and the report through the print dialog.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

import { sampleDay } from '../plan/sample_day.mjs';
import { slidesOf, unzipped } from '../plan/word_file.mjs';
import { violations } from './room/axe.mjs';
import { Records } from './room/people.mjs';
import { inEachEngine } from './room/suite.mjs';

const TITLE = 'Stratégie de la filière cuir et chaussure';
const CARD = '[data-item="priorities"][data-round]';

async function downloads(records, selector) {
  const [download] = await Promise.all([records.page.raw.waitForEvent('download'), records.click(selector)]);
  return { name: download.suggestedFilename(), bytes: readFileSync(await download.path()) };
}

/** Runs in a page: the share of an image's pixels that have the accent's colour. */
async function accentShare(url) {
  const image = Object.assign(new Image(), { src: url });
  await image.decode();
  const canvas = new OffscreenCanvas(image.width, image.height).getContext('2d');
  canvas.drawImage(image, 0, 0);
  const { data } = canvas.getImageData(0, 0, image.width, image.height);
  let count = 0;
  for (let at = 0; at < data.length; at += 4) count += Number(data[at] < 40 && data[at + 1] > 80 && data[at + 2] > 80);
  return (4 * count) / data.length;
}

/** The download is held back, and the first answer about its progress comes from a node that does not have it. */
async function downloadsCsvSlowly(records) {
  const { raw } = records.page,
    held = new Promise((resolve) => raw.route(/log\.csv.*progress=/, resolve));
  let polls = 0;
  await raw.route(/export-progress/, (route) => route.fulfill({ json: { percent: polls++ === 0 ? null : 42 } }));
  const saved = downloads(records, '[data-act="download-csv"]');
  await records.sees('the progress', () => document.querySelector('[data-part="progress"] [value="42"]') !== null);
  await (await held).continue();
  await records.sees('no progress', () => document.querySelector('[data-part="progress"]:not([hidden])') === null);
  await raw.unrouteAll();
  return saved;
}

inEachEngine(
  'the results page',
  (place) => {
    test('gives charts as images, files with the workshop’s name, and the report to the print dialog', async (t) => {
      const day = await sampleDay(t),
        records = await Records.open(await place.context(t), day.running);
      await records.setsLanguage('fr');

      const slides = await downloads(records, '[data-act="download-slides"]');
      assert.equal(slides.name, `${TITLE} - Diapositives - fr.pptx`);
      const titles = slidesOf(unzipped(slides.bytes)).map(({ texts }) => texts[0]);
      assert.match(titles.join('\n'), /^Plan d’action$[^]*^Priorités$/mu);
      const csv = await downloadsCsvSlowly(records),
        text = async (button) => String((await downloads(records, button)).bytes);
      assert.equal(csv.name, `${TITLE} - Registre signé - fr.csv`);
      assert.equal(String(csv.bytes), await day.running.read('log.csv?lang=fr'));
      assert.equal(await text('[data-act="download-jsonl"]'), await day.running.log('jsonl'));
      assert.equal(
        await text(`${CARD} [data-act="download-abif"]`),
        await day.running.read('ballots?format=abif&item=priorities&round=1&lang=fr'),
      );

      const showsChart = (text) =>
        records.sees(
          `the chart has "${text}"`,
          (card, wanted) => {
            document.querySelector(card).scrollIntoView();
            return decodeURIComponent(document.querySelector(`${card} img`).src).includes(wanted);
          },
          CARD,
          text,
        );
      await showsChart('Une boutique en ligne');
      const { scores } = (await day.running.results()).items.find(({ id }) => id === 'priorities').rounds[0].result;
      const svg = await downloads(records, `${CARD} [data-act="chart-svg"]`),
        counts = [...String(svg.bytes).matchAll(/data-option="(\w+)" data-count="(\d+)"/g)];
      assert.equal(svg.name, 'Quelles sont nos priorités - fr.svg');
      assert.deepEqual(Object.fromEntries(counts.map(([, id, count]) => [id, Number(count)])), scores);
      assert.doesNotMatch(String(svg.bytes), /var\(|class=|href="\//);
      const png = await downloads(records, `${CARD} [data-act="chart-png"]`);
      assert.ok(
        (await records.page.eval(accentShare, `data:image/png;base64,${png.bytes.toString('base64')}`)) > 0.05,
        'the bars are drawn',
      );
      await records.click(`${CARD} [data-act="chart-by-group"]`);
      await showsChart('Tanneries');
      assert.deepEqual(await violations(records.page), []);

      // A headless browser has no print dialog, so the call itself is observed.
      await records.page.eval(() => {
        const observe = ({ target: { contentWindow: view } }) => {
          if (!view) return;
          view.print = () => {
            const page = view.document;
            window.printed = [
              page.title,
              view.getComputedStyle(page.querySelector('h1')).fontSize,
              page.querySelectorAll('.one-page').length,
            ];
          };
        };
        document.addEventListener('load', observe, true);
      });
      await records.click('[data-act="download-pdf"]');
      assert.deepEqual(await records.sees('the report is printed', () => window.printed), [
        `${TITLE} - Rapport - fr`,
        '27.2px',
        5, // the group work has a line instead of a page
      ]);

      await records.picks('[data-field="document-language"]', 'ar');
      const { title } = JSON.parse(await day.running.read('agenda.json')),
        arabic = await downloads(records, '[data-act="download-slides"]');
      assert.equal(arabic.name, `${title.ar} - Diapositives - ar.pptx`);
      assert.deepEqual(records.page.errors, []);
    });
  },
  ['chromium'],
);
