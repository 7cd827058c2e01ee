// What stands on a paper when a countdown ends that closes the vote goes out by itself, early enough to arrive, and again when it
// has changed after that. So it is for what people write and for ballots that are sent while they grow: their words say so. Anything
// else is a choice only once it is sent, and the phone says that too.

import { takeName } from '../voter_name.js';

/** @typedef {import('../../shared/wire.js').Item} Item */
/** @typedef {import('../session.js').Session} Session */

const EARLY_MS = 2500; // a ballot on a bad link takes a second or two
const LOOK_MS = 500; // what was typed since the last look is sent at the next

/** @param {Item} item @returns {boolean} */
const closesItself = ({ then, ends }) => then === 'close' && ends !== undefined;

/** Sends what is there and was not sent. It stays on the paper, since the time may be prolonged. @param {Session} session @param {Item} item */
function handIn(session, item) {
  const { voting, state } = session,
    { name, touched } = voting.standing(item, item.round, state.mine[item.id]);
  if (name === 'draft' && touched && takeName(item, session)) voting.send(item, true);
}

/** Looks at the votes of one form from now on. @param {string} form @returns {(page: import('../late.js').Page) => void} */
export const lastCall =
  (form) =>
  ({ session: current }) => {
    /** @param {(item: Item, session: Session) => boolean} due */
    const look = (due) => {
      const session = current();
      if (!session || session.state.workshop?.self_paced) return; // in a survey only Next submits
      for (const item of Object.values(session.state.items))
        if (item.form?.ballot === form && closesItself(item) && due(item, session)) handIn(session, item);
    };
    setInterval(() => look((item, session) => Number(item.ends) - session.now() < EARLY_MS), LOOK_MS);
    // A phone that is put away sleeps through the end.
    document.addEventListener('visibilitychange', () => {
      if (document.visibilityState === 'hidden') look(() => true);
    });
  };
