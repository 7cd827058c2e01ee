// Audience questions, categories and voting cards, as tests set them up and look at them.

import assert from 'node:assert/strict';

export const swot = [
  { id: 'strengths', name: { ar: 'نقاط القوة', en: 'Strengths' } },
  { id: 'weaknesses', name: { ar: 'نقاط الضعف', en: 'Weaknesses' } },
  { id: 'opportunities', name: { ar: 'الفرص', en: 'Opportunities' } },
  { id: 'threats', name: { ar: 'التهديدات', en: 'Threats' } },
];

export const ideasVote = (id, categories = swot, max_words = 6) => ({
  id,
  kind: 'vote',
  title: { ar: 'أين يقف القطاع اليوم؟', en: 'Where does the sector stand today?' },
  method: 'words',
  as: 'cards',
  params: { max_words, categories },
});

/** @param {import('../../support/client.mjs').Voter} voter @param {object} message an `ask` or an `upvote` @returns {Promise<number>} its entry */
export async function submits(voter, message) {
  const answer = await voter.connection.request(message);
  assert.equal(answer.type, 'receipt', answer.text);
  return answer.entry;
}

/** @returns {Promise<object[]>} the questions in every state */
export const questionsOf = async (server) =>
  JSON.parse(await server.get(`/api/workshops/${server.code}/questions`, server.keys.organiser)).list;

/** @returns {Promise<string[]>} the current code of each card, from card 1 on */
export const cardCodes = async (server) =>
  JSON.parse(await server.get(`/api/workshops/${server.code}/cards?first=1`, server.keys.facilitator)).cards.map(
    ({ code }) => code,
  );

/** The code with another last digit. */
export const mistyped = (code) => code.slice(0, -1) + ((Number(code.at(-1)) + 1) % 10);

export const inIndicDigits = (text) => text.replace(/\d/g, (digit) => '٠١٢٣٤٥٦٧٨٩'[digit]);

/** Waits for a visible element, and gives its text. @param {import('./person.mjs').Person} person */
export const seesElement = async (person, selector) =>
  (
    await person.sees(
      selector,
      (where) => {
        const found = [...document.querySelectorAll(where)].find((node) => node.getClientRects().length > 0);
        return found && [found.textContent];
      },
      selector,
    )
  )[0];

export const isShown = (person, selector) =>
  person.page.eval(
    (where) => [...document.querySelectorAll(where)].some((node) => node.getClientRects().length > 0),
    selector,
  );
