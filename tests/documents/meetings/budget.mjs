// Weighted priorities, projects, and a budget vote on them. Each comment says what the documents must state about the step below it.

import { approvals, from, groupsOf, optionsOf, start, text, vote } from './parts.mjs';

const themes = optionsOf({ a: ['التسويق', 'Marketing'], b: ['النقل', 'Transport'], c: ['التدريب', 'Training'] });

export async function hold(t) {
  const [hotels, artisans] = groupsOf({ hotels: ['الفنادق', 'Hotels'], artisans: ['الحرفيون', 'Artisans'] }),
    items = [
      vote('priorities', ['أولوياتنا', 'Our priorities'], 'approval', { options: themes, params: { seats: 2 } }),
    ],
    agenda = { groups: [{ ...hotels, weight: 2 }, artisans], items },
    day = await start(t, ['موازنة السياحة', 'Tourism budget'], agenda, [
      'hotels',
      'hotels',
      'artisans',
      'artisans',
      'artisans',
    ]);

  // Shares are called weighted. The place of an annulled priority is vacant, not tied, and the reason is given.
  await day.holds('priorities', approvals('abc', 'ab', 'a', 'b', 'a'));
  await day.desk.act('void', { item: 'priorities', option: 'b', text: 'تضارب مصالح' });

  // The second group works on a priority that was not adopted.
  const tables = [themes[0], themes[2]].map((theme, at) => ({
      ...theme,
      id: String(at + 1),
      from: from('priorities', theme.id),
    })),
    sheets = [{ what: 'سوق' }, { what: 'مهرجان', cost: '750' }, { what: 'منصة', cost: 'a' }];
  await day.add(
    vote('tables', ['مجموعات العمل', 'Working groups'], 'sheets', {
      options: tables,
      params: { costs: [1000], money: 'EUR' },
    }),
    'priorities',
  );
  await day.holds('tables', [
    { table: '1', after: 0, sheets },
    { table: '2', after: 0, sheets: [{ what: 'دورة', cost: '5000' }] },
  ]);

  // The budget decides what is selected, whatever this vote preferred. Both questions are quoted.
  const options = ['Market', 'Festival', 'Platform'].map((name, at) => ({
    id: 'abc'[at],
    text: text(sheets[at].what, name),
    from: from('tables', `1-${at + 1}`),
  }));
  await day.add(vote('first', ['بماذا نبدأ؟', 'What comes first?'], 'approval', { options }), 'tables');
  await day.holds('first', approvals('c', 'c', 'cb'));

  // Funding is stated beside the estimate. An annulled project is not called funded, and is not in the totals.
  const params = { budget: 1000, money: 'EUR', costs: { a: 150, b: 700, c: 900, d: 100 } };
  const with_map = [...options, { id: 'd', text: text('خريطة', 'Map') }];
  await day.add(
    vote('grant', ['توزيع المنحة', 'Share the grant'], 'pb_greedy', { options: with_map, params }),
    'first',
  );
  await day.holds('grant', approvals('abd', 'bd', 'ab', 'c', 'a'));
  await day.desk.act('void', { item: 'grant', option: 'd', text: 'ممول من جهة أخرى' });
  return day;
}
