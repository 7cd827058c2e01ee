// The manual's table of browsers, and the packed scripts and styles, agree with web/build/browsers.mjs.

import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { test } from 'node:test';

import { BROWSERS } from '../../web/build/browsers.mjs';
import { top } from '../support/packages.mjs';
import { scriptFaults, styleFaults } from './compatibility.mjs';

const packed = join(dirname(process.env.SAWT_PROGRAM), 'pages');

const ROWS = {
  Participant: 'phone',
  Assistant: 'desk',
  'Remote control': 'desk',
  Help: 'help',
  Projector: 'stage',
  Console: 'on_demand',
  'Results and records': 'records',
  'Offline verification': 'check',
};

/** The packed files of each entry of the list. The PDF reader is left out: it brings its own fallbacks and requirements. */
const FILES = {
  phone: /^(phone-en|first_.*-en|m_(?!desk-).*\.js)$/,
  desk: /^desk$/,
  help: /^help_README$/,
  on_demand: /^m_desk-(?!pdf).*\.js$/,
  stage: /^stage$/,
  records: /^records$/,
  check: /^check$/,
};

/** The scripts and style sheets in a packed file. The phone's modules have their style sheet as a string. */
function contentsOf(name) {
  const text = readFileSync(join(packed, name), 'utf8'),
    all = (pattern) => [...text.matchAll(pattern)].map((found) => found.at(-1));
  if (text.startsWith('<!'))
    return { scripts: all(/<script(?: type="module")?>(.*?)<\/script>/gs), styles: all(/<style>(.*?)<\/style>/gs) };
  return { scripts: [text], styles: all(/[=:](["'`])([.[@][a-z](?:(?!\1).)*\})\1/g) };
}

test('the manual states the browsers of every page', () => {
  const [, table] = /## Browsers\n[^|]*((?:\|.*\n)+)/.exec(readFileSync(join(top, 'docs/install.md'), 'utf8')),
    rows = Object.entries(ROWS).map(([page, key]) => `| ${[page, ...Object.values(BROWSERS[key])].join(' | ')} |`);
  assert.deepEqual(table.trim().split('\n').slice(2), rows);
  assert.deepEqual(new Set(Object.values(ROWS)), new Set(Object.keys(BROWSERS)));
});

for (const [key, browsers] of Object.entries(BROWSERS))
  test(`the packed files of "${key}" need no newer browser`, async () => {
    // A module is packed once for each language, with the same code.
    const names = readdirSync(packed).filter((name) => FILES[key].test(name)),
      distinct = new Map(names.map((name) => [name.replace(/-[0-9a-f]{10}\.js$/, ''), name])),
      faults = new Set();
    assert.ok(names.length > 0);
    for (const [short, name] of distinct) {
      const { scripts, styles } = contentsOf(name);
      for (const script of scripts)
        for (const fault of scriptFaults(script, browsers)) faults.add(`${short}: ${fault}`);
      for (const style of styles)
        for (const fault of await styleFaults(style, browsers)) faults.add(`${short}: ${fault}`);
    }
    assert.deepEqual([...faults], []);
  });

test('the check finds what old phones lack', async () => {
  for (const script of [
    '/(?<!a)b/u.test(name)',
    'new RegExp("(?<=a)b")',
    'structuredClone(name)',
    'AbortSignal.timeout(1)',
    'name.split("").findLast(Boolean)',
    'self.f?.(...name, 1)',
  ])
    assert.notDeepEqual(scriptFaults(script, BROWSERS.phone), [], script);
  for (const style of [
    '@layer a{b{color:red}}',
    'a{grid-template-rows:subgrid}',
    'a{height:100dvh}',
    'a{&:hover{color:red}}',
    'a,b:has(c){display:none}',
    '@media(width<40rem){a{color:red}}',
    '@media(min-width:1px)and (not (min-width:2px)){a{color:red}}',
  ])
    assert.notDeepEqual(await styleFaults(style, BROWSERS.phone), [], style);
});
