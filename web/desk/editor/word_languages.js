// Written responses are counted by the spelling of the workshop's languages, which each such vote names in a parameter. Pure.

/** Arabic and English need no rules of their own. @param {readonly string[]} languages */
const needsRules = (languages) => languages.some((lang) => lang !== 'ar' && lang !== 'en');

/**
 * @template {Record<string, any>} Vote
 * @param {Vote} vote as in an agenda file @param {readonly string[]} languages of the workshop @returns {Vote}
 */
export function withWordLanguages(vote, languages) {
  if (vote.method !== 'words' || !(needsRules(languages) || vote.params?.languages)) return vote;
  return { ...vote, params: { ...vote.params, languages: [...languages] } };
}
