// Completing the strategy in the console: saving as one types, reloads, two editors, and the documents.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { wordOf } from '../plan/documents.mjs';
import { StrategyDay } from '../plan/strategy_day.mjs';
import { until } from '../support/until.mjs';
import { violations } from './room/axe.mjs';
import { Desk } from './room/people.mjs';
import { inEachEngine } from './room/suite.mjs';

const field = (desk, end) => desk.page.raw.locator(`[data-plan-field$="${end}"] :is(input, textarea)`).first();
const hasStatus = (desk, status) => desk.page.raw.waitForSelector(`[data-plan-status="${status}"]`);
const savedAt = async (day, key) => JSON.parse(await day.running.read('strategy')).fields[key]?.value;

async function fill(desk, end, text) {
  await field(desk, end).fill(text);
  await field(desk, end).blur();
}

inEachEngine('the Plan mode', (place) => {
  async function editor(t, day) {
    const desk = await Desk.open(await place.context(t, { still: true }), day.running);
    await desk.setsLanguage('en');
    await desk.click('[data-act="mode-plan"]');
    await hasStatus(desk, 'saved');
    return desk;
  }

  test('what is typed reaches the preview and the Word file, and an unreadable amount waits in its field', async (t) => {
    const day = await StrategyDay.open(t);
    await day.whole();
    const desk = await editor(t, day),
      { raw } = desk.page;
    assert.equal(await raw.locator('[data-gap="background"]').count(), 1);
    await fill(desk, 'strategy:background', 'Exports have halved.\nTanneries are closing.');
    await hasStatus(desk, 'saved');
    assert.equal(await raw.locator('[data-gap="background"]').count(), 0);

    await raw.locator('[data-project-section]').first().click();
    await desk.click('[data-act="add-funding"]');
    await fill(desk, '/source', 'Sample fund');
    await fill(desk, '/amount', 'plenty');
    await hasStatus(desk, 'stuck');
    assert.equal(await field(desk, '/amount').inputValue(), 'plenty');
    assert.deepEqual(await violations(desk.page), []);
    await fill(desk, '/amount', '١٢٠٠٠');
    await hasStatus(desk, 'saved');

    await desk.click('[data-act="preview-strategy"]');
    await raw.frameLocator('.plan-preview').getByText('Tanneries are closing.').waitFor();
    const word = (await wordOf(day)).map(({ text }) => text);
    assert.ok(word.includes('Exports have halved.'));
    assert.ok(word.some((text) => text.includes('Sample fund') && text.includes('12,000')));
  });

  test('the median of a number question becomes a baseline, with its unit and source', async (t) => {
    const day = await StrategyDay.open(t),
      options = [{ id: 'unit', text: 'employees' }];
    await day.whole();
    await day.add({ id: 'size', kind: 'vote', title: 'How many do you employ?', method: 'number', options });
    await day.holds(
      'size',
      [3, 8, 12, 20, 90].map((value) => ({ number: String(value) })),
    );
    const desk = await editor(t, day),
      { raw } = desk.page;
    await raw.locator('[data-project-section]').first().click();
    await raw.locator('[data-field="baseline-from-room"]').first().selectOption('0');
    await until('the baseline is shown', async () => (await field(desk, '/baseline').inputValue()) === '12');
    await hasStatus(desk, 'saved');
    const word = (await wordOf(day)).map(({ text }) => text).join('\n');
    assert.match(word, /\(employees\)\n12\n.*How many do you employ\?/u);

    await fill(desk, '/unit', '');
    await fill(desk, '/target', '35 %');
    await hasStatus(desk, 'saved');
    assert.ok((await wordOf(day)).some(({ text }) => text === '35%'));
    await field(desk, '/unit').selectText();
    await raw.keyboard.type('of members');
    assert.equal(await field(desk, '/unit').inputValue(), '% of members');
    await fill(desk, '/unit', '%');
    await field(desk, '/unit').selectText();
    await raw.keyboard.type('members');
    assert.equal(await field(desk, '/unit').inputValue(), 'members');
    await raw.getByText('The documents show this number without %.').waitFor();
  });

  test('an indicator takes readings in a workshop without projects', async (t) => {
    const options = ['a', 'b'].map((id) => ({ id, text: `Sample ${id}` })),
      items = [{ id: 'v', kind: 'vote', title: 'Sample', method: 'plurality', role: 'priorities', options }],
      day = await StrategyDay.open(t, { items, languages: ['ar', 'en'], translations: { عضو: { en: 'members' } } }),
      row = 'strategy:indicator/1';
    await day.holds('v', [{ choice: 'a' }]);
    await day.desk.act('plan', {
      base: 0,
      set: {
        [`${row}/name`]: 'Sample indicator',
        [`${row}/unit`]: 'عضو',
        [`${row}/baseline`]: '1',
        [`${row}/target`]: '9',
      },
    });
    const desk = await editor(t, day),
      { raw } = desk.page;
    await raw.click('[data-act="plan-progress"]');
    await raw.click('[data-act="add-reading"]');
    await raw.fill('[data-field="reading"]', '4%');
    await raw.getByText('The documents show this number without %.').waitFor();
    await raw.fill('[data-field="reading-month"]', '2026-01');
    await raw.click('[data-act="reading-save"]');
    await until('the reading is saved', async () => (await savedAt(day, `${row}/reading/2026-01`)) === '4');
    await raw.getByText(/38%/u).waitFor();
    await raw.click('[data-act="add-reading"]');
    await raw.fill('[data-field="reading"]', '50');
    await raw.getByText('This is far beyond the target.').waitFor();
    await raw.fill('[data-field="reading"]', '5');
    await raw.fill('[data-field="reading-month"]', '2026-02');
    await raw.click('[data-act="reading-save"]');
    await raw.getByText(/Earlier: \W?4\W? \(January 2026\)/u).waitFor();
    await raw.getByText('Sample indicator (members)').waitFor();
    await raw.selectOption('[data-field="document-language"]', 'en');
  });

  test('the languages of the documents and of the writing are kept', async (t) => {
    const day = await StrategyDay.open(t);
    await day.whole();
    const desk = await editor(t, day),
      { raw } = desk.page,
      missing = async () => Number(/\d+/u.exec(await raw.textContent('[data-act="plan-translations"]')));
    await raw.selectOption('[data-field="document-language"]', 'fr');
    await fill(desk, 'strategy:vision', 'Un cuir reconnu');
    await fill(desk, 'strategy:end', 'december 2029');
    await until('the month is read', async () => (await savedAt(day, 'strategy:end')) === '2029-12');
    const before = await missing();
    await raw.selectOption('[data-field="plan-language"]', 'fr');
    await until('the vision counts as French', async () => (await missing()) === before - 1);
    await raw.reload();
    await desk.switchesTo('results');
    assert.equal(await raw.inputValue('[data-field="document-language"]'), 'fr');
  });

  test('neither a reload, a stopped server nor a second editor loses a text', async (t) => {
    const day = await StrategyDay.open(t);
    await day.whole();
    const [first, second] = [await editor(t, day), await editor(t, day)];
    await field(first, 'strategy:vision').fill('Typed before a reload');
    await first.page.raw.reload();
    await first.click('[data-act="mode-plan"]');
    await until('the draft is saved', async () => (await savedAt(day, 'strategy:vision')) === 'Typed before a reload');

    await day.running.kill();
    await fill(first, 'strategy:background', 'First');
    await fill(second, 'strategy:background', 'Second');
    await hasStatus(first, 'waiting');
    await day.running.restart();
    const hasConflict = (desk) => desk.page.raw.locator('[data-part="conflict"]').isVisible();
    await until('one editor is asked', async () => (await hasConflict(first)) || hasConflict(second));
    const [asked, own, other] = (await hasConflict(first)) ? [first, 'First', 'Second'] : [second, 'Second', 'First'];
    assert.equal(await savedAt(day, 'strategy:background'), other);
    assert.equal(await field(asked, 'strategy:background').inputValue(), own);
    await asked.click('[data-act="keep-mine"]');
    await hasStatus(asked, 'saved');
    assert.equal(await savedAt(day, 'strategy:background'), own);
  });
});
