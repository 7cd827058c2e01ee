// Turns an item as the server reports it back into its agenda definition, for `add` and `replace`. Pure.

import { kindOf } from './catalogue.js';
import { quorumChoice } from './quorum_choice.js';

/** The fields of an agenda item. The server refuses any other, such as `status`. */
const MEMBERS = new Set([
  ...['id', 'kind', 'title', 'note', 'lines', 'options', 'method', 'params', 'secrecy', 'results', 'batch', 'decides'],
  ...['shuffle', 'seconds', 'then', 'as', 'carries', 'image', 'deck', 'speaker_note', 'questions', 'chart'],
  ...['outdated', 'originals', 'in_favour', 'priorities', 'runoff_of', 'based_on', 'role'],
]);

/** The server reports the rules in force. Saving those would stop the vote from following the meeting. @param {Item} item @param {Definition} what */
function withOwnRules({ own_rules, secrecy, params: in_force }, what) {
  if (!own_rules) return what;
  const params = { ...what.params };
  const is_inherited = {
    eligible: params.eligible === in_force?.eligible,
    quorum: quorumChoice(params) === quorumChoice(in_force),
  };
  for (const name of /** @type {const} */ (['eligible', 'quorum', 'quorum_rule'])) {
    if (is_inherited[name === 'eligible' ? name : 'quorum']) params[name] = own_rules[name];
    if (params[name] === undefined) delete params[name];
  }
  return { ...what, params, secrecy: what.secrecy === secrecy ? own_rules.secrecy : what.secrecy };
}

/** @param {Item} item @param {Partial<Item>} [changes] an undefined value removes the member @returns {Record<string, any>} */
export function definitionOf(item, changes) {
  // The server always reports `decides`. It is a rule of this vote only where it differs from the method's default.
  const decides = item.decides === !kindOf(item.method ?? '', item).asks ? undefined : item.decides;
  const in_favour = item.implied_motion && !item.role ? undefined : item.in_favour;
  return Object.fromEntries(
    Object.entries(withOwnRules(item, { ...item, decides, in_favour, ...changes })).filter(
      ([name, value]) => MEMBERS.has(name) && value !== undefined,
    ),
  );
}
