// One project of a table, as large as a slide: what is done, and under it each answer, or that it is still open. The table has two
// minutes to tell the room about it.

import { costText, dateText } from '../shared/answers.js';
import { el, keyed, setAttr, setText, setVar, setWords } from '../shared/dom.js';
import { createLogos } from '../shared/logos.js';
import { inDigits } from '../shared/numbers.js';
import { costOf, projectsOf, questionsOf } from '../shared/projects.js';
import { showSampleLabel } from '../shared/sample_label.js';
import { firstThatFits, holds } from './fit.js';

/** @typedef {import('./stage.js').Wall} Wall */
/** @typedef {import('./scene.js').Scene} Scene */
/** @typedef {import('../shared/store.js').State} State */

const TITLES = [8.4, 7.4, 6.4, 5.6, 5, 4.4];
const LINES = [4.4, 4, 3.6, 3.2, 2.9, 2.6];

/** @param {Wall} wall */
export function createPosterView({ i18n, pager }) {
  const sample = el('span', { class: 'tag tag-sample' }),
    table = el('span', { class: 'tag' }),
    theme = el('bdi', { class: 'poster-theme' });
  const logos = createLogos(i18n, 'small');
  const what = el('bdi', { dir: 'auto' });
  const answers = el('dl', { class: 'poster-answers' });
  const body = el('div', { class: 'poster-body' }, el('h1', null, what), answers);
  const place = el('div', { class: 'poster-place' }, body);
  const root = el(
    'article',
    { class: 'poster' },
    el('p', { class: 'eyebrow' }, table, theme, sample, logos.root),
    place,
  );
  let drawn = '';

  return {
    root,
    /** @param {Scene} scene @param {State} state @param {boolean} refit */
    update({ item, tally, option }, { workshop }, refit) {
      const project = item && projectsOf(item, tally?.result, i18n.lang).find(({ id }) => id === option);
      if (!item || !project || !workshop) return;
      const { sheet } = project,
        money = item.params?.money;
      const said = (/** @type {keyof typeof sheet} */ name) => {
        const cost = costOf(item, sheet.cost);
        if (name === 'cost') return cost ? costText(i18n, cost, money) : '';
        return name === 'by' && sheet.by ? dateText(i18n, sheet.by) : (sheet[name] ?? '');
      };
      pager.set(1);
      showSampleLabel(sample, i18n, workshop);
      logos.update(workshop);
      setText(table, i18n.t('table_n', { n: inDigits(project.table, i18n.digits) }));
      setWords(theme, i18n.pick(project.theme));
      setText(what, sheet.what ?? i18n.t('project_n', { n: project.number }));
      const lines = questionsOf(item)
        .filter((name) => name !== 'what')
        .map((name) => ({ name, text: said(name) }));
      keyed(
        answers,
        lines,
        ({ name }) => name,
        (line) => el('div', { 'data-answer': line.name }, el('dt'), el('dd', null, el('bdi'))),
        (node, { name, text }) => {
          setText(node.children[0], i18n.t(`plan_${name}`));
          setText(node.children[1].children[0], text || i18n.t('plan_missing'));
          setAttr(node, 'data-missing', text === '');
        },
      );
      const now = JSON.stringify([option, sheet, i18n.lang]);
      if (!refit && now === drawn) return;
      drawn = now;
      firstThatFits(
        [
          TITLES.flatMap((title, at) =>
            LINES.slice(at, at + 2).map((line) => ({ title, line, compact: at === TITLES.length - 1 })),
          ),
        ],
        ({ title, line }) => {
          setVar(body, '--title', title);
          setVar(body, '--line', line);
        },
        () => holds(place, body),
      );
    },
  };
}
