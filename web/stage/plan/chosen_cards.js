// One card for each selected project: what it is, who leads it, by when and at what cost. Missing answers are marked.

import { costText, dateText } from '../../shared/answers.js';
import { el, setClass, setShown, setVar, setWords } from '../../shared/dom.js';
import { holds, unit } from '../fit.js';
import { createProgress } from './progress.js';
import { chosenOf, translated } from './summary.js';

const SIZES = [6, 5.4, 4.8, 4.4, 4, 3.6, 3.2, 3];
const CARD_WIDTH_MIN = 38; // in hundredths of the screen's height; a narrower card has one word per line
const MOST = 9; // cards on a page

/** @param {import('../../shared/i18n.js').I18n} i18n */
export function createChosenCards(i18n) {
  const list = el('ol', { class: 'chosen-cards' }),
    root = el('div', { class: 'chosen-place' }, list);
  let per_page = MOST;

  /** @param {ReturnType<typeof chosenOf>[number]} chosen @param {import('../../shared/wire.js').Plan} plan @param {number} now */
  function createCard({ project, priority }, plan, now) {
    const { what, table, lead, by, cost } = translated(project, i18n.lang),
      under = el('bdi');
    setWords(under, i18n.pick(priority));
    const answers = [
      ['lead', lead],
      ['by', by && dateText(i18n, by)],
      ...(plan.cost || plan.uncosted ? [['cost', cost && costText(i18n, cost, plan.money)]] : []),
    ].map(([name, text]) =>
      el(
        'div',
        { 'data-answer': name, 'data-missing': !text },
        el('dt', null, i18n.t(`plan_${name}`)),
        el('dd', null, el('bdi', null, text || i18n.t('plan_missing'))),
      ),
    );
    return el(
      'li',
      { class: 'chosen-card', 'data-project': project.id },
      el('p', { class: 'chosen-head' }, el('b', { class: 'chosen-mark' }, i18n.t('plan_selected')), under),
      el('h2', null, el('bdi', null, what ?? i18n.t('table_n', { n: table }))),
      el('dl', null, ...answers),
      plan.tracked && createProgress(i18n, project, now),
    );
  }

  const pages = () => Math.ceil(list.children.length / per_page);

  /** Cards of other pages are out of sight, but a screen reader has them all. @param {number} page */
  const turnTo = (page) =>
    [...list.children].forEach((card, at) => setClass(card, 'visually-hidden', Math.floor(at / per_page) !== page));

  /** @param {number} size @param {number} columns */
  function fitsWith(size, columns) {
    setVar(list, '--type', size);
    setVar(list, '--columns', columns);
    return Array.from({ length: pages() }).every((_, page) => {
      turnTo(page);
      return holds(root, list);
    });
  }

  return {
    root,
    get pages() {
      return pages();
    },
    /** @param {import('../../shared/wire.js').Plan} plan @param {number} now the server's time */
    draw: (plan, now) => list.replaceChildren(...chosenOf(plan).map((chosen) => createCard(chosen, plan, now))),
    /** As few pages as possible, then the largest type. */
    fit() {
      const count = list.children.length;
      setShown(root, count > 0);
      for (let most = Math.min(count, MOST); most > 0; most -= 1) {
        per_page = Math.ceil(count / Math.ceil(count / most));
        const widest = Math.max(1, root.clientWidth / (CARD_WIDTH_MIN * unit())),
          columns = [1, 2, 3].filter((each) => each <= Math.min(per_page, widest));
        if (!columns.some((each) => fitsWith(SIZES[SIZES.length - 1], each))) continue;
        if (SIZES.some((size) => columns.some((each) => fitsWith(size, each)))) return;
      }
    },
    /** @param {number} page of the whole plan */
    show: (page) => turnTo(page),
  };
}
