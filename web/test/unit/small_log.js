// A small workshop and its log, with entries that the rules refuse among them.

export const agenda = {
  sawt: 1,
  title: 'Sample',
  languages: ['en'],
  groups: [
    { id: 'g1', name: 'One' },
    { id: 'g2', name: 'Two', weight: '2' },
  ],
  items: [
    { id: 'intro', kind: 'slide', title: 'Hello' },
    {
      id: 'first',
      kind: 'vote',
      title: 'First?',
      method: 'plurality',
      params: {},
      options: [
        { id: 'A', text: 'a' },
        { id: 'B', text: 'b' },
      ],
    },
  ],
};

/** @param {Record<string, unknown>[]} events */
export const log = (events) =>
  [{ type: 'workshop', code: '482913', agenda }, ...events].map((event, index) =>
    JSON.stringify({ at: '2026-11-24T08:00:00Z', entry: index + 1, ...event }),
  );
/** @param {string} voter @param {string} choice @param {object} [more] */
export const ballot = (voter, choice, more) => ({
  type: 'ballot',
  id: `${voter}-${choice}-0001`,
  item: 'first',
  round: 1,
  voter,
  group: 'g1',
  channel: 'phone',
  ballot: choice ? { choice } : {},
  ...more,
});
export const open = { type: 'open', by: 'facilitator', id: 'open-0001', item: 'first', round: 1 };
export const close = { type: 'close', by: 'facilitator', id: 'close-001', item: 'first', round: 1 };

export const events = [
  ballot('early', 'A'),
  open,
  { type: 'join', participant: 'p1', group: 'g1' },
  { type: 'join', participant: 'p1', group: 'g2' },
  { type: 'join', participant: 'p2', group: 'g1' },
  { type: 'join', participant: 'p3' },
  ballot('v1', 'A'),
  ballot('v2', 'B', { group: 'g2' }),
  ballot('v1', 'B'),
  ballot('v3', ''),
  ballot('v4', 'X'),
  close,
  ballot('v5', 'A'),
  { type: 'round', by: 'facilitator', id: 'round-001', item: 'first' },
  { ...open, id: 'open-0002', round: 2 },
  ballot('v1', 'A', { round: 1, id: 'stale-00001' }),
  ballot('v1', 'A', { round: 2, id: 'again-00001' }),
];
