// What a reader gets from the rendered projector, phone and console. Readings are plain values, and equal states share one.

import { itemsInOrder } from '../../../web/shared/store.js';
import { memoised, renderConsole, renderPhone, renderProjector, visibleText } from '../../support/screens.mjs';
import { annulmentsOn } from './annulment_wording.mjs';
import { i18n } from './session.mjs';

/** Unlike its id, this is the same in every workshop. */
export const nameOf = (item) => (item?.runoff_of ? 'runoff' : item?.replaces ? 'replacement' : item?.id);

const textOf = (root, selector) => visibleText(root.querySelector(selector));
const textsOf = (root, selector) => root.querySelectorAll(selector).map(visibleText).filter(Boolean);

/** The closed round whose check code this element has. Some votes hide the code. */
function checkedRound(state, element) {
  const code = element?.textContent;
  for (const item of itemsInOrder(state))
    for (const { round, check } of [...(item.rounds ?? []), item])
      if (code && check === code) return `${nameOf(item)}/${round}`;
  return undefined;
}

/** What the three screens have in common. Each argument but the first is a selector. */
function readResult(root, { verdict, turnout, rows }) {
  const shown = root.querySelectorAll(`${rows}[data-count]`).filter(visibleText);
  return {
    has_figures: shown.length > 0,
    counts: Object.fromEntries(shown.map(({ dataset }) => [dataset.option, Number(dataset.count)])),
    marked: shown.flatMap((row) => (row.hasAttribute('data-lead') ? row.dataset.option : [])).sort(),
    tagged: shown.flatMap((row) => (row.querySelector('.tie-tag') ? row.dataset.option : [])).sort(),
    verdict: textsOf(root, verdict).join('. '),
    tone: root.querySelectorAll(verdict).find(visibleText)?.dataset.tone,
    voted: Number(/^Voted: (\d+)/.exec(textOf(root, turnout))?.[1]),
    notices: textsOf(root, '.annulled > li'),
    annulments: annulmentsOn(root),
  };
}

const roundLabelIn = (root, selector) => textsOf(root, selector).find((text) => /^Round \d+$/.test(text)) ?? '';

export const readProjector = memoised(async (state) => {
  const body = await renderProjector(state),
    { item, round } = body.querySelector('#wall').dataset;
  return {
    ...readResult(body, { verdict: '.verdict, .verdict-detail', turnout: '.turnout-text', rows: '.chart .row' }),
    item: nameOf(state.items[item]),
    round: Number(round),
    question: textOf(body, 'h1'),
    round_label: roundLabelIn(body, '.status-line > p'),
    checked_round: checkedRound(state, body.querySelector('[data-fact="check"] .code')),
    status: textOf(body, '.tag-status'),
    spoken: visibleText(Object.assign(body.querySelector('#status'), { className: '' })),
    promises: visibleText(body).includes(i18n.t('closed_hidden')),
    compared: body.querySelector('.fill-before') && Number(/round (\d+)/.exec(textOf(body, '.legend'))[1]),
    open_round: textOf(body, '[data-part="open-round"]'),
  };
});

export const readPhone = memoised(async (state, ballots) => {
  const body = await renderPhone(state, 'en', { ballots });
  return {
    ...readResult(body, { verdict: '.decision', turnout: '[data-base]', rows: '.bar' }),
    view: body.querySelector('[data-view]').dataset.view,
    question: textOf(body, 'h1'),
    round_label: roundLabelIn(body, '.meta .chip'),
    checked_round: checkedRound(state, body.querySelector('[data-check]')),
    spoken_verdict: body.querySelector('.decision')?.dataset.spoken ?? '',
  };
});

/** Of Present. */
export const readConsole = memoised(async (state) => {
  const body = await renderConsole(state),
    viewed = body.querySelector('.live [data-act^="round-"][aria-pressed="true"]');
  return {
    ...readResult(body, { verdict: '.live .decision', turnout: '.people-line', rows: '.live .bar' }),
    round: Number(viewed?.dataset.act.replace('round-', '') ?? 1),
    next: body.querySelector('.acts-main .button').dataset.act,
    controls: body.querySelector('.controls').textContent, // with the closed menu
    offers: body.querySelectorAll('.controls [data-act]').map(({ dataset }) => dataset.act),
  };
});
