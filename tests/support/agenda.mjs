// Builds small agendas.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** @param {object[]} items @param {object} [more] fields to add or replace */
export const agendaOf = (items, more) => ({ sawt: 1, title: 'Sample', languages: ['en'], items, ...more });

/** A single-choice vote between `a` and `b`. @param {string} id @param {object} [more] fields to add or replace */
export const poll = (id, more) => ({
  id,
  kind: 'vote',
  title: id,
  method: 'plurality',
  options: ['a', 'b'].map((option) => ({ id: option, text: option.toUpperCase() })),
  ...more,
});

const options = ['a', 'b', 'c', 'd'].map((id) => ({ id, text: `Option ${id}` }));

/** Has two votes that can be open at the same time, so that a voter has a pseudonym for each. */
export const sampleAgenda = agendaOf(
  [
    poll('points', { method: 'dots', params: { dots: 5, cap: 5 }, title: 'Five dots', options }),
    poll('one', { title: 'One of four', options }),
  ],
  {
    title: 'Sample for the kill tests',
    sample: true,
    groups: [
      { id: 'makers', name: 'Makers' },
      { id: 'designers', name: 'Designers' },
    ],
  },
);

/** @returns {string} the path of the new `agenda.json` in `folder` */
export function writeAgenda(folder, agenda = sampleAgenda) {
  const path = join(folder, 'agenda.json');
  writeFileSync(path, JSON.stringify(agenda));
  return path;
}
