// A self-paced survey of six people, in which one skips a question and one stops early.

import { optionsOf, start, text, vote } from './parts.mjs';

export async function hold(t) {
  const options = optionsOf({ a: ['التدريب', 'Training'], b: ['المعارض', 'Trade fairs'] });
  const items = [
    vote('rating', ['قيّم خدماتنا', 'Rate our services'], 'score', {
      options,
      decides: false,
      params: { min: 1, max: 5, low: text('ضعيف', 'Poor'), high: text('ممتاز', 'Excellent') },
    }),
    vote('ranking', ['رتّب الخدمات', 'Rank the services'], 'borda', { options, decides: false }),
    vote('word', ['صف السنة بكلمة', 'The year in one word'], 'words'),
  ];
  const day = await start(
    t,
    ['استبيان الأعضاء', 'Member survey'],
    { items, settings: { self_paced: true } },
    Array(6).fill(null),
  );
  const answers = {
    rating: [5, 4, 4, 3, 5, 2].map((a, at) => ({ scores: { a, b: 1 + (at % 3) } })),
    ranking: [...['ab', 'ab', 'ba', 'ab', 'ba'].map((ids) => ({ ranking: [...ids].map((id) => [id]) })), {}],
    word: ['نمو', 'صعبة', 'نمو', 'Growth', '=1+1'].map((word) => ({ words: [word] })),
  };
  for (const { id } of items) await day.desk.act('open', { item: id });
  for (const [item, ballots] of Object.entries(answers))
    ballots.forEach((ballot, at) => day.hall[at].cast(item, ballot));
  await Promise.all(day.hall.map((voter) => voter.settled()));
  for (const command of ['close', 'reveal']) for (const { id } of items) await day.desk.act(command, { item: id });
  return day;
}
