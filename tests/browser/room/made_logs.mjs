// Unsigned logs of one vote on themes, made without a server.

import { createTree, shortCode } from '../../../web/shared/merkle.js';

const sorted = (_, value) =>
  value?.constructor === Object
    ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
    : value;

/**
 * @param {number} number of the workshop, from 1 to 9; also its month
 * @param {[text: string | object, votes: number][]} themes they get the ids 1, 2, 3…
 * @returns {{text: string, check: string}}
 */
export function madeLog(number, themes, title = `Cluster ${number}`) {
  const options = themes.map(([text], i) => ({ id: String(i + 1), text })),
    items = [{ id: 'priorities', kind: 'vote', method: 'plurality', title: 'Priorities', options }],
    command = (type) => ({ type, by: 'facilitator', id: `command-${type}`, item: 'priorities', round: 1 }),
    choices = themes.flatMap(([, votes], i) => Array(votes).fill(String(i + 1))),
    events = [
      { type: 'workshop', code: `10000${number}`, agenda: { sawt: 1, title, languages: ['ar', 'fr', 'en'], items } },
      ...choices.map((_, i) => ({ type: 'join', participant: `participant-${i}` })),
      command('open'),
      ...choices.map((choice, i) => ({
        ...{ type: 'ballot', id: `ballot-id-${i}`, item: 'priorities', round: 1, voter: `voter-id-${i}` },
        ...{ channel: 'phone', ballot: { choice } },
      })),
      command('close'),
    ];
  const lines = events.map((event, i) =>
      JSON.stringify({ at: `2026-0${number}-15T08:00:00Z`, entry: i + 1, ...event }, sorted),
    ),
    tree = createTree();
  for (const line of lines) tree.add(line);
  return { text: `${lines.join('\n')}\n`, check: shortCode(tree.root()) };
}
