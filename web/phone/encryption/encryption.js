// Keeps a secret ballot from anyone who reads the network: when it is cast, and when its proof is fetched after the close. The page
// loads this module only once it knows of a secret vote.

import { encryptBallot } from './messages.js';

export { words } from '#words/phone/encryption';
export { fetchProof } from './messages.js';

/** @typedef {import('../../shared/wire.js').Message} Message */
/** @typedef {import('../outbox.js').Pending} Pending */

/**
 * The message that casts a waiting secret ballot. It is made again for each attempt, with the key that is known then.
 * @param {Pending} pending @param {Pick<import('../session.js').Session, 'heard'|'state'|'ballot_keys'|'greet'|'outbox'>} session
 * @returns {Message|null} null if nothing can be sent now
 */
export function castOf(pending, { heard, state, ballot_keys, greet, outbox }) {
  if (!heard) return null;
  const { id, item, round, ballot } = pending,
    cast = { type: 'cast', id, item, round },
    key = ballot_keys[`${item}/${round}`];
  if (key === null) return { ...cast, ballot }; // a round that an old version of the server opened
  if (!key) {
    // After the close there is no key. The id alone gets the receipt of an earlier attempt, or the refusal.
    if (state.items[item]?.status === 'open' && state.items[item].round === round) greet();
    return { ...cast, encrypted: '' };
  }
  const encrypted = encryptBallot(pending, state.you?.voter ?? '', key);
  if (encrypted) return { ...cast, encrypted };
  outbox.answer({ type: 'refused', id, reason: 'too-long' }, pending);
  return null;
}

/** A ballot may be waiting for this module, in a tab that is hidden by now. @param {import('../late.js').Page} page */
export const arrive = ({ session }) => session()?.outbox.flush();
