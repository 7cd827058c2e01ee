// The plan on the projector: first the selected projects, then the priorities with all their projects, and last what is still open.
// It takes as few pages as legible type allows; they turn by themselves until somebody turns one.

import { dateText } from '../shared/answers.js';
import { el, keyed, setAttr, setClass, setShown, setText, setVar, setWords } from '../shared/dom.js';
import { createLogos } from '../shared/logos.js';
import { localDay, showsAsAdopted } from '../shared/project_progress.js';
import { showSampleLabel } from '../shared/sample_label.js';
import { dealtOn } from './cards_fit.js';
import { unit } from './fit.js';
import { percentOf } from './pictures/told.js';
import { createChosenCards } from './plan/chosen_cards.js';
import { createPlanLink } from './plan/link.js';
import { createProgress } from './plan/progress.js';
import { asAdopted, totalOf, translated } from './plan/summary.js';

/** @typedef {import('./stage.js').Wall} Wall */
/** @typedef {import('../shared/store.js').State} State */
/** @typedef {import('../shared/wire.js').Plan} Plan */
/** @typedef {import('../shared/wire.js').PlanProject} PlanProject */
/** @typedef {import('../shared/wire.js').Objective} Objective */
/** @typedef {import('../shared/wire.js').LooseEnd} LooseEnd */

const SIZES = [5, 4.6, 4.2, 3.8, 3.5, 3.2, 3, 2.8];
const FAIR = 3.2; // smaller type saves no page, it only fits what is long
const GAP = 2.4; // between objectives, in hundredths of the wall's height
const OPEN = 6; // things that are still open: a wall of them is read by nobody, and page and papers have all
const TURN_MS = 20_000; // long enough to read a page of projects aloud

/** What stands under a project: who leads it, its first step, until when, who helps. @param {import('../shared/i18n.js').I18n} i18n @param {PlanProject} project */
export function planLine(i18n, { lead, step, by, helpers }) {
  const told = (/** @type {string} */ name, /** @type {string|undefined} */ text) =>
    text ? `${i18n.t(`plan_${name}`)}: \u2068${text}\u2069` : '';
  return [
    told('lead', lead),
    told('step', step),
    told('by', by && dateText(i18n, by)),
    helpers ? i18n.t('plan_helpers', { n: helpers }) : '',
  ].filter(Boolean);
}

