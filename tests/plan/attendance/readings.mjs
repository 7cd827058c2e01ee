// What the rendered console, projector and phone say about attendance.

import { memoised, renderConsole, renderPhone, renderProjector, visibleText } from '../../support/screens.mjs';

const textOf = (body, selector) => body.querySelectorAll(selector).map(visibleText).find(Boolean) ?? '';
const firstFact = (text) => text.split(' · ')[0];

export const readConsole = memoised(async (state) => {
  const body = await renderConsole(state);
  return {
    turnout: firstFact(textOf(body, '.people-line')),
    quorum: firstFact(textOf(body, '[data-part="quorum"]')),
    main_button: textOf(body, '.acts-main .button'),
  };
});

export const readProjector = memoised(async (state) => {
  const body = await renderProjector(state);
  return { turnout: textOf(body, '.turnout-text'), quorum: textOf(body, '[data-fact="quorum-needed"]') };
});

/** Under the receipt while the vote is open, and then under the result. */
export const readPhoneTurnout = memoised(async (state, ballots) =>
  firstFact(textOf(await renderPhone(state, 'en', { ballots }), '[data-voted], [data-base]')),
);
