// Keeps `room.checked_in`, the totals of the participant list. The list is outside the log, so no message carries it.

import { ROOM, WELCOME } from '../../shared/wire.js';
import { attendeesOf, listTotals } from './attendees.js';
import { createCardList } from './card_list.js';

/** Another console may be checking people in at the door. */
const REFRESH_MS = 10_000;

/** @typedef {import('../../shared/wire.js').Message} Message */

/** @param {Desk} desk @param {(message: Message) => void} dispatch */
export function createCheckedIn(desk, dispatch) {
  /** @type {ReturnType<typeof listTotals> | undefined} */
  let checked_in;
  let last_seen = '',
    due_at = 0;

  /** @param {Parameters<typeof attendeesOf>[0]} loaded */
  function count(loaded) {
    checked_in = listTotals(attendeesOf(loaded));
    if (JSON.stringify(checked_in) !== JSON.stringify(desk.state.room.checked_in))
      dispatch({ ...desk.state.room, type: ROOM, checked_in });
  }

  /** @type {import('./card_list.js').CardList} */
  const list = createCardList(desk, desk.key, () => count(list));

  return {
    count,

    /** Call it before the store replaces its room with the message's. @param {Message} message */
    addTo(message) {
      const room = message.type === WELCOME ? message.room : message.type === ROOM && message;
      if (room && room.cards && checked_in !== undefined) room.checked_in = checked_in;
    },

    /** Reads the list if a vote has opened or closed, a card has changed hands, or the number is old. A failure keeps the last number. */
    refresh() {
      const { workshop, order, items, room } = desk.state;
      if (workshop?.admission !== 'cards' || workshop.self_paced || desk.ui.mode !== 'present') return;
      const open = order.flatMap((id) => (items[id].status === 'open' ? `${id}/${items[id].round}` : [])).join();
      const without_holder = (room.cards?.claimed ?? 0) - room.voters,
        seen = `${open} ${without_holder}`;
      if (seen === last_seen && performance.now() < due_at) return;
      last_seen = seen;
      due_at = performance.now() + REFRESH_MS;
      list.load().catch(() => {});
    },
  };
}
