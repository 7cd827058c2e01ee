// The votes whose states are searched. Each has the id "vote", and a later item that Next leads to.

import { agendaOf } from '../../support/agenda.mjs';

const optionsOf = (...texts) => texts.map((text) => ({ id: text.toLowerCase(), text }));
const against = (ballots) => Array.from({ length: ballots }, () => ({ choice: 'no' }));
const LAST = { id: 'last', kind: 'slide', title: 'Thank you' };

const agendaWith = (vote, ...later) =>
  agendaOf([{ id: 'vote', kind: 'vote', ...vote }, ...later, LAST], { settings: { group_limit: 1 } });

/**
 * `ballots` names each way in which the room can vote in a round. The first ballot is that of the phone that is observed.
 * `other_list` is the list of a replacement. `depth` replaces the usual limit on the length of a sequence.
 */
export const SCENARIOS = {
  'a live vote on priorities that a later step uses': {
    agenda: agendaWith(
      {
        ...{ title: 'What comes first?', role: 'priorities', method: 'dots', results: 'live', batch: 1 },
        ...{ params: { dots: 5, cap: 3, seats: 2 }, options: optionsOf('Laboratory', 'School', 'Water') },
      },
      { id: 'later', kind: 'vote', title: 'Who will help?', method: 'approval', decides: false, carries: 'vote' },
    ),
    other_list: ['Laboratory', 'School', 'Water', 'Insurance'],
    ballots({ options, round }) {
      const [first, second] = options.slice(round === 1 ? -2 : 0).map(({ id }) => id);
      return { vote: [{ points: { [first]: 3, [second]: 2 } }, {}] };
    },
  },
  'a tie among priorities': {
    agenda: agendaWith({
      ...{ title: 'What comes first?', role: 'priorities', method: 'dots', results: 'live', batch: 1 },
      ...{ params: { dots: 5, cap: 3, seats: 2 }, options: optionsOf('Laboratory', 'School', 'Water') },
    }),
    depth: 6, // enough to settle the tie, undo that, and come back
    ballots({ options, round, runoff_of }) {
      const ids = options.map(({ id }) => id);
      if (runoff_of) return { vote: [{ choice: ids[1] }], 'vote-tied': ids.map((choice) => ({ choice })) };
      // Each round has another clear winner, so a tie-break does not fit the other round.
      return { vote: [{ points: Object.fromEntries(ids.map((id, at) => [id, at === round - 1 ? 3 : 1])) }] };
    },
  },
  'a secret motion': {
    agenda: agendaWith({
      ...{ title: 'Change the statutes?', role: 'motion', method: 'plurality', secrecy: 'secret' },
      ...{ in_favour: 'yes', options: optionsOf('Yes', 'No') },
    }),
    ballots: ({ round }) =>
      round === 1
        ? { vote: [{ choice: 'yes' }] }
        : { vote: against(1), 'vote-with-newcomer': against(2), 'vote-with-two-newcomers': against(3) },
  },
  'an election with a tie and a runoff': {
    agenda: agendaWith({
      ...{ title: 'Who will chair?', role: 'election', method: 'plurality', secrecy: 'secret' },
      options: optionsOf('North', 'South', 'East'),
    }),
    other_list: ['North', 'South', 'West'],
    ballots({ runoff_of, round }) {
      if (runoff_of) return { vote: [{ choice: 'south' }] };
      return { vote: [{ choice: 'north' }, { choice: 'south' }, ...(round > 1 ? [{ choice: 'north' }] : [])] };
    },
  },
};
