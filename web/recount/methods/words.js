// The method words of counting-rules.txt.
import { termOf } from '../../shared/term_of.js';
import { sum, whole, zero } from './fraction.js';
import { byCodePoints, byteLength } from './lists.js';
import { byScore } from './places.js';

const invisibleButJoiners = /[\u200B\u200E\u200F\u202A-\u202E\u2066-\u2069\uFEFF\u00AD]/gu;

export const spellingOf = (text) =>
  text
    .normalize('NFC')
    .replace(/(?![\s\u0085])\p{Cc}/gu, '')
    .replace(invisibleButJoiners, '')
    .replace(/[\s\u0085]+/gu, ' ')
    .trim();

export const isReasonCategory = (text) => typeof text === 'string' && /^(for|against):[\w-]{1,64}$/.test(text);

/** The terms of a ballot, each with its spelling and category. */
export function termsOf(ballot, { max_words, categories, reasons, languages, merge_ta_marbuta }, need) {
  const list = ballot.words ?? [];
  need(Array.isArray(list) && ballot.words !== null && list.length <= 500);
  if (categories && list.length > 0) {
    need(Array.isArray(ballot.categories) && ballot.categories.length === list.length);
    need(ballot.categories.every((given) => categories.some(({ id }) => id === given)));
  }
  if (reasons && list.length > 0) {
    need(Array.isArray(ballot.categories) && ballot.categories.length === list.length);
    need(ballot.categories.every(isReasonCategory));
  }
  const terms = new Map();
  list.forEach((text, at) => {
    need(typeof text === 'string' && byteLength(text) <= 1000);
    const bare = termOf(text, languages, merge_ta_marbuta);
    if (bare === '') return;
    const term = reasons ? `${ballot.categories[at]} ${bare}` : bare;
    if (!terms.has(term)) terms.set(term, { spelling: spellingOf(text) || term, categories: new Set() });
    if (categories) terms.get(term).categories.add(ballot.categories[at]);
  });
  need(terms.size <= (max_words ?? Infinity));
  return terms;
}

const addTo = (weights, key, weight) => weights.set(key, (weights.get(key) ?? zero).plus(weight));

/** Hidden terms (`params.hidden`) are left out, and `params.flip_chart` is added. Each list in `params.merged` counts as its first term. */
export function words({ counted, params }) {
  const found = new Map();
  for (const { says, weight } of counted)
    for (const [term, { spelling, categories }] of says) {
      if (params.hidden?.has(term)) continue;
      if (!found.has(term)) found.set(term, { spellings: new Map(), categories: new Map() });
      addTo(found.get(term).spellings, spelling, weight);
      for (const category of categories) addTo(found.get(term).categories, category, weight);
    }
  const copied = [...(params.flip_chart ?? [])].filter(([term]) => !params.hidden?.has(term));
  for (const [term, { text, category }] of copied)
    if (!found.has(term))
      found.set(term, { spellings: new Map([[text, zero]]), categories: new Map([[category, zero]]) });
  const terms = [...found.keys()].sort(byCodePoints);
  const scores = new Map(terms.map((term) => [term, sum([...found.get(term).spellings.values()])]));
  for (const [term, { count }] of copied) addTo(scores, term, whole(count));
  for (const [first, ...others] of params.merged ?? [])
    for (const term of others) {
      addTo(scores, first, scores.get(term));
      scores.delete(term);
    }
  const spellingFor = (term) =>
    [...found.get(term).spellings].sort(([a, ofA], [b, ofB]) => ofB.compare(ofA) || byCodePoints(b, a))[0][0];
  const categoriesFor = (term) => {
    if (params.reasons) return [term.split(' ')[0]];
    const weights = found.get(term).categories;
    const used = params.categories.map(({ id }) => id).filter((id) => weights.has(id));
    return used.sort((a, b) => weights.get(b).compare(weights.get(a)));
  };
  const byTerm = (value) => new Map(terms.map((term) => [term, value(term)]));
  return {
    ...byScore(scores, params, counted.length + copied.length > 0),
    ...(copied.length > 0 && { flip_chart: new Map(copied.map(([term, { count }]) => [term, count])) }),
    spellings: byTerm(spellingFor),
    ...((params.categories || params.reasons) && { categories: byTerm(categoriesFor) }),
  };
}
