// A strategy day whose people, ballots and costs follow from a seed, and whose items all have a recorded role.

import { holdWithTablet } from '../support/tablet.mjs';
import { StrategyDay } from './strategy_day.mjs';

export const SEEDS = Array.from(
  { length: process.env.SAWT_FULL === '1' ? 12 : 2 },
  (_, at) => 100 * Number(process.env.SAWT_SEED ?? 1) + at,
);

/** @returns {(count: number) => number} gives a whole number below `count` */
export function randomFrom(seed) {
  let state = (seed * 2654435761) % 2147483647 || 1;
  return (count) => (state = (state * 48271) % 2147483647) % count;
}

/** The people and what they will do. The first two priorities, and the projects 1-1 and 2-1, always win. */
export function castOf(seed) {
  const below = randomFrom(seed),
    phones = [...Array(6 + below(5)).fill('makers'), ...Array(6 + below(5)).fill('traders')],
    tablet = Array(2 + below(3)).fill('makers');
  return {
    phones,
    tablet,
    people: phones.length + tablet.length,
    absent: 1 + below(3), // from the vote on the projects
    costs: { '1-1': 11_000 + below(900), '1-2': 23_000 + below(900), '2-1': 37_000 + below(900) },
  };
}

const from = (item, id) => [{ item, round: 1, options: [id] }];

/**
 * @param {import('node:test').TestContext} t @param {ReturnType<typeof castOf>} cast
 * @param {object} [how]
 * @param {(text: string) => string} [how.word] replaces each text
 * @param {(item: string) => string} [how.secrecy]
 * @param {(day: StrategyDay) => Promise<void>} [how.between] runs before each vote
 */
export async function holdDay(t, cast, { word = (text) => text, secrecy = () => 'pseudonymous', between } = {}) {
  const options = (...ids) => ids.map((id) => ({ id, text: word(`Option ${id}`) })),
    vote = (id, role, method, more) => ({
      id,
      kind: 'vote',
      title: word(id),
      role,
      method,
      secrecy: secrecy(id),
      ...more,
    }),
    lines = {
      weaknesses: [{ id: 'prompt', text: word('What do we lack'), prompt: true }],
      threats: ['answered', 'open'].map((id) => ({ id, text: word(`Is the threat ${id}?`) })),
    };
  const themes = options('a', 'b', 'c').map((one) => (one.id === 'a' ? { ...one, answers: ['answered'] } : one)),
    items = [
      { id: 'board', kind: 'swot', role: 'swot', title: word('Board'), lines },
      vote('chair', 'election', 'dots', { options: options('x', 'y', 'z'), params: { dots: 2, seats: 2 } }),
      vote('themes', 'priorities', 'approval', { options: themes, params: { seats: 2 } }),
      vote('extra', 'priorities', 'plurality', { options: ['Yes', 'No'].map((id) => ({ id, text: word(id) })) }),
    ],
    groups = ['makers', 'traders'].map((id) => ({ id, name: word(id) })),
    day = await StrategyDay.open(t, { title: word('Day'), languages: ['en', 'ar'], groups, items }, cast.phones);
  day.hall.forEach((voter, at) => voter.setName(word(`Sample member ${at}`)));

  const ballots = (count, of) => Array.from({ length: count }, (_, at) => of(at));
  async function hold(item, of, { absent = 0, tablet = [] } = {}) {
    await between?.(day);
    await holdWithTablet(day, item, ballots(cast.phones.length + tablet.length - absent, of), tablet);
  }
  await hold('chair', () => ({ points: { x: 1, y: 1 } }));
  await hold(
    'themes',
    (at) => ({
      approve: [
        ['a', 'b'],
        ['a', 'b'],
        ['a', 'c'],
      ][at % 3],
    }),
    { tablet: cast.tablet },
  );
  await hold('extra', (at) => ({ choice: at % 4 ? 'Yes' : 'No' }), { tablet: cast.tablet.slice(1) });

  const tables = ['a', 'b'].map((id, at) => ({
      id: `${at + 1}`,
      text: word(`Option ${id}`),
      from: from('themes', id),
    })),
    sheet = (id, title = `Project ${id}`) => ({ what: word(title), lead: word('Lead'), cost: `${cast.costs[id]}` }),
    ids = [1, 1, 1];
  await day.add({
    id: 'tables',
    kind: 'vote',
    title: word('Tables'),
    method: 'sheets',
    options: tables,
    params: { costs: [50_000], money: 'EUR' },
  });
  await day.holds('tables', [
    { table: '1', after: 0, ids, sheets: [sheet('1-1'), sheet('1-2')] },
    { table: '2', after: 0, ids, sheets: [sheet('2-1')] },
  ]);
  const after = [...day.hall[0].receipts.values()].at(-1).entry;

  const projects = Object.keys(cast.costs).map((id) => ({ id, text: word(`Project ${id}`), from: from('tables', id) })),
    selected = (at) => ({ approve: at % 4 ? ['1-1', '2-1'] : ['1-1', '1-2'] });
  await day.add(vote('first', 'projects', 'approval', { options: projects, params: { seats: 2 } }));
  await hold('first', selected, { absent: cast.absent });
  await day.add(vote('helpers', 'volunteers', 'approval', { options: projects, decides: false }));
  await hold('helpers', () => ({ approve: ['2-1'] }), { absent: cast.phones.length - 3 });

  // The first group rewrites its title, and says that it is the same project.
  await day.holds('tables', [{ table: '1', after, ids, sheets: [sheet('1-1', 'Other words'), sheet('1-2')] }]);
  await day.desk.act('show', { view: 'plan' });
  return day;
}
