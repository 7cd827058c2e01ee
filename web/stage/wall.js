// Puts the right view on the wall and keeps it in step: one scene from the state, one view for it, the side, what lies
// over it, and the sentence for those who listen. A view is asked to fit its type anew only when its words or its place change.

import { setAttr, setText, setVar } from '../shared/dom.js';
import { isCards } from '../shared/stacks.js';
import { addressWidth } from './address_width.js';
import { Announcer } from './announcer.js';
import { createBallotView } from './ballot_view.js';
import { createDeckView } from './deck_view.js';
import { createEnvelopesView } from './envelopes.js';
import { createGroupsView } from './groups_view.js';
import { createJoinView } from './join_view.js';
import { hold } from './latch.js';
import { createOver } from './over.js';
import { createPlanView } from './plan_view.js';
import { createPosterView } from './poster_view.js';
import { createQuestionView, createQuestionsView } from './questions_view.js';
import { createRail } from './rail.js';
import { createResultsView } from './results_view.js';
import { sceneOf } from './scene.js';
import { sentenceOf } from './speech.js';
import { createTablesView } from './tables_view.js';
import { createSlideView, createSwotView } from './text_views.js';

/** @typedef {import('./stage.js').Wall} Wall */
/** @typedef {import('./scene.js').Scene} Scene */
/** @typedef {import('../shared/store.js').State} State */
/** @typedef {import('../shared/socket.js').State} Link */
/** @typedef {{root: HTMLElement, update: (scene: Scene, state: State, refit: boolean, came: number) => void}} ViewPart */

/** @type {Record<string, (wall: Wall) => ViewPart>} */
const VIEWS = {
  join: createJoinView,
  slide: createSlideView,
  deck: createDeckView,
  questions: createQuestionsView,
  question: createQuestionView,
  swot: createSwotView,
  hidden: createBallotView,
  envelopes: createEnvelopesView,
  results: createResultsView,
  closed: createResultsView,
  groups: createGroupsView,
  tables: createTablesView,
  poster: createPosterView,
  plan: createPlanView,
};

/** @param {Wall} wall @param {{wall: HTMLElement, scene: HTMLElement, rail: HTMLElement, over: HTMLElement, status: HTMLElement}} places */
export function createWall(wall, places) {
  const { i18n } = wall;
  const rail = createRail(wall, places.rail);
  const over = createOver(wall, places.over);
  const announcer = new Announcer();
  let part = /** @type {ViewPart|null} */ (null);
  let part_of = '',
    fitted = /** @type {unknown[]} */ ([]),
    fitted_sizes = '',
    refits = 0;
  /** @type {import('./latch.js').Held} */
  let held = { held: null, since: 0 };

  /** Of the view's heading, content and footer, and of its list. Idea cards keep their layout while they are merged. */
  const sizesOfParts = () =>
    [...(part?.root.querySelectorAll(':scope > *, .picture-rows > :not(.cards), .matrix-place > *') ?? [])]
      .map((child) => `${child.clientWidth}x${child.clientHeight}`)
      .join();

  /** @param {Scene} scene */
  function mount(scene) {
    // Results and the final result are one view, so that closing moves nothing; another item or round is a new one, and its bars grow from zero.
    const view = scene.view === 'hidden' && isCards(scene.item) ? 'envelopes' : scene.view;
    const name = `${view === 'closed' ? 'results' : view}/${scene.item?.id ?? ''}/${scene.round ?? ''}`;
    if (name === part_of) return false;
    part_of = name;
    wall.pager.set(1);
    part = VIEWS[view]?.(wall) ?? null;
    places.scene.replaceChildren(...(part ? [part.root] : []));
    return true;
  }

  /** @param {State} state @param {Link} link */
  function show(state, link) {
    const scene = state.welcomed ? sceneOf(state) : null;
    if (scene === null) {
      over.update(null, state, link);
      return;
    }
    const image = scene.item?.image && ['slide', 'deck'].includes(scene.view) && wall.images.get(scene.item.image.full),
      loaded = image ? image.status : null;
    if (loaded === 'loading') return; // the previous view stays until the image can be drawn
    if (loaded === 'missing') scene.view = 'slide';
    if (state.stage.next_image) wall.images.get(state.stage.next_image);
    follow(state);
    held = hold(held, scene.tally, scene.frozen);
    scene.tally = held.held;
    describe(scene);
    setVar(places.wall, '--address-width', addressWidth(state.join));
    const fresh = mount(scene);
    rail.update(scene, state, held.since);
    over.update(scene, state, link);
    const groups = scene.tally?.groups?.map(({ id }) => id).join() ?? '';
    // The verdict and the facts of a closed round take room, and come a moment after the news that it is closed.
    const verdict = scene.view === 'closed' && JSON.stringify(scene.tally?.sheet?.says);
    const fit_for = [
      scene.view,
      scene.item,
      scene.option,
      loaded,
      state.workshop,
      state.join?.url,
      i18n.lang,
      i18n.digits,
      scene.check,
      scene.frozen,
      scene.qr,
      groups,
      verdict,
      scene.view === 'groups' && JSON.stringify([scene.tally?.explained?.common, scene.tally?.explained?.divides]),
      !scene.tally?.short,
      !scene.before?.short,
      places.rail.hidden,
      refits,
    ];
    const refit = fresh || fit_for.some((each, index) => each !== fitted[index]);
    fitted = fit_for;
    part?.update(scene, state, refit, held.since);
    // In any view, a counter that appears takes room from the content, and a longer number can make a label wrap.
    if (!refit && sizesOfParts() !== fitted_sizes) part?.update(scene, state, true, held.since);
    fitted_sizes = sizesOfParts();
    say(announcer.offer(sentenceOf(scene, state, i18n), performance.now(), !!scene.question));
  }

  /** @param {State} state */
  const follow = ({ stage }) =>
    wall.pager.follow({ page: stage.page, since: wall.since(), still: stage.frozen }, wall.now());

  /** @param {Scene} scene */
  function describe(scene) {
    setAttr(places.wall, 'data-view', scene.view);
    setAttr(places.wall, 'data-status', scene.item?.kind === 'vote' ? scene.status : null);
    setAttr(places.wall, 'data-item', scene.item?.id ?? null);
    setAttr(places.wall, 'data-round', scene.round);
    setAttr(places.wall, 'data-frozen', scene.frozen);
    // Names beside what is drawn want the whole width of a wall of 4:3, and a table by group that of any: the side goes under them.
    const narrow = matchMedia('(aspect-ratio <= 3/2)').matches;
    setAttr(
      places.wall,
      'data-strip',
      scene.view === 'groups' || (narrow && ['results', 'closed', 'tables'].includes(scene.view)),
    );
    // All numbers of a ballot paper have one width, or the labels of 9 and 10 would not start at one line.
    setAttr(places.wall, 'data-digits', String(scene.item?.options?.length ?? 0).length);
  }

  /** @param {string|null} sentence */
  function say(sentence) {
    if (sentence !== null) setText(places.status, sentence);
  }

  return {
    show,
    hint: over.hint,
    /** After a change of the place: window, fonts. What is shown next is fitted anew. */
    refit() {
      refits += 1;
    },
    /** Several times a second: the countdown, pages that go on by themselves, a sentence that waited. @param {State} state @returns {boolean} whether there is another page to show */
    tick(state) {
      rail.tick();
      say(announcer.due(performance.now()));
      return follow(state);
    },
  };
}
