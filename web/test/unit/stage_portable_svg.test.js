import test from 'node:test';
import assert from 'node:assert/strict';
import { arcPath, fitForXml, leftToRightLine, plainColour } from '../../stage/portable_svg.js';

test('every UTF-16 code unit becomes something that XML allows, and an allowed one stays', () => {
  const allowed = /^[\t\n\r -\ud7ff\ue000-\ufffd]*$/;
  for (let code = 0; code <= 0xffff; code++) {
    const unit = String.fromCharCode(code);
    if (allowed.test(unit)) assert.equal(fitForXml(unit), unit);
    else assert.match(fitForXml(unit), allowed);
  }
});

test('surrogate pairs survive, lone halves are marked, and a vertical tab still separates words', () => {
  assert.equal(fitForXml('👍 \udc4d\ud83d a\vb\0c\uffff'), '👍 \ufffd\ufffd a bc\ufffd');
});

test('a colour becomes whole RGB values within range, and an opacity', () => {
  for (const [colour, rgb, opacity] of [
    ['rgb(11, 110, 117)', 'rgb(11,110,117)', 1],
    ['rgba(11, 110, 117, 0.25)', 'rgb(11,110,117)', 0.25],
    ['rgba(0, 0, 0, 0)', 'rgb(0,0,0)', 0],
    ['color(srgb 0.2 0.4 1 / 0.5)', 'rgb(51,102,255)', 0.5],
    ['color(srgb 1.09 -0.22 1.5e-7)', 'rgb(255,0,0)', 1],
    ['color(srgb none 1 0)', 'rgb(0,255,0)', 1],
  ])
    assert.deepEqual(plainColour(String(colour)), { rgb, opacity });
  for (const other of ['oklab(0.5 0.1 0.1)', 'color(srgb-linear 1 0 0)', 'none'])
    assert.equal(plainColour(other), null);
});

test('a right-to-left line carries its own direction and is anchored from the left', () => {
  assert.deepEqual(leftToRightLine('قروض\u2029CNC! ', 'rtl', 'start'), {
    text: '\u202bقروض CNC!\u202c',
    anchor: 'end',
  });
  assert.equal(leftToRightLine('قروض', 'rtl', 'end').anchor, 'start');
  assert.deepEqual(leftToRightLine('', 'rtl', 'middle'), { text: '', anchor: 'middle' });
  assert.deepEqual(leftToRightLine('Loans ', 'ltr', 'end'), { text: 'Loans', anchor: 'end' });
});

test('a dash of a circle becomes two arcs, even when it is the whole circle', () => {
  const circle = { cx: 5, cy: 0, r: 10 };
  assert.equal(arcPath(circle, 5 * Math.PI, 10 * Math.PI), 'M5 10A10 10 0 0 1 -5 0A10 10 0 0 1 5 -10');
  assert.equal(arcPath(circle, 0, 20 * Math.PI), 'M15 0A10 10 0 0 1 -5 0A10 10 0 0 1 15 0');
});
