// The middle of the desk: the question, the next step in one large button, the few other steps, what the stage shows, and
// below them what the item holds or what the votes say.

import { channelWords } from '../../shared/channels.js';
import { el, setAttr, setShown, setText, setWords } from '../../shared/dom.js';
import { isByTables } from '../../shared/projects.js';
import { ruleParts } from '../../shared/rules.js';
import { badgeText, secrecyOf } from '../../shared/secrecy.js';
import { itemsInOrder } from '../../shared/store.js';
import { others, primary, toRecords, wording } from './actions.js';
import { setButtons } from '../widgets/button.js';
import { waitsWords } from '../ideas/carry.js';
import { createCarryView } from '../ideas/carry_view.jsx';
import { createCountdown } from '../widgets/countdown.js';
import { createDeckStrip } from '../deck/deck_strip.jsx';
import { createQuestionSlide } from '../questions/question_slide.jsx';
import { isSurvey } from '../survey/survey.js';
import { createSurveyPanel } from '../survey/survey_panel.js';
import { surveyStep } from '../survey/survey_step.js';
import { createPresenter } from './presenter.js';
import { createHands } from './hands.js';
import { createLive } from './live.js';
import { createPreview } from '../widgets/preview.js';
import { rareWeights } from '../state/rare_weights.js';
import { turnoutOf, turnoutWords } from '../state/turnout.js';
import { currentItem, isCarrying, viewedRound } from '../state/ui.js';
import { verbOf } from '../state/verbs.js';
import { createWall } from './wall.js';
import { createWarningView } from './warning_view.js';

/** @typedef {import('../../shared/wire.js').Item} Item */

