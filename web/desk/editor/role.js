// The role that the editor and the carry dialog record for a vote. Pure.

import { roleOf } from '../../shared/purpose.js';
import { hasCosts, hasOptions, kindOf } from './catalogue.js';

/** @typedef {import('../../shared/purpose.js').Purpose} Purpose */

const QUADRANTS = ['opportunities', 'strengths', 'threats', 'weaknesses'].join();

/** The roles that fit a vote, the usual one first. Working groups have none. @param {string} method @param {Purpose} purpose @returns {string[]} */
export function rolesFor(method, purpose) {
  const kind = kindOf(method);
  if (kind.ballot === 'sheets') return [];
  if (kind.ballot === 'number') return ['poll', 'aside'];
  if (purpose === 'motion') return ['motion'];
  if (purpose === 'poll')
    return ['poll', 'aside', ...(hasOptions(kind) ? ['volunteers', 'projects', 'priorities'] : [])];
  if (!hasOptions(kind)) return ['decision'];
  const usual = method === 'dots' ? ['priorities', 'decision'] : ['decision', 'priorities'];
  return [...usual, 'election', 'vision', 'projects', ...(hasCosts(kind) ? ['funding'] : [])];
}

/**
 * The wanted role if it fits, else the usual one.
 * @param {string} method @param {Purpose} purpose @param {string} [wanted] @param {{id: string}[]} [categories] of written responses
 * @returns {string | undefined}
 */
export function fittingRole(method, purpose, wanted, categories = []) {
  const ids = categories.map(({ id }) => id).sort(),
    roles = rolesFor(method, purpose);
  if (ids.join() === QUADRANTS) return 'swot';
  // The ready-made polls have these.
  if (purpose === 'poll' && (wanted === 'evaluation' || (wanted === 'profile' && method === 'plurality')))
    return wanted;
  return roles.find((role) => role === wanted) ?? roles[0];
}

/** Of a new vote on the outcome of another. @param {Item} source @param {string} method @param {Purpose} purpose */
export function followUpRole(source, method, purpose) {
  const before = roleOf(source) ?? '',
    ballot = source.form?.ballot;
  if (ballot === 'sheets' || ['projects', 'funding', 'volunteers'].includes(before))
    return fittingRole(method, purpose, purpose === 'selection' && hasCosts(kindOf(method)) ? 'funding' : 'projects');
  if (purpose !== 'selection') return fittingRole(method, purpose);
  const ranks_ideas = ballot === 'texts' && method !== 'plurality' && !hasCosts(kindOf(method));
  return fittingRole(method, purpose, ranks_ideas ? 'priorities' : before);
}
