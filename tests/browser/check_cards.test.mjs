// The check page of a hand-over ZIP accepts that ZIP when it has images, and its log voting cards, questions and categories.

import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';

import { markup, presentedDay } from '../images/presented_day.mjs';
import { unzipped } from '../plan/word_file.mjs';
import { scratchFolder } from '../support/program.mjs';
import { until } from '../support/until.mjs';
import { inEachEngine } from './room/suite.mjs';

inEachEngine('the check page of a presented day', (place) => {
  test('recounts every round, and shows ideas as text with their categories', async (t) => {
    const { workshop, file } = await presentedDay(t),
      { path } = scratchFolder(),
      zip = await file('hand-over.zip'),
      page = await (await place.context(t)).page();
    writeFileSync(join(path, 'all.zip'), zip);
    writeFileSync(join(path, 'check.html'), unzipped(zip).get(`sawt-${workshop.code}/check.html`));
    await page.open(pathToFileURL(join(path, 'check.html')).href);
    await page.upload('input[type=file]', [join(path, 'all.zip')]);
    await until('the page is done', () => page.eval(() => document.body.dataset.view === 'done'));
    const found = await page.eval(() => ({
      finding: { ...document.querySelector('.finding').dataset },
      rounds: document.querySelectorAll('.round[data-status=closed]').length,
      threats: document.querySelector('[data-categories=threats]')?.parentElement.querySelector('bdi').textContent,
      text: document.body.textContent,
    }));
    assert.deepEqual(found.finding, { verdict: 'unproven' });
    assert.equal(found.rounds, 4);
    assert.equal(found.threats, 'Cheap imports');
    assert.ok(found.text.includes(markup));
  });
});
