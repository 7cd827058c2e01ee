// A vote made from another one: a runoff, a follow-up or a repeat. It inherits every field and parameter of its source, except those
// that are listed here. Pure.

import { COMMON_PARAMS, kindOf } from './catalogue.js';
import { chartsFor } from './chart_types.js';
import { definitionOf } from './item_definition.js';

/** What cannot apply to the new vote, by what differs from the source. The names are fields or parameters. */
export const NOT_INHERITED = {
  always: ['id'],
  question: ['title', 'note', 'speaker_note'],
  options: ['options', 'carries', 'seats', 'costs', 'in_favour', 'priorities', 'role', 'based_on', 'runoff_of'],
  // Parameters that only the old method has are left out too.
  method: ['method', 'as', 'decides', 'in_favour', 'role'],
  // Time for writing is not time for voting.
  writing: ['seconds', 'then'],
  // Working groups write in the open, and their turnout counts tables instead of people.
  tables: ['secrecy', 'eligible', 'quorum', 'quorum_rule'],
};

/** @param {{ballot?: string}} kind */
const isWritten = ({ ballot }) => ballot === 'texts' || ballot === 'sheets';

/** For working groups, `costs` is a list of bands that does not depend on the options. @param {string} name @param {unknown} value */
const isCostBands = (name, value) => name === 'costs' && Array.isArray(value);

/** Whether a parameter of one method means the same in another. @param {string} name @param {any} value @param {import('./catalogue.js').Kind} from @param {import('./catalogue.js').Kind} to */
function transfers(name, value, from, to) {
  if (from.method === to.method || COMMON_PARAMS.includes(name)) return true;
  const field = to.fields.find((each) => each.name === name);
  return field?.values ? field.values.includes(value) : field !== undefined && from.ballot === to.ballot;
}

/**
 * @param {Item} source
 * @param {Record<string, any>} own the new vote's own fields; its `params` are added to the inherited ones
 * @param {{groups?: import('../../shared/wire.js').Group[], defaults?: Record<string, any>}} [context] the workshop's groups, and
 *   parameters for which the source has no value
 * @returns {Record<string, any>} a definition for `add`
 */
export function derivedVote(source, own, { groups = [], defaults = {} } = {}) {
  const from = kindOf(source.method ?? '', source),
    to = kindOf(own.method ?? from.method, source);
  const differs = {
    always: true,
    question: 'title' in own && JSON.stringify(own.title) !== JSON.stringify(source.title),
    options: 'options' in own,
    method: from.method !== to.method,
    writing: isWritten(from) !== isWritten(to),
    tables: (from.ballot === 'sheets') !== (to.ballot === 'sheets'),
  };
  const dropped = Object.entries(NOT_INHERITED).flatMap(([what, names]) =>
    differs[/** @type {keyof typeof differs} */ (what)] ? names : [],
  );
  /** @param {Record<string, any>} all */
  const inherited = (all) =>
    Object.entries(all).filter(([name, value]) => !dropped.includes(name) || isCostBands(name, value));
  const rules = inherited(definitionOf(source).params ?? {}).filter(([name, value]) =>
    transfers(name, value, from, to),
  );
  // A limit that the source left unset stays unset.
  const unset = differs.method ? defaults : {};
  /** @type {Record<string, any>} */
  const vote = {
    ...Object.fromEntries(inherited(definitionOf(source))),
    ...own,
    params: { ...unset, ...Object.fromEntries(rules), ...own.params },
  };
  if (differs.method && !chartsFor(to.method).includes(vote.chart)) delete vote.chart;
  // A poll's anonymity is no exception to the meeting's rules for a decision that is made from it.
  if (source.own_rules && !source.decides && !own.secrecy && vote.secrecy === 'pseudonymous') delete vote.secrecy;
  // The groups may have been given weights since the source was held, and a secret vote cannot use them.
  if (source.secrecy === 'secret' && groups.some(({ weight }) => weight !== undefined))
    vote.params.group_weights ??= {};
  return vote;
}
