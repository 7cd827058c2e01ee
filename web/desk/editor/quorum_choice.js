// One field chooses both `quorum` and `quorum_rule`: ">1/2" is more than half. Pure.

/** @typedef {{quorum?: any, quorum_rule?: import('../../shared/wire.js').QuorumRule}} Quorum */

const MORE_THAN = '>';

/** @param {Quorum} [rules] @returns {string} empty without a quorum */
export const quorumChoice = ({ quorum = '', quorum_rule } = {}) =>
  quorum_rule === 'more_than' ? MORE_THAN + quorum : quorum;

/** @param {string} choice @returns {Quorum} */
export function quorumRules(choice) {
  if (choice === '') return {};
  return String(choice).startsWith(MORE_THAN)
    ? { quorum: choice.slice(MORE_THAN.length), quorum_rule: 'more_than' }
    : { quorum: choice };
}

/** @param {I18n} i18n @param {string} choice */
export const quorumName = (i18n, choice) =>
  i18n.t(`choice_quorum_${String(choice).replace(MORE_THAN, 'over_').replace('/', '_') || 'none'}`, {}, choice);
