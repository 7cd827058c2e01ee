// The Word file, the slides, their charts and the charts' workbooks are valid Office Open XML. The schemas of ISO/IEC 29500
// (transitional) are not ours to include: SAWT_OOXML_SCHEMAS names their folder.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { join, posix } from 'node:path';
import { test } from 'node:test';

import { download, jointReport, serve } from '../documents/outputs.mjs';
import { archiveOf } from '../documents/recordings.mjs';
import { scratchFolder } from '../support/program.mjs';
import { fullPlan } from './full_plan.mjs';
import { objectivesOf, setPlan } from './plan_fields.mjs';
import { sampleDay } from './sample_day.mjs';
import { unzipped } from './word_file.mjs';

const scratch = scratchFolder();
const folder = process.env.SAWT_OOXML_SCHEMAS;
const SCHEMAS = [
  [/\/charts\/\w+\.xml$/, 'dml-chart.xsd'],
  [/\/theme\/\w+\.xml$/, 'dml-main.xsd'],
  [/^word\/\w+\.xml$/, 'wml.xsd'],
  [/^ppt\/[\w/]+\.xml$/, 'pml.xsd'],
  [/^xl\/[\w/]+\.xml$/, 'sml.xsd'],
];

/** Each archive, with those embedded in it. */
const packagesOf = (archive, files = unzipped(archive)) => [
  files,
  ...[...files].flatMap(([name, content]) => (name.endsWith('.xlsx') ? packagesOf(content) : [])),
];

test('the Office files are consistent packages of valid parts', async (t) => {
  const day = await sampleDay(t),
    packages = [];
  const add = async (...names) => {
    for (const name of names) packages.push(...packagesOf(await day.file(name)));
  };
  await add('strategy.docx?lang=fr', 'slides.pptx?lang=ar', 'votes.xlsx?lang=ar');
  await setPlan(day.desk, fullPlan(await objectivesOf(day.running)));
  await add('strategy.docx?lang=ar', 'progress.docx?lang=fr', 'strategy.pptx?lang=ar');
  const reviewed = await serve(t, { archive: archiveOf('reviewed_plan') }, scratch.path),
    reports = [
      download(reviewed, 'progress.docx?report=3&lang=ar'),
      download(reviewed, 'progress.docx?report=4'),
      download(reviewed.review, 'minutes.docx'),
      jointReport(reviewed.ready, 'ar'),
    ];
  for (const file of await Promise.all(reports)) packages.push(...packagesOf(file));

  for (const files of packages)
    for (const [name, content] of files) {
      const xml = String(content);
      for (const [, part] of xml.matchAll(/PartName="\/([^"]+)"/g)) assert.ok(files.has(part), part);
      for (const [, target] of name.endsWith('.rels') ? xml.matchAll(/Target="([^"]+)"/g) : [])
        assert.ok(files.has(posix.join(name, '../..', target)), `${name}: ${target}`);
      const links = String(files.get(posix.join(name, '../_rels', `${posix.basename(name)}.rels`)));
      for (const [, id] of name.endsWith('.xml') ? xml.matchAll(/ r:(?:id|embed)="(\w+)"/g) : [])
        assert.ok(links.includes(`Id="${id}"`), `${name}: ${id}`);
    }

  if (!folder) return t.diagnostic('SAWT_OOXML_SCHEMAS is not set, so the parts were not validated');
  for (const [name, input] of packages.flatMap((files) => [...files])) {
    const schema = SCHEMAS.find(([pattern]) => pattern.test(name))?.[1];
    if (!schema) continue;
    const { status, stderr, error } = spawnSync(
      'xmllint',
      ['--nonet', '--noout', '--schema', join(folder, schema), '-'],
      { input },
    );
    assert.equal(status, 0, `${name}: ${error ?? stderr}`);
  }
});
