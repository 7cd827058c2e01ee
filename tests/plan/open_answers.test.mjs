// No document leaves out written responses without saying so.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { slidesText, wordText } from '../documents/office_text.mjs';
import { StrategyDay } from './strategy_day.mjs';

const ANSWERS = [...'abcdefghijklmnopqrstuvwxy'].map((letter) => `Ask colleague ${letter.repeat(3)} for feedback`);

async function documentsOf(t, more) {
  const item = { id: 'v', kind: 'vote', title: 'What will you do?', method: 'words', ...more },
    day = await StrategyDay.open(t, { languages: ['en'], items: [item] }, Array(ANSWERS.length + 1).fill(null));
  await day.holds(
    'v',
    [...ANSWERS, ANSWERS.at(-1)].map((text) => ({ words: [text] })),
  );
  const texts = [slidesText(await day.file('slides.pptx?lang=en')), wordText(await day.file('minutes.docx?lang=en'))];
  return texts.map((text) => text.replace(/\p{Cf}/gu, ''));
}

test('the slides have every open answer once, the most frequent first', async (t) => {
  const [slides] = await documentsOf(t, { as: 'cards' });
  assert.deepEqual(slides.match(/^Ask colleague.*/gmu), [`${ANSWERS.at(-1)} (2)`, ...ANSWERS.slice(0, -1)]);
  assert.doesNotMatch(slides, /most frequent responses/u);
});

test('the minutes list every open answer', async (t) => {
  const [, word] = await documentsOf(t, { as: 'cards' });
  assert.deepEqual(word.match(/^Ask colleague.*/gmu), [`${ANSWERS.at(-1)} (2)`, ...ANSWERS.slice(0, -1)]);
});

test('a cloud that is too full says how many responses it has, and the minutes list the rest', async (t) => {
  const [slides, word] = await documentsOf(t, {}),
    shown = ANSWERS.filter((text) => slides.includes(text)).length;
  assert.ok(shown > 0 && shown < ANSWERS.length && !slides.includes('[chart'));
  assert.match(slides, new RegExp(`most frequent responses are shown: ${shown} of ${ANSWERS.length}\\.`, 'u'));
  assert.match(word, /most frequent responses are shown: 20 of 25\./u);
  for (const text of ANSWERS) assert.ok(word.includes(text), text);
});
