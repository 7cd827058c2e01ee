// The name for a named vote. What is typed is stored at once, and becomes the voter's name when they confirm it or submit a ballot.

export const TYPED_NAME = 'name_typed';

/**
 * Tells the server a name that was typed and not confirmed.
 * @param {import('../shared/wire.js').Item} item @param {Pick<import('./session.js').Session, 'storage'|'greet'>} session
 * @returns {boolean} false if the vote needs a name and has none; a voting card says whose it is
 */
export function takeName({ secrecy }, { storage, greet }) {
  if (secrecy !== 'named' || storage.get('card')) return true;
  if (storage.get(TYPED_NAME)) {
    storage.set('name', storage.get(TYPED_NAME));
    storage.remove(TYPED_NAME);
    greet();
  }
  return !!storage.get('name');
}
