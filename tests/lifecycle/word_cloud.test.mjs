// Word clouds with long words and with more words than a message holds.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { until } from '../browser/engines/until.mjs';
import { Line, newId } from '../browser/room/clients.mjs';
import { atEnd, facilitator, server } from '../browser/room/suite.mjs';
import { agendaOf, request } from './api.mjs';

/** Casts a ballot for each list of words, and closes the vote, and returns the console and the whole result. */
async function counted(t, lists) {
  const cloud = { id: 'w', kind: 'vote', title: 'Sample', method: 'words', params: { max_words: 500 } };
  const running = await server(t, agendaOf([cloud]));
  const desk = await facilitator(t, running);
  await desk.act('open', { item: 'w' });
  for (const words of lists) {
    const phone = await Line.open(running.port, running.code, { role: 'voter' });
    atEnd(t, () => phone.close());
    const id = newId();
    phone.send({ type: 'cast', id, item: 'w', round: 1, ballot: { words } });
    assert.equal((await phone.hear('the answer', (message) => message.id === id)).type, 'receipt');
  }
  await desk.act('close', { item: 'w' });
  const whole = await until('every ballot is counted', async () => {
    const { body } = await request(running, `/${running.code}/round?item=w&round=1`, running.keys.facilitator);
    return body.result?.turnout.ballots === lists.length && body;
  });
  return { desk, whole };
}

test('long runs of combining marks get the normal forms of Unicode', async (t) => {
  // Marks of five combining classes, some of which compose with the letter or decompose.
  const marks = [...'\u0301\u0316\u0323\u0327\u0334\u0308\u0344\u05B0'];
  const letters = ['e', 'É', 'ﬁ', '\u1112\u1161\u11AB', 'ǆ', 'ệ'];
  const run = (seed) => Array.from({ length: 100 }, (_, i) => marks[(seed + i * i + (i >> 2)) % marks.length]).join('');
  const words = letters.map((letter, i) => letter + run(i) + letters[(i + 1) % letters.length] + run(i + 3));
  const { result } = (await counted(t, [words])).whole;
  const term = (word) => word.normalize('NFKC').toLowerCase().normalize('NFC');
  assert.deepEqual(result.spellings, Object.fromEntries(words.map((word) => [term(word), word.normalize('NFC')])));
});

test('a tally has the leading words of the whole result, and counts the others', async (t) => {
  const words = (from, count) => Array.from({ length: count }, (_, i) => `Word${from + i}`);
  const { desk, whole } = await counted(t, [words(1000, 500), words(1490, 500), words(1495, 3)]);
  // While the vote is open, a tally has fewer words.
  const tally = await desk.line.hear('the final tally', ({ result }) => result?.untold === 990 - 300);
  const leading = whole.result.ranking.flat().slice(0, 300);
  const only = (by_term) => Object.fromEntries(leading.map((term) => [term, by_term[term]]));
  assert.deepEqual(tally.result.ranking, [...whole.result.ranking.slice(0, 2), leading.slice(10)]);
  assert.deepEqual(tally.result.scores, only(whole.result.scores));
  assert.deepEqual(tally.result.spellings, only(whole.result.spellings));
  assert.deepEqual([tally.result.winners, tally.result.tie], [whole.result.winners, whole.result.tie]);
});
