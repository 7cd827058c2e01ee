// How the screens and the printed page word annulled rounds. The rules take every such expectation from here.

import { visibleText } from '../../support/screens.mjs';

/** Without direction marks, and without the punctuation that differs between a sentence and a list. */
export const wordsIn = (text) => (text.match(/[\p{L}\p{N}]+/gu) ?? []).join(' ');

const statesEach = (text, rounds) =>
  rounds.every((round) => wordsIn(text).includes(`reason ${round.void} ballots ${round.ballots}`));

/** The part of a rendered screen that tells of other, annulled rounds. */
export const annulmentsOn = (body) => body.querySelectorAll('.annulled > li').map(visibleText).join(' ');

/** @param {string} text from `annulmentsOn` @param {object[]} rounds the annulled ones that have ballots */
export const screenStatesAnnulments = statesEach;

/** @param {string} text of the whole printed page @param {object[]} rounds the annulled ones that have ballots */
export const pageStatesAnnulments = statesEach;

/** What the projector and the phone call a round. Empty if they give it no number. */
export const roundLabel = (vote, round) => (vote.round > 1 ? `Round ${round}` : '');

/** What the projector says of an open round that people could think is over. */
export const openRoundSentence = (vote) => `Round ${vote.round} is open. Votes from earlier rounds do not carry over.`;
