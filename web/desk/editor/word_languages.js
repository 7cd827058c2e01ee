// Written responses are counted by the spelling of the workshop's languages, which each such vote names in a parameter. Pure.

/** Arabic and English need no entry in `languages`. @param {readonly string[]} languages */
const needsRules = (languages) => languages.some((lang) => lang !== 'ar' && lang !== 'en');

/**
 * @template {Record<string, any>} Vote
 * @param {Vote} vote as in an agenda file @param {readonly string[]} languages of the workshop
 * @param {boolean} [merge_ta_marbuta] @returns {Vote}
 */
export function withWordLanguages(vote, languages, merge_ta_marbuta = languages.includes('ar')) {
  if (vote.method !== 'words') return vote;
  const rules = {
    ...((needsRules(languages) || vote.params?.languages) && { languages: [...languages] }),
    ...(merge_ta_marbuta && { merge_ta_marbuta }),
  };
  return Object.keys(rules).length > 0 ? { ...vote, params: { ...vote.params, ...rules } } : vote;
}
