// What is done in a vote has the words of its kind: people vote, or they write ideas, and tables write projects. Pure but for the words.

/** By what a ballot holds; of all others it is said that people vote. @type {Record<string, string | undefined>} */
const KINDS = { texts: 'ideas', sheets: 'tables' };

/** The key in the words of the item's kind. @param {Item} item @param {'act_open'|'act_close'|'act_reveal'|'act_hide'|'open_again'|'results_seen'|'results_unseen'|'all_voted'|'not_yet'} key */
export function verbOf({ form, role }, key) {
  if (role === 'reasons' && ['act_open', 'act_reveal', 'act_hide'].includes(key)) return `${key}_reasons`;
  const kind = KINDS[form?.ballot ?? ''];
  return kind ? `${key}_${kind}` : key;
}
