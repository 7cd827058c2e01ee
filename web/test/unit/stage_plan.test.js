import test from 'node:test';
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { planUrlOf } from '../../stage/plan/link.js';
import { qrCodeOf } from '../../stage/plan/qr_code.js';
import { chosenOf, totalOf, translated } from '../../stage/plan/summary.js';

test('the address of the plan keeps the long code, and is not misled by digits elsewhere', () => {
  assert.equal(planUrlOf('http://10.0.0.2:8080/482913'), 'http://10.0.0.2:8080/plan/482913');
  assert.equal(planUrlOf('https://123456.example/482913?long=AB12'), 'https://123456.example/plan/482913?long=AB12');
});

// The npm package qrcode 1.5 gives the same modules for these texts (level M, mask 2).
test('QR codes of one block and of several are those of an independent encoder', () => {
  for (const [text, size, hash] of /** @type {[string, number, string][]} */ ([
    ['http://192.168.1.20:8080/plan/482913', 29, '5583b5ca81298b8a'],
    [`https://sawt.example/plan/482913?long=${'x'.repeat(150)}`, 57, 'fe71c99ea6357ac5'],
  ])) {
    const qr = qrCodeOf(text);
    assert.equal(qr?.size, size);
    assert.equal(createHash('sha256').update(qr.path).digest('hex').slice(0, 16), hash);
  }
  assert.ok(qrCodeOf('x'.repeat(412)));
  assert.equal(qrCodeOf('x'.repeat(413)), null);
});

test('each selected project has one card, the most votes first, and none if it or its priority was annulled', () => {
  const project = (/** @type {string} */ id, /** @type {object} */ more) => ({
    item: 'tables',
    id,
    chosen: true,
    ...more,
  });
  const objectives = [
    { projects: [project('1-1', { votes: 2 }), project('1-2', { chosen: false }), project('1-3', { void: true })] },
    { projects: [project('2-1', { votes: 5 }), project('1-1', { votes: 2 })] },
    { projects: [project('3-1', { votes: 9 })], void: 'A mistake' },
  ];
  assert.deepEqual(
    chosenOf(/** @type {any} */ ({ objectives })).map((each) => each.project.id),
    ['2-1', '1-1'],
  );
});

test('an answer without a translation stays as it was written', () => {
  const project = /** @type {any} */ ({
    what: 'Lab',
    lead: 'Union',
    translations: { what: { fr: 'Labo' }, lead: { es: 'Unión' } },
  });
  const { what, lead } = translated(project, 'fr');
  assert.deepEqual([what, lead], ['Labo', 'Union']);
});

test('the total says what it covers and how many projects it leaves out', () => {
  const i18n = /** @type {any} */ ({
    number: String,
    t: (/** @type {string} */ key, /** @type {object} */ args) => `${key} ${Object.values(args)}`,
  });
  const total = (/** @type {any} */ plan) => Object.values(totalOf(i18n, plan));
  const cost = { above: 0, upto: 500 };
  assert.deepEqual(total({ cost, covers: 'chosen', uncosted: 1 }), [
    'plan_total_chosen cost_upto 500',
    'plan_total_without 1',
  ]);
  assert.deepEqual(total({ cost, covers: 'all' }), ['plan_total_all cost_upto 500', '']);
  assert.deepEqual(total({ covers: 'chosen', uncosted: 2 }), ['', 'plan_total_none 2']);
});
