// The wall at the desk: a live picture of it, which is the stage's own page made small, and under it all that can be turned. What is on
// the wall is the room's, so every wall, every desk and a page that is opened later have it alike.

import { el, setAttr, setShown, setText, setVar } from '../../shared/dom.js';
import { LANGUAGES } from '../../shared/i18n.js';
import { icon } from '../../shared/icons.js';
import { nearby } from '../../shared/page_keys.js';
import { listenTo } from '../../shared/seen.js';
import { setButtons } from '../widgets/button.js';
import { createMenu } from '../widgets/menu.js';
import { isShown } from '../state/steps.js';
import { currentItem } from '../state/ui.js';
import { lookButtons, pageButtons, viewButtons } from './wall_buttons.js';

/** Where no wall is open, the picture is of the usual one. */
const USUAL = [1920, 1080];

/** @param {import('../state/context.js').Desk} desk @returns {import('../state/context.js').Part} */
export function createWall(desk) {
  const { i18n } = desk;
  // It only shows: whoever listens has the same at the desk, in words.
  const picture = el('iframe', { class: 'wall-picture', title: i18n.t('wall_now'), tabindex: -1, inert: true });
  const open = el(
    'a',
    { class: 'head-link', 'data-act': 'open-wall', target: '_blank', rel: 'noopener' },
    i18n.t('wall_open'),
    icon('out'),
  );
  const none = el(
    'p',
    { class: 'wall-none', role: 'status', hidden: true },
    el('span', null, i18n.t('wall_none')),
    open,
  );
  const place = el('div', { class: 'wall-place' }, picture, none);
  const row = (/** @type {string} */ kind, /** @type {string} */ label) =>
    el('div', { class: kind, role: 'group', 'aria-label': i18n.t(label) });
  const views = row('segments', 'stage_shows'),
    faces = row('segments', 'wall_face'),
    options = createMenu(),
    pages = row('row wall-pages', 'stage_moves');
  const said = el('span', { class: 'wall-page num' });
  const lang = createLanguage(desk);
  const root = el(
    'section',
    { class: 'stage-strip', 'aria-label': i18n.t('wall_now') },
    el('h3', { class: 'visually-hidden' }, i18n.t('wall_now')),
    place,
    el('div', { class: 'wall-foot' }, pages, said, options.root),
    views,
    lang.root,
    faces,
  );
  listenTo(picture, (seen) => desk.change({ seen }));
  new ResizeObserver(scale).observe(place);
  let width = 0;

  function scale() {
    if (width > 0) setVar(picture, '--scale', place.clientWidth / width);
  }

  /** @param {number[]} screen of the first wall: what fits there fits in the picture */
  function fit([across, high]) {
    setVar(place, '--shape', `${across} / ${high}`);
    setAttr(picture, 'width', across);
    setAttr(picture, 'height', high);
    if (width === across) return;
    width = across;
    scale();
  }

  function update() {
    const { state, ui } = desk;
    const { walls } = state.room,
      item = currentItem(state, ui),
      { page, pages: of, story } = ui.seen;
    const address = nearby(state.pages?.stage);
    if (address !== null && picture.getAttribute('src') !== address) picture.src = address;
    setAttr(open, 'href', address);
    setShown(none, walls?.length === 0);
    fit(walls?.[0] ?? USUAL);
    setAttr(root, 'data-shown', item !== null && isShown(item, state.stage));
    setButtons(views, viewButtons(desk, item));
    const { faces: of_result, switches } = lookButtons(desk);
    setButtons(faces, of_result);
    setShown(faces, of_result.length > 0);
    options.update(i18n.t('projector_options'), switches);
    setButtons(pages, pageButtons(desk));
    setText(said, of > 1 ? i18n.t(story ? 'step' : 'page', { page, pages: of }) : '');
    lang.update();
  }
  return { root, update };
}

/** In which of the workshop's languages the wall is. @param {import('../state/context.js').Desk} desk */
function createLanguage(desk) {
  const select = el('select', {
    class: 'language',
    'data-act': 'wall-language',
    onchange: () => desk.perform({ do: 'show', lang: select.value }),
  });
  const root = el('label', { class: 'wall-language' }, el('span', null, desk.i18n.t('projector_language')), select);
  let made_for = '';
  return {
    root,
    update() {
      const { workshop, stage } = desk.state,
        known = workshop?.languages ?? [];
      setShown(root, known.length > 1);
      if (made_for !== known.join()) {
        made_for = known.join();
        select.replaceChildren(...known.map((each) => el('option', { value: each, lang: each }, LANGUAGES[each].name)));
      }
      select.value = stage.lang ?? known[0] ?? '';
    },
  };
}
