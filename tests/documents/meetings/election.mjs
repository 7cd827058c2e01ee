// Elections from an agenda file that does not say what its votes are for.

import { approvals, choices, optionsOf, start, vote } from './parts.mjs';

const options = optionsOf({
  a: ['المرشح أ', 'Candidate A'],
  b: ['المرشح ب', 'Candidate B'],
  c: ['المرشح ج', 'Candidate C'],
});

export async function hold(t) {
  const items = [
    vote('secretary', ['انتخاب أمين السر', 'Elect the secretary'], 'irv', { options: options.slice(0, 2) }),
    vote('treasurer', ['انتخاب أمين الصندوق', 'Elect the treasurer'], 'irv', { options: options.slice(0, 2) }),
    vote('auditors', ['انتخاب مدققَين', 'Elect two auditors'], 'approval', {
      options,
      secrecy: 'secret',
      params: { seats: 2 },
    }),
    vote('term', ['تمديد الولاية', 'Extend the term'], 'plurality', {
      options: optionsOf({ j: ['Ja', 'Ja'], n: ['Nein', 'Nein'] }),
    }),
  ];
  const day = await start(t, ['الانتخابات', 'Elections'], { items }, Array(6).fill(null));

  // A tie that the order of the options decided is named.
  const rankings = ['ab', 'ba'].map((ids) => ({ ranking: [...ids].map((id) => [id]) }));
  await day.holds('secretary', rankings);

  // The annulled winner of a ranked election leaves a vacant place, and nobody is next in line.
  await day.holds('treasurer', rankings);
  await day.desk.act('void', { item: 'treasurer', option: 'a', text: 'غير مؤهل' });

  // Two seats without a `priorities` field, and a motion whose Yes and No are in German.
  await day.holds('auditors', approvals('ac', 'ac', 'a', 'bc', 'ab', 'c'));
  await day.holds('term', choices('nnnnjj'));
  return day;
}
