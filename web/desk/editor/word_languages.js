// Written responses are counted by the spelling of the workshop's languages, which each such vote names in a parameter. Pure.

/** Arabic and English need no entry in `languages`. @param {readonly string[]} languages */
const needsRules = (languages) => languages.some((lang) => lang !== 'ar' && lang !== 'en');

/**
 * @template {Record<string, any>} Vote
 * @param {Vote} vote as in an agenda file @param {readonly string[]} languages of the workshop @returns {Vote}
 */
export function withWordLanguages(vote, languages) {
  if (vote.method !== 'words') return vote;
  const rules = {
    ...((needsRules(languages) || vote.params?.languages) && { languages: [...languages] }),
    ...(languages.includes('ar') && { merge_ta_marbuta: true }),
  };
  return Object.keys(rules).length > 0 ? { ...vote, params: { ...vote.params, ...rules } } : vote;
}
