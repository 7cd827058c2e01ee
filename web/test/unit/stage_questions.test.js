// Which view the projector shows for audience questions and deck pages.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { empty } from '../../shared/store.js';
import { sceneOf } from '../../stage/scene.js';

const items = {
  qa: { id: 'qa', kind: 'slide', questions: 3 },
  page: { id: 'page', kind: 'slide', deck: 'd', image: {} },
  picture: { id: 'picture', kind: 'slide', image: {} },
};
const scene = (stage, list = []) => sceneOf({ ...empty, items, stage, questions: { entry: 1, list, more: 0 } });

test('either message of a hiding clears the projected question by itself', () => {
  const question = { question: 5, text: 'Why?', state: 'approved', votes: 0 },
    stage = { view: 'questions', item: 'qa' };
  assert.equal(scene({ ...stage, question: 5 }, [question]).question, question);
  for (const after of [scene({ ...stage, question: 5 }), scene(stage, [question])])
    assert.deepEqual([after.view, after.question], ['questions', undefined]);
});

test('only a Q&A slide lends its title to the questions, and only a deck page fills the screen', () => {
  assert.equal(scene({ view: 'questions', item: 'qa' }).item, items.qa);
  assert.equal(scene({ view: 'questions', item: 'page' }).item, null);
  assert.deepEqual(
    Object.keys(items).map((item) => scene({ view: 'item', item }).view),
    ['questions', 'deck', 'slide'],
  );
});
