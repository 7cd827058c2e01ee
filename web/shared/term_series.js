// The colour of a word in a cloud, on the projector and on phones. Pure.

export const SERIES_COUNT = 6;

/** A word keeps its colour whatever its rank. @param {string} term @returns {number} an index into the series colours */
export const seriesOfTerm = (term) =>
  [...term].reduce((hash, letter) => (hash * 31 + letter.charCodeAt(0)) % 9973, 7) % SERIES_COUNT;
