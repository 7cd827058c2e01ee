// Word clouds with long words and with more words than a message holds.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { atEnd, facilitator, server } from '../browser/room/suite.mjs';
import { agendaOf } from '../support/agenda.mjs';
import { Connection } from '../support/client.mjs';
import { readJson } from '../support/http.mjs';
import { until } from '../support/until.mjs';

/** Casts a ballot for each list of words, and closes the vote, and returns its complete tally. */
async function counted(t, lists) {
  const cloud = { id: 'w', kind: 'vote', title: 'Sample', method: 'words', params: { max_words: 500 } };
  const running = await server(t, agendaOf([cloud]));
  const desk = await facilitator(t, running);
  await desk.act('open', { item: 'w' });
  for (const words of lists) {
    const phone = await Connection.open(running, { role: 'voter' });
    atEnd(t, () => phone.close());
    assert.equal((await phone.cast('w', { words })).type, 'receipt');
  }
  await desk.act('close', { item: 'w' });
  // A slow count runs on another thread, and the last live tally is served until it ends. That one has no verdict.
  return until('the final count has arrived', async () => {
    const body = await readJson(running, 'round?item=w&round=1');
    return body.sheet?.says !== undefined && body;
  });
}

test('long runs of combining marks get the normal forms of Unicode', async (t) => {
  // Marks of five combining classes, some of which compose with the letter or decompose.
  const marks = [...'\u0301\u0316\u0323\u0327\u0334\u0308\u0344\u05B0'];
  const letters = ['e', 'É', 'ﬁ', '\u1112\u1161\u11AB', 'ǆ', 'ệ'];
  const run = (seed) => Array.from({ length: 100 }, (_, i) => marks[(seed + i * i + (i >> 2)) % marks.length]).join('');
  const words = letters.map((letter, i) => letter + run(i) + letters[(i + 1) % letters.length] + run(i + 3));
  const { result } = await counted(t, [words]);
  const term = (word) => word.normalize('NFKC').toLowerCase().normalize('NFC');
  assert.deepEqual(result.spellings, Object.fromEntries(words.map((word) => [term(word), word.normalize('NFC')])));
});

test('a tally has the 300 leading words, and counts the others', async (t) => {
  const words = (from, count) => Array.from({ length: count }, (_, i) => `Word${from + i}`);
  const { result, explained } = await counted(t, [words(1000, 500), words(1490, 500), words(1492, 7)]);
  const tiers = [words(1492, 7), ['Word1490', 'Word1491', 'Word1499'], words(1000, 290)];
  const terms = tiers.map((tier) => tier.map((word) => word.toLowerCase()));
  assert.deepEqual([result.ranking, result.untold], [terms, 690]);
  assert.deepEqual([result.winners, result.tie], [terms[0], { options: terms[0], seats: 1 }]);
  assert.deepEqual(
    terms.flat().map((term) => [result.spellings[term], Number(result.scores[term])]),
    tiers.flatMap((tier, place) => tier.map((word) => [word, 3 - place])),
  );
  assert.match(explained.tie.en, /Word1492.*Word1493.*Word1494.* and 4 more/);
});