/** @param {Wall} wall */
export function createPlanView({ i18n, pager, plan, now }) {
  const sample = el('span', { class: 'tag tag-sample' }),
    workshop_title = el('bdi', { class: 'place' }),
    title = el('h1', { class: 'question' });
  const list = el('ol', { class: 'plan-list', style: { '--gap': GAP } }),
    none = el('p', { class: 'plan-none' });
  const place = el('div', { class: 'plan-place' }, none, list);
  const logos = createLogos(i18n, 'small');
  const cards = createChosenCards(i18n),
    link = createPlanLink(i18n);
  const sum = el('b'),
    gap = el('span'),
    page = el('p', { class: 'num' });
  const root = el(
    'article',
    { class: 'results plan' },
    el('header', { class: 'heading' }, el('p', { class: 'eyebrow' }, sample, workshop_title, logos.root), title),
    el('div', { class: 'plan-body' }, cards.root, place, link.root),
    el('footer', { class: 'results-foot base-line' }, el('p', { class: 'plan-total' }, sum, ' ', gap), page),
  );
  let drawn = '',
    pages = [0, 0],
    shows_progress = false;

  /** @param {Plan} told */
  function draw({ objectives, not_adopted = [], open: all, tracked = false }) {
    shows_progress = tracked;
    const priorities = [...objectives, ...not_adopted];
    const projects = priorities.flatMap((objective) => objective.projects);
    const open = all
      .filter(({ is }) => is !== 'no-project' && is !== 'no-objective') // both are shown under their priority
      .map((point) => {
        const name = projects.find(({ what }) => what === point.text)?.translations?.what?.[i18n.lang];
        return name ? { ...point, text: name } : point;
      });
    const rows = priorities.map((objective, at) => ({ key: `objective ${objective.option}`, objective, at }));
    keyed(
      list,
      open.length > 0 ? [...rows, { key: 'open', objective: null, at: 0 }] : rows,
      ({ key }) => key,
      ({ objective }) => (objective ? createObjective(objective) : createOpen()),
      (node, { objective, at }) =>
        objective ? drawObjective(node, objective, at < objectives.length ? at + 1 : null) : drawOpen(node, open),
    );
  }

  const createObjective = (/** @type {Objective} */ { option }) =>
    el(
      'li',
      { class: 'objective', 'data-option': option },
      el(
        'h2',
        null,
        el('b', { class: 'badge num' }),
        el('span', null, el('bdi'), ' ', el('span', { class: 'objective-share num' })),
      ),
      el('ul'),
      el('p', { class: 'objective-none' }),
    );

  /** @param {Element} node @param {Objective} objective @param {number | null} number null for a priority that was not adopted */
  function drawObjective(node, { text, share, people, projects, tied_with, void: annulled }, number) {
    const [head, all, nothing] = node.children,
      [words, support] = head.children[1].children;
    const kept = projects.filter((project) => !project.void);
    setText(head.children[0], number === null ? '–' : i18n.number(number));
    setAttr(node, 'data-tie-break', tied_with !== undefined);
    setAttr(node, 'data-not-adopted', number === null);
    setWords(words, i18n.pick(text));
    setText(
      support,
      [
        share ? percentOf(i18n, share, 1) : '',
        people ? i18n.t('plan_people', { n: people }) : '',
        tied_with ? i18n.t('plan_by_tie_break') : '',
        number === null ? i18n.t('plan_not_adopted') : '',
      ]
        .filter(Boolean)
        .join(' · '),
    );
    setAttr(node, 'data-void', annulled !== undefined);
    setShown(nothing, annulled !== undefined || kept.length === 0);
    setText(
      nothing,
      annulled === undefined
        ? i18n.t('plan_no_project')
        : i18n.t('plan_annulled', { why: `\u2068${i18n.pick(annulled).text}\u2069` }),
    );
    keyed(
      all,
      kept,
      ({ id, item }) => `${item}/${id}`,
      createProject,
      (row, project) => drawProject(row, translated(project, i18n.lang), number !== null),
    );
  }

  const createOpen = () => el('li', { class: 'loose-ends' }, el('h2'), el('ul'));

  /** @param {Element} node @param {readonly LooseEnd[]} open */
  function drawOpen(node, open) {
    const [head, all] = node.children;
    const named = open.length > OPEN + 1 ? open.slice(0, OPEN) : open;
    const lines = named.map(({ is, text }) =>
      i18n.t(`plan_open_${is.replace(/-/gu, '_')}`, { a: `\u2068${i18n.pick(text).text}\u2069` }),
    );
    if (named.length < open.length) lines.push(i18n.t('loose_more', { n: open.length - named.length }));
    setText(head, i18n.t('part_open'));
    keyed(
      all,
      lines.map((line, at) => ({ line, at })),
      ({ at }) => String(at),
      () => el('li', { class: 'loose-end' }),
      (end, { line }) => setText(end, line),
    );
  }

  const createProject = () =>
    el(
      'li',
      { class: 'project' },
      el('p', { class: 'project-what' }, el('bdi'), el('b', { class: 'chosen-mark' })),
      el('p', { class: 'project-line' }),
    );

  /** @param {Element} node @param {PlanProject} project @param {boolean} is_objective whether its priority is one */
  function drawProject(node, project, is_objective) {
    const [what, line, progress] = node.children;
    setAttr(node, 'data-chosen', project.chosen);
    setText(what.children[0], project.what ?? i18n.t('table_n', { n: project.table }));
    setShown(what.children[1], project.chosen === true);
    setText(what.children[1], project.chosen ? i18n.t('plan_selected') : '');
    setText(line, planLine(i18n, project).join(' · '));
    progress?.remove();
    if (shows_progress && (is_objective || project.status)) node.append(createProgress(i18n, project, now()));
  }

  /** Where columns begin at this size; none where an objective is higher than one. @param {number} size @param {number} across */
  function measure(size, across) {
    setVar(list, '--type', size);
    setVar(list, '--columns', across);
    const heights = [...list.children].map((node) => /** @type {HTMLElement} */ (node).offsetHeight),
      room = place.clientHeight - none.offsetHeight;
    return Math.max(...heights) > room ? null : dealtOn(heights, 1, room, GAP * unit());
  }

  function fit() {
    for (const each of list.children) {
      setClass(each, 'visually-hidden', false);
      setAttr(each, 'data-first', false);
    }
    setAttr(list, 'data-measured', true);
    const wide = innerWidth > innerHeight * 1.5 ? [1, 2] : [1];
    const tried = SIZES.flatMap((size) =>
      wide.map((across) => {
        const starts = measure(size, across);
        return { size, across, starts, pages: starts ? Math.ceil((starts.length - 1) / across) : Infinity };
      }),
    );
    const fair = tried.filter(({ size, starts }) => starts && size >= FAIR);
    const best = (fair.length > 0 ? fair : tried).reduce((one, other) => (other.pages < one.pages ? other : one));
    // A priority too long for any column runs on into the next one, in the smallest type.
    const { size, across, starts } = best.starts ? best : tried[tried.length - 1];
    setVar(list, '--type', size);
    setVar(list, '--columns', across);
    setAttr(list, 'data-measured', false);
    const columns = starts ?? [...list.children, null].map((_, at) => at);
    const per_page = starts ? across : 1;
    pages = columns.filter((_, at) => at % per_page === 0 || at === columns.length - 1);
    columns.forEach((first, at) => {
      if (at % per_page > 0 && list.children[first]) setAttr(list.children[first], 'data-first', true);
    });
  }

  return {
    root,
    /** @param {import('./scene.js').Scene} _scene @param {State} state @param {boolean} refit */
    update(_scene, state, refit) {
      const current = plan(),
        { workshop } = state;
      if (!workshop || !current) return;
      const omits_progress = current.tracked === true && showsAsAdopted(state.stage),
        told = omits_progress ? asAdopted(current) : current;
      const today = localDay(now()), // a project becomes overdue at midnight
        content = JSON.stringify([told, i18n.lang, i18n.digits, today]),
        changed = content !== drawn;
      drawn = content;
      showSampleLabel(sample, i18n, workshop);
      logos.update(workshop);
      setWords(workshop_title, i18n.pick(workshop.title));
      setShown(none, told.objectives.length === 0);
      setText(none, i18n.t('plan_none'));
      setText(title, i18n.t(omits_progress ? 'plan_as_adopted' : 'plan'));
      const total = totalOf(i18n, told);
      setText(sum, total.sum);
      setText(gap, total.gap);
      link.update(state);
      if (changed) {
        draw(told);
        cards.draw(told, now());
      }
      if (changed || refit) {
        // The page number takes its room before anything is measured.
        setShown(page, true);
        setText(page, i18n.t('page', { page: 1, pages: 2 }));
        cards.fit();
        if (list.children.length > 0) fit();
      }
      pager.set(cards.pages + pages.length - 1, { ms: TURN_MS });
      cards.show(pager.page);
      const from = pages[pager.page - cards.pages] ?? 0,
        to = pages[pager.page - cards.pages + 1] ?? 0;
      // The other pages are out of sight and not away: a listener has all of them.
      [...list.children].forEach((each, at) => setClass(each, 'visually-hidden', at < from || at >= to));
      setShown(page, pager.pages > 1);
      setText(page, i18n.t('page', { page: pager.page + 1, pages: pager.pages }));
    },
  };
}
