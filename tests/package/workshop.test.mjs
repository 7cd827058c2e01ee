// A packaged program holds a whole workshop, survives a kill, and exports and verifies it. See run.sh.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { StrategyDay } from '../plan/strategy_day.mjs';
import { need } from '../support/packages.mjs';
import { program } from '../support/program.mjs';

const { strFromU8, unzipSync } = need('fflate');

test('a strategy day, from the first idea to the verified ZIP export', async (t) => {
  const day = await StrategyDay.open(t),
    { running } = day;
  await day.whole();
  await running.kill();
  await running.restart();
  const { items } = await running.results();
  assert.deepEqual(items.find(({ id }) => id === 'first').rounds[0].result.winners, ['p1', 'p4']);
  assert.match(await running.get('/desk'), /cluster-day/, 'the templates are inside');

  const archive = await day.file('hand-over.zip'),
    files = unzipSync(archive),
    inside = (name) => files[`sawt-${running.code}/${name}`];
  assert.match(strFromU8(unzipSync(inside('strategy-ar.docx'))['word/document.xml']), /شراء جهاز فحص/);
  assert.ok(unzipSync(inside('sheets-ar.xlsx'))['xl/workbook.xml']);

  const exported = join(running.folder, 'كل النتائج.zip'),
    run = (...words) => execFileSync(program, words, { encoding: 'utf8' });
  run('export', running.code, '--data', join(running.folder, 'data'), '--format', 'hand-over', '-o', exported);
  assert.ok(readFileSync(exported).equals(archive));
  assert.match(run('verify', exported, '--key', running.ready.workshops[0].log_key), /VERIFIED/);
  assert.match(run('backup', join(running.folder, 'copy'), '--data', join(running.folder, 'data')), /all verified/);
});
