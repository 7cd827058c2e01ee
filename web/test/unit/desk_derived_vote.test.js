import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

import { NOT_INHERITED, derivedVote } from '../../desk/editor/derived_vote.js';
import { definitionOf } from '../../desk/editor/item_definition.js';

const { definitions } = JSON.parse(readFileSync(new URL('../../../docs/agenda.schema.json', import.meta.url), 'utf8'));
const fields = Object.keys(definitions.vote.properties),
  parameters = Object.keys(definitions.vote.properties.params.properties);
const marked = (names) => Object.fromEntries(names.map((name) => [name, `declared ${name}`]));
const source = {
  ...marked(fields),
  method: 'dots',
  chart: 'bars',
  params: { ...marked(parameters), tie_break: 'order' },
};

test('every field of the agenda format is part of a definition', () => {
  for (const kind of ['slide', 'swot', 'vote']) {
    const item = marked(Object.keys(definitions[kind].properties));
    assert.deepEqual(definitionOf({ ...item, status: 'waiting' }), item);
  }
});

test('every field and common parameter of a vote is inherited, or listed as not applicable', () => {
  const vote = derivedVote(source, { id: 'new', title: 'Other', options: [], method: 'plurality' });
  const listed = ['always', 'question', 'options', 'method'].flatMap((reason) => NOT_INHERITED[reason]);
  for (const name of fields.filter((each) => each !== 'params'))
    assert.equal(vote[name] === source[name], !listed.includes(name), name);
  for (const name of parameters) assert.equal(vote.params[name] === source.params[name], !listed.includes(name), name);
});

test('a repeat differs from its source only in its id', () => {
  assert.deepEqual(derivedVote(source, { id: 'new' }), { ...source, id: 'new' });
});

test('a parameter passes to another method only where it means the same', () => {
  const params = (method, declared, next) =>
    derivedVote({ method, params: declared }, { method: next }, { defaults: { max: 3 } }).params;
  assert.deepEqual(params('score', { min: 1, max: 10 }, 'approval'), { max: 3 });
  assert.deepEqual(params('score', { min: 1, max: 10 }, 'agreement'), { min: 1, max: 10 });
  assert.deepEqual(params('irv', { tie_break: 'backward' }, 'approval'), { max: 3 });
  assert.deepEqual(params('approval', { confidence: true }, 'approval'), { confidence: true });
});

test('a vote on ideas decides, and does not take over the time for writing', () => {
  const ideas = {
    method: 'words',
    decides: false,
    secrecy: 'secret',
    seconds: 900,
    as: 'cards',
    params: { max_words: 3 },
  };
  assert.deepEqual(derivedVote(ideas, { method: 'dots' }, { groups: [{ id: 'g', weight: 2 }] }), {
    method: 'dots',
    secrecy: 'secret',
    params: { group_weights: {} },
  });
});
