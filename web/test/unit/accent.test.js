// Any accent colour keeps WCAG AA contrast against the real tokens, in both themes.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

import { accentPalette, applyAccent, contrast } from '../../shared/accent.js';

const [light, dark] = readFileSync(new URL('../../shared/tokens.css', import.meta.url), 'utf8')
  .replaceAll('#fff;', '#ffffff;')
  .split(/^:root/m)
  .slice(1)
  .map((block) => Object.fromEntries([...block.matchAll(/(--[\w-]+): (#\w{6});/g)].map((match) => match.slice(1))));

const levels = Array.from({ length: 16 }, (_, digit) => digit.toString(16).repeat(2));
const colours = levels.flatMap((red) => levels.flatMap((green) => levels.map((blue) => `#${red}${green}${blue}`)));

test('contrast matches known WCAG ratios', () => {
  assert.equal(contrast('#000000', '#ffffff').toFixed(2), '21.00');
  assert.equal(contrast('#ffffff', '#767676').toFixed(2), '4.54');
  assert.equal(contrast('#ff0000', '#ffffff').toFixed(2), '4.00');
});

for (const [theme, defaults] of Object.entries({ light, dark }))
  test(`4,096 accents keep AA contrast in the ${theme} theme`, () => {
    for (const accent of colours) {
      const tokens = { ...defaults, ...accentPalette(accent, theme) };
      const check = (front, backgrounds, ratio) => {
        for (const back of backgrounds)
          assert.ok(contrast(tokens[front], tokens[back]) >= ratio, `${accent}: ${front} on ${back}`);
      };
      check('--act', ['--ground', '--surface', '--sunk', '--act-soft'], 4.5);
      check('--act-ink', ['--act', '--act-press'], 4.5);
      check('--ink-soft', ['--act-soft'], 4.5);
      check('--ink', ['--act-soft', '--accent-tint'], 7);
      check('--bar', ['--ground', '--surface', '--bar-track'], 3);
    }
  });

test('a colour with enough contrast is used as given', () => {
  assert.equal(accentPalette('#7a1f5c', 'light')['--act'], '#7a1f5c');
  assert.equal(accentPalette('#ffd400', 'dark')['--act'], '#ffd400');
});

test('a missing or malformed accent restores the default colours', () => {
  const style = new Map();
  const node = { style: { setProperty: (name, value) => (value ? style.set(name, value) : style.delete(name)) } };
  for (const accent of [undefined, 'red', '#12']) {
    applyAccent(node, '#7a1f5c', 'light');
    assert.equal(style.get('--act'), '#7a1f5c');
    applyAccent(node, accent, 'light');
    assert.equal(style.size, 0);
  }
});
