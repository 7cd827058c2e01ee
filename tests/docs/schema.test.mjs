// docs/agenda.schema.json must agree with the program about what an agenda is.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { request } from '../support/http.mjs';
import { need } from '../support/packages.mjs';
import { Server } from '../support/server.mjs';
import * as sawt from './interfaces.mjs';
import { agendaOf, exampleAgendas, filesIn, read } from './manual.mjs';

const Ajv = need('ajv');
const schema = JSON.parse(read('docs/agenda.schema.json'));
const validate = new Ajv({ strictTypes: false }).compile(schema);

const assertValid = (agenda, name) => assert.ok(validate(agenda), `${name}: ${JSON.stringify(validate.errors)}`);

test('accepts every shipped agenda', () => {
  for (const folder of ['server/agendas', 'tests/counting/agendas', 'tests/load/agendas']) {
    const files = filesIn(folder, '.json');
    assert.ok(files.length > 0, folder);
    for (const file of files) assertValid(JSON.parse(read(file)), file);
  }
});

test('accepts the examples in the manual', () => {
  for (const { page, agenda } of exampleAgendas()) assertValid(agenda, page);
});

const vote = (changes) =>
  agendaOf({ id: 'v', kind: 'vote', title: 'V', method: 'plurality', options: [{ id: 'a', text: 'A' }], ...changes });

const INVALID = {
  'another format version': { ...vote(), sawt: 2 },
  'no title': { ...vote(), title: undefined },
  'a malformed language tag': { ...vote(), languages: ['Turkish'] },
  'a language tag in the wrong case': { ...vote(), languages: ['pt-br'] },
  'a misspelt setting': { ...vote(), settings: { grouplimit: 3 } },
  'a reserved group id': { ...vote(), groups: [{ id: 'others', name: 'Others' }] },
  'a negative weight': { ...vote(), groups: [{ id: 'g', name: 'G', weight: -1 }] },
  'a slide with a method': vote({ kind: 'slide' }),
  'an id with a space': vote({ id: 'my vote' }),
  'a blank text': vote({ title: { en: ' ' } }),
  'an unknown method': vote({ method: 'lottery' }),
  'no options': vote({ options: [] }),
  'options in a word cloud': vote({ method: 'words' }),
  'a missing parameter': vote({ method: 'dots' }),
  "another method's parameter": vote({ params: { cap: 2 } }),
  'an unquoted decimal': vote({ params: { majority: 0.5 } }),
  'a quorum without eligible': vote({ params: { quorum: '1/2' } }),
  'a batch of zero': vote({ batch: 0 }),
  'a secret vote with live results': vote({ secrecy: 'secret', results: 'live' }),
  'a secret vote with a batch': vote({ secrecy: 'secret', batch: 5 }),
};

test('rejects invalid agendas, as the program does', async (t) => {
  const server = await Server.start(null, ['--threads', '1']);
  t.after(() => server.stop());
  const verdicts = async (agenda) => {
    const body = JSON.stringify(agenda);
    const response = await request(server, '/api/workshops', { key: server.ready.admin_key, body });
    await response.text();
    return { schema: validate(JSON.parse(body)), program: response.status };
  };
  assert.deepEqual(await verdicts(vote()), { schema: true, program: 201 });
  for (const [name, agenda] of Object.entries(INVALID))
    assert.deepEqual({ name, ...(await verdicts(agenda)) }, { name, schema: false, program: 400 });
});

/** The field names of every object in the schema that allows no others. */
function closedObjects(node) {
  if (typeof node !== 'object' || node === null) return [];
  const own = node.additionalProperties === false ? [Object.keys(node.properties)] : [];
  return [...own, ...Object.values(node).flatMap(closedObjects)];
}

test("has the program's fields", () => {
  const sorted = (objects) => [...new Set(objects.map((fields) => [...fields].sort().join(' ')))].sort();
  assert.deepEqual(sorted(closedObjects(schema)), sorted(sawt.agendaObjects()));
});

test("has the program's methods and parameters", () => {
  const { properties, allOf } = schema.definitions.vote;
  assert.deepEqual(properties.method.enum, [...sawt.methods().keys()]);
  assert.deepEqual(Object.keys(properties.params.properties), sawt.commonParameters());
  assert.deepEqual(schema.definitions.common_parameter_name.enum, sawt.commonParameters());
  for (const [method, names] of sawt.methods()) {
    const { params } = allOf.find((rule) => rule.if.properties.method?.const === method).then.properties;
    assert.deepEqual(Object.keys(params.properties), names, method);
    assert.deepEqual(params.propertyNames.anyOf[1]?.enum ?? [], names, method);
  }
});
