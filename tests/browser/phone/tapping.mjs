// Fills in a ballot as a person does: finds a label on the screen, scrolls it clear of the bars, and taps that spot.

import { FORMS, phrase } from './forms.mjs';

/** In the page: the middle of a label or of the button beside it, or null while it is missing, moving or covered. */
async function spotOf({ label, after, beside, action }) {
  if (document.querySelector('.resting')) return null;
  const walker = document.createTreeWalker(document.querySelector('main'), NodeFilter.SHOW_TEXT),
    texts = [];
  while (walker.nextNode()) {
    const { parentElement } = walker.currentNode;
    if (parentElement.getClientRects().length > 0 && !parentElement.closest('.visually-hidden'))
      texts.push(walker.currentNode);
  }
  const start = after ? texts.findIndex(({ data }) => data === after) : 0,
    node = start < 0 ? undefined : texts.slice(start).find(({ data }) => data === (label ?? beside));
  const target = beside
    ? node?.parentElement.closest('[data-option]').querySelector(`[data-action="${action}"] svg`)
    : node;
  if (!target) return null;
  const range = document.createRange();
  range.selectNode(target);
  const middle = () => {
    const [{ left, top, width, height }] = beside ? [target.getBoundingClientRect()] : range.getClientRects();
    return [left + width / 2, top + height / 2];
  };
  const isClear = () => {
    const bar = document.elementFromPoint(...middle())?.closest('.head, .dock, .more-below, .tabs');
    return bar === null || !!bar?.contains(target);
  };
  if (!isClear()) scrollBy(0, middle()[1] - innerHeight / 3);
  const before = String(middle());
  await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
  return target.isConnected && isClear() && String(middle()) === before ? middle() : null;
}

/** @param {import('../room/phone.mjs').Phone} phone @param {object} step see FORMS @param {'ar'|'en'} lang */
export async function tap(phone, step, lang) {
  if (step.type) return phone.page.type(step.into, step.type);
  if (step.select) return phone.picks(step.into, step.select);
  const inLanguage = (value) => value[lang] ?? value,
    wanted = Object.fromEntries(
      Object.entries(step[lang] ? { label: step } : step).map(([key, value]) => [key, inLanguage(value)]),
    );
  return phone.page.clickAt(...(await phone.sees(`${JSON.stringify(wanted)} can be tapped`, spotOf, wanted)));
}

/** @param {import('../room/phone.mjs').Phone} phone @param {keyof FORMS} name @param {'ar'|'en'} lang */
export async function submit(phone, name, lang) {
  const { submit: button = phrase('phone', 'send') } = FORMS[name];
  await (typeof button === 'string' ? phone.click(button) : tap(phone, button, lang));
  if (FORMS[name].leaves_points) await tap(phone, phrase('phone', 'confirm_send'), lang);
}
