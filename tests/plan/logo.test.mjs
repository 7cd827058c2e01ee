// The logo of the letterhead stands on every paper, is bounded, and is in no frame to the hall.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { Facilitator } from '../support/client.mjs';
import { letterhead, StrategyDay } from './strategy_day.mjs';
import { unzipped } from './word_file.mjs';

/** The head of a PNG, which is all that the server reads, and noughts. */
function png(width, height, bytes = 100) {
  const file = Buffer.alloc(bytes);
  file.write('\x89PNG\r\n\x1a\n\0\0\0\rIHDR', 'latin1');
  file.writeUInt32BE(width, 16);
  file.writeUInt32BE(height, 20);
  return file;
}
const address = (file) => `data:image/png;base64,${file.toString('base64')}`;

test('a logo from the agenda or the desk is on every paper, and what is none is refused', async (t) => {
  const first = png(200, 100),
    largest = png(2000, 100, 32 * 1024);
  const day = await StrategyDay.open(t, { letterhead: { logo: address(first) } }),
    stage = await Facilitator.open(day.running, 'stage');
  t.after(() => stage.close());
  const sets = (logo) => day.desk.act('agenda', { what: { letterhead: { ...letterhead, logo } } });
  const standsEverywhere = async (file, width_mm, height_mm) => {
    const parts = unzipped(await day.file('strategy.docx'));
    assert.deepEqual(parts.get('word/media/logo.png'), file);
    assert.ok(parts.get('word/header1.xml').includes(`cx="${width_mm * 36_000}" cy="${height_mm * 36_000}"`));
    for (const html of [await day.file('report.html'), await day.running.get(`/plan/${day.running.code}`)])
      assert.ok(html.includes(`src="${address(file)}"`));
  };
  await day.desk.act('show', { view: 'plan' });
  await standsEverywhere(first, 28, 14);
  await sets(address(largest));
  await standsEverywhere(largest, 70, 3.5);

  const files = [png(1, 1, 32 * 1024 + 1), png(0, 1), png(1, 2001), first.subarray(0, 23), Buffer.alloc(100)];
  for (const wrong of [...files.map(address), `${address(first)}" onerror="`, 'https://example.org/logo.png', '', 7])
    await assert.rejects(sets(wrong), /letterhead\.logo/);

  for (const { connection } of [day.desk, stage, day.hall[0]]) {
    await connection.waitFor('the change', (message) => message.type !== 'welcome' && message.workshop);
    assert.equal(JSON.stringify(connection.messages).includes('data:image'), connection === day.desk.connection);
  }
});