/** @param {import('../state/context.js').Desk} desk @returns {import('../state/context.js').Part} */
export function createNow(desk) {
  const { i18n } = desk;
  const away = el('div', { class: 'away' }),
    away_text = el('p'),
    away_row = el('div', { class: 'row' });
  away.append(away_text, away_row);
  const place = el('span', { class: 'place num' }),
    status = el('span', { class: 'chip chip-status' }),
    round = el('span', { class: 'chip' });
  const rule = el('p', { class: 'rule soft' }),
    seen = el('span', { class: 'chip' }),
    left = el('span', { class: 'chip chip-time num' }),
    secrecy = el('span', { class: 'chip chip-secrecy' });
  const title = el('h2', { class: 'question' });
  const weights = el('p', { class: 'sealed', 'data-part': 'weights' });
  const words = el('div', { class: 'wording' });
  const main = el('div', { class: 'acts-main' }),
    more = el('div', { class: 'acts-more' });
  const acts = el('div', { class: 'acts' }, main, more);
  const turnout = el('p', { class: 'turnout-mini num' }),
    channels = el('p', { class: 'turnout-mini turnout-channels' });
  const wall = createWall(desk),
    warning = createWarningView(desk),
    countdown = createCountdown(desk),
    hands = createHands(desk),
    live = createLive(desk),
    preview = createPreview(desk),
    carry = createCarryView(desk),
    presenter = createPresenter(desk),
    survey = createSurveyPanel(desk),
    deck = createDeckStrip(desk),
    questions = createQuestionSlide(desk);
  const empty = el(
    'section',
    { class: 'blank' },
    el('h2', { class: 'question' }, i18n.t('empty_title')),
    el('p', { class: 'soft' }, i18n.t('empty_text')),
    el('div', { class: 'row blank-row' }),
  );
  const head = el(
    'div',
    { class: 'now-head' },
    el('p', { class: 'chips' }, place, status, secrecy, left, round, seen),
    title,
    rule,
  );
  const body = el(
    'div',
    { class: 'now-body' },
    head,
    turnout,
    channels,
    acts,
    survey.root,
    warning.root,
    weights,
    carry.root,
    words,
    presenter.root,
    deck.root,
    questions.root,
    empty,
    countdown.root,
    hands.root,
    live.root,
    preview.root,
  );
  const root = el(
    'section',
    { class: 'now', 'data-pane': 'now', 'aria-label': i18n.t('pane_now') },
    el('div', { class: 'now-main' }, away, body),
    wall.root,
  );

  function update() {
    const { state } = desk;
    const item = currentItem(state, desk.ui);
    for (const part of [head, turnout, channels, acts, weights, words]) setShown(part, item !== null);
    setShown(empty, item === null);
    setAttr(root, 'data-item-now', item?.id ?? null);
    for (const part of [wall, warning, carry, countdown, hands, live, preview, presenter, deck, questions, survey])
      part.update();
    setAttr(body, 'data-carrying', isCarrying(state, desk.ui));
    if (!item) {
      setShown(away, false);
      return setButtons(empty.querySelector('.blank-row') ?? empty, [
        { act: 'new-vote', label: i18n.t('new_vote'), icon: 'plus', tone: 'act', run: desk.dialogs.newVote },
        { act: 'new-slide', label: i18n.t('new_slide'), icon: 'slide', run: desk.dialogs.newSlide },
        { act: 'import-deck', label: i18n.t('deck_import'), icon: 'stack', run: desk.dialogs.importDeck },
      ]);
    }
    drawAway(item);
    drawHead(item);
    drawWeights(item);
    const first = primary(desk, item),
      of_wording = wording(desk, item);
    setButtons(main, [first ?? toRecords(desk)]);
    setButtons(more, others(desk, item));
    setButtons(words, of_wording);
    setShown(words, of_wording.length > 0);
    const voted =
      item.kind === 'vote' && item.status !== 'waiting' ? turnoutOf(state, item, viewedRound(item, desk.ui)) : null;
    setText(turnout, voted ? turnoutWords(i18n, item, voted) : i18n.t('people_connected', { n: state.room.connected }));
    setText(channels, channelWords(i18n, voted?.channels));
    setShown(channels, voted?.channels !== undefined);
  }

  /** @param {Item} item */
  function drawWeights(item) {
    const is_told = item.secrecy === 'named' || isByTables(item) || (item.status === 'closed' && item.revealed),
      rare = item.kind !== 'vote' || is_told ? [] : rareWeights(desk.state, item);
    setShown(weights, rare.length > 0 && warning.root.getAttribute('data-warning') !== 'live_weight');
    setText(weights, i18n.t('rare_weights', { groups: rare.map(({ name }) => i18n.pick(name).text).join(' · ') }));
  }

  /** One looks at another item than the room does. @param {Item} item */
  function drawAway(item) {
    const {
      stage: { item: on, view },
      items,
    } = desk.state;
    const other = on !== null && on !== item.id ? items[on] : null;
    setShown(away, other !== null && !surveyStep(desk) && ['item', 'groups', 'questions'].includes(view));
    if (!other) return;
    setText(away_text, i18n.t('looking_ahead', { title: i18n.pick(other.title).text }));
    setButtons(away_row, [
      {
        act: 'return',
        label: i18n.t('act_return'),
        tone: 'quiet',
        run: () => desk.change({ selected: null, round: null, armed: null }),
      },
    ]);
  }

  /** @param {Item} item */
  function drawHead(item) {
    const items = itemsInOrder(desk.state);
    const vote = item.kind === 'vote';
    setText(place, i18n.t('item_place', { n: items.indexOf(item) + 1, of: items.length }));
    setWords(title, i18n.pick(item.title));
    setText(status, vote ? i18n.t(`status_${item.status}`) : i18n.t(item.questions ? 'qa_title' : `kind_${item.kind}`));
    setAttr(status, 'data-status', vote ? item.status : null);
    setText(secrecy, badgeText(i18n, item));
    setShown(secrecy, secrecy.textContent !== '');
    setAttr(secrecy, 'data-secrecy', secrecyOf(item));
    const viewed = viewedRound(item, desk.ui);
    setText(round, i18n.t('round', { n: viewed }));
    setShown(round, vote && (item.round > 1 || viewed > 1));
    setText(rule, [...ruleParts(i18n, item), waitsWords(i18n, desk.state, item)].filter(Boolean).join(' · '));
    setShown(rule, vote);
    setText(seen, i18n.t(verbOf(item, item.revealed ? 'results_seen' : 'results_unseen')));
    setAttr(seen, 'data-seen', item.revealed);
    setShown(seen, vote && item.status !== 'waiting');
    const ends =
      item.status === 'open' && item.ends !== undefined && !isSurvey(desk.state) ? item.ends - desk.clock() : null;
    setText(left, ends === null ? '' : ends > 0 ? i18n.clock(ends) : i18n.t('time_over'));
    setAttr(left, 'data-near', ends !== null && ends <= 10000);
    setShown(left, ends !== null);
  }

  return { root, update };
}
