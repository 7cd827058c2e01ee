// Finding an idea by a few of its letters, whatever the article, marks and letter forms. Pure.

import { sameForm } from '../../shared/same_form.js';
import { stemsOf } from '../ideas/likeness.js';

/** @typedef {import('../ideas/sorting.js').Row} Row */

/** @param {string} query @param {string} text @returns {number} 2: each typed word begins a word; 1: each is somewhere in it; else 0 */
function matchOf(query, text) {
  const form = sameForm(text),
    words = [...form.split(/[\s'’]+/u), ...stemsOf(text)];
  const typed = stemsOf(query);
  if (typed.every((part) => words.some((word) => word.startsWith(part)))) return 2;
  return typed.every((part) => form.includes(part)) ? 1 : 0;
}

/** The rows with a matching idea, word beginnings first and otherwise in their order. @param {Row[]} rows @param {string} query */
export function matching(rows, query) {
  if (query.trim() === '') return rows;
  return rows
    .filter(({ is }) => is === 'free')
    .map((row) => ({ row, match: Math.max(...row.stack.ideas.map(({ text }) => matchOf(query, text))) }))
    .filter(({ match }) => match > 0)
    .sort((a, b) => b.match - a.match)
    .map(({ row }) => row);
}
