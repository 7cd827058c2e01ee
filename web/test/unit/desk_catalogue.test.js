import test from 'node:test';
import assert from 'node:assert/strict';
import { words as methods } from '#words/methods';
import { words } from '#words/pages+desk';
import { FAMILIES, METHODS, kindOf } from '../../desk/editor/catalogue.js';
import { forms } from './forms.js';

const known = new Set(Object.keys(words.ar));

test('the form offers every method of the program, as what it is', () => {
  assert.deepEqual(
    Object.keys(forms).filter((method) => !METHODS.includes(method)),
    [],
    'each needs a line in desk/catalogue.js',
  );
  for (const method of METHODS) {
    const { ballot, asks = false } = kindOf(method);
    assert.deepEqual(
      { ballot, decides: !asks },
      { ballot: forms[method]?.ballot, decides: forms[method]?.decides },
      method,
    );
  }
});

test('a method that the form does not offer keeps what its item says', () => {
  const item = /** @type {any} */ ({
    method: 'tomorrow',
    form: { ballot: 'budget' },
    decides: false,
    params: { a: 1 },
  });
  assert.deepEqual(kindOf('tomorrow', item), {
    method: 'tomorrow',
    ballot: 'budget',
    asks: true,
    fields: [],
    family: '',
  });
  assert.equal(kindOf('tomorrow').ballot, undefined);
});

test('each kind says what it is and when it fits, and each field what it asks', () => {
  for (const method of Object.keys(forms))
    assert.ok(methods.en[`name_${method}`], `${method} has no name in the section methods`);
  for (const { family, kinds: of } of FAMILIES) {
    assert.ok(known.has(`family_${family}`), family);
    for (const { method, fields } of of) {
      assert.ok(known.has(`when_${method}`), method);
      for (const field of fields) {
        assert.ok(known.has(`field_${field.name}`), `${method}: ${field.name}`);
        for (const value of field.values ?? [])
          assert.ok(
            known.has(`choice_${field.name}_${value.replace('/', '_') || 'none'}`.replace('majority_>=', 'at_least_')),
            `${method}: ${field.name} ${value}`,
          );
      }
    }
  }
});
