// Projects are selected by roll call, and a working group then corrects the spelling of its project.

import { approvals, from, optionsOf, start, vote } from './parts.mjs';

export async function hold(t) {
  const options = optionsOf({ 1: ['الثقافة', 'Culture'] }),
    params = { costs: [1000], money: 'EUR' },
    items = [vote('tables', ['مجموعات العمل', 'Working groups'], 'sheets', { options, params })],
    day = await start(t, ['لجنة الحي', 'Neighbourhood committee'], { items }, Array(3).fill(null)),
    sheets = [
      { what: 'Libary', cost: '900' },
      { what: 'Garden', cost: '850' },
    ];
  await day.holds('tables', [{ table: '1', after: 0, sheets }]);
  const after = [...day.hall[0].receipts.values()][0].entry;

  const projects = sheets.map(({ what }, at) => ({ id: 'ab'[at], text: what, from: from('tables', `1-${at + 1}`) }));
  await day.add(
    vote('selection', ['أي مشروع نختار؟', 'Which project do we choose?'], 'approval', {
      options: projects,
      secrecy: 'named',
      decides: true,
    }),
    'tables',
  );
  day.hall.forEach((voter, at) => voter.setName(`عضو ${at + 1} (عيّنة)`));
  await day.holds('selection', approvals('a', 'a', 'b'));

  await day.holds('tables', [{ table: '1', after, sheets: [{ ...sheets[0], what: 'Library' }, sheets[1]] }]);
  return day;
}
