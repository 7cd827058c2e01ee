// What a ballot tells its voter about who can learn the answer. The basic page has the same rule. Pure.

/** @param {import('../shared/wire.js').Item} item @returns {'' | 'shown_without_name' | 'reopened_notice'} the key of the message */
export function privacyNotice({ secrecy, method, revealed, rounds, round }) {
  if (secrecy !== 'pseudonymous' || method === 'sheets') return '';
  if (method === 'words') return revealed ? 'shown_without_name' : '';
  return rounds?.[round - 1]?.reopened ? 'reopened_notice' : '';
}
