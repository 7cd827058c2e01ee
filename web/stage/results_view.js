// Results: the outcome, or its tables, or the working behind it, or how it was counted. While the vote is open the picture moves with
// it; once it is closed the facts of the final result stand at the side.

import { el, setAttr, setShown, setText } from '../shared/dom.js';
import { isWithheld, pendingText } from '../shared/result_status.js';
import { isCards } from '../shared/stacks.js';
import { tablesOf } from '../shared/sheet.js';
import { createExplained } from './explained.js';
import { baseText } from './facts.js';
import { createHeading } from './heading.js';
import { WORKINGS, pictureOf } from './pictures/index.js';
import { tell } from './pictures/told.js';
import { createTwin } from './twin.js';

/** @typedef {import('./stage.js').Wall} Wall */
/** @typedef {import('./scene.js').Scene} Scene */
/** @typedef {import('../shared/store.js').State} State */

/**
 * As on the ballot paper while votes come in, so that nothing but bars moves; best first once that is final. Only what counts up votes or
 * rates stands still: an order is what the others are about.
 * @param {import('../shared/wire.js').Stage} stage @param {Scene} scene
 */
export const isSorted = ({ order }, { status, item }) =>
  order === undefined
    ? status === 'closed' || !['sums', 'ratings', 'grades', 'estimates'].includes(item?.form?.result ?? 'sums')
    : order === 'ranked';

/** @param {Wall} wall */
export function createResultsView(wall) {
  const { i18n, pager } = wall;
  const heading = createHeading(wall);
  const explained = createExplained(wall);
  const twin = createTwin(wall);
  const place = el('div', { class: 'picture-place' }),
    working_place = el('div', { class: 'picture-place' });
  const base = el('p', { class: 'base' });
  const pending = el('p', { class: 'pending' });
  const page = el('p', { class: 'page num' });
  const foot = el('footer', { class: 'results-foot base-line' }, base, pending, page);
  const root = el(
    'article',
    { class: 'results' },
    heading.root,
    el('div', { class: 'faces' }, place, working_place, explained.root, twin.root),
    foot,
  );
  let picture = /** @type {import('./pictures/index.js').Picture|null} */ (null),
    working = /** @type {import('./pictures/index.js').Picture|null} */ (null),
    face_was = '';

  /** A view is made for one item and round, so its form stays. @param {import('../shared/wire.js').Item} item */
  function make(item) {
    picture = pictureOf(item)(wall, root);
    working = WORKINGS[item.form?.result ?? 'sums']?.(wall, root) ?? null;
    place.append(picture.root);
    if (working) working_place.append(working.root);
  }

  return {
    root,
    /** @param {Scene} scene @param {State} state @param {boolean} refit */
    update(scene, state, refit) {
      const { item, tally } = scene;
      if (!item || !tally?.result) return;
      if (picture === null) make(item);
      const final = scene.status === 'closed';
      const told = tell({ item, tally, final }, i18n, isSorted(state.stage, scene));
      const before = scene.before && tell({ item, tally: scene.before, final: true }, i18n);
      const cards = isCards(item); // real text, and nothing in them was decided or counted out
      const has = {
        picture: true,
        table: !cards && !(tally.short && !tally.sheet?.tables),
        working: working !== null,
        explained: !cards && tally.explained !== undefined,
      };
      const face = state.stage.face ?? 'picture',
        shown = has[face] ? face : 'picture';
      const turned = shown !== face_was;
      face_was = shown;
      heading.update(scene, state);
      setAttr(root, 'data-face', shown);
      if (refit || turned) setAttr(root, 'data-dense', false); // what was fitted stays as it was fitted
      setShown(place, shown === 'picture');
      setShown(working_place, shown === 'working');
      setText(base, isWithheld(tally) ? i18n.t('stays_hidden') : baseText(i18n, item, tally.result));
      setText(pending, pendingText(i18n, state, item, tally));
      setShown(pending, pending.textContent !== '');
      const foot_px = refit || turned ? foot.offsetHeight : null;
      explained.update(tally.explained, shown === 'explained', refit || turned);
      twin.update(
        () => (cards ? [] : tablesOf(i18n, item, tally.sheet, told.adopted, tally.result?.spellings)),
        shown === 'table',
        refit || turned,
        !final,
      );
      if (shown === 'picture') picture?.update(told, refit || turned, before);
      if (shown === 'working') working?.update(told, refit || turned, before);
      if (shown === 'explained') pager.set(1);
      setShown(page, pager.pages > 1);
      setText(page, i18n.t(pager.story ? 'step' : 'page', { page: pager.page + 1, pages: pager.pages }));
      // Beside a long sentence the number of the page takes a line of its own, which the picture no longer has.
      if (foot_px !== null && foot.offsetHeight > foot_px + 2) this.update(scene, state, true);
    },
  };
}
