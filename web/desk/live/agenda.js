// The agenda at the start side: what was, what is, what comes. A press looks at an item without moving the stage. Adjacent pages of
// a deck share a row. A tab shows the audience questions instead.

import { iconButton } from '../../shared/controls.js';
import { el, keyed, setAttr, setShown, setText, setWords } from '../../shared/dom.js';
import { icon, setIcon } from '../../shared/icons.js';
import { isByTables } from '../../shared/projects.js';
import { ruleParts } from '../../shared/rules.js';
import { badgeText } from '../../shared/secrecy.js';
import { itemsInOrder, tallyOf } from '../../shared/store.js';
import { agendaRows, deckName, moveRowActs, pageNumber, pagesOf } from '../deck/decks.js';
import { trackButtons } from '../projects/progress_view.jsx';
import { createQuestionsPane, labelWithPending } from '../questions/questions_pane.js';
import { setButtons } from '../widgets/button.js';
import { isShown, isWaitingForOptions } from '../state/steps.js';
import { currentItem, selecting } from '../state/ui.js';

/** @typedef {import('../../shared/wire.js').Item} Item */

/** @param {import('../state/context.js').Desk} desk @returns {import('../state/context.js').Part} */
export function createAgenda(desk) {
  const { i18n } = desk;
  const list = el('ol', { class: 'agenda-list' });
  const tools = el('div', { class: 'agenda-tools' });
  const tabs = el('div', { class: 'segments side-tabs' }),
    questions = createQuestionsPane(desk);
  const root = el(
    'nav',
    { class: 'agenda', 'aria-label': i18n.t('agenda_title'), 'data-pane': 'agenda' },
    el('h2', { class: 'visually-hidden' }, i18n.t('agenda_title')),
    tabs,
    list,
    tools,
    questions.root,
  );
  let shown_id = '';
  /** @type {Item[][]} */
  let rows = [];
  const rowOf = (/** @type {string} */ id) => rows.findIndex(([first]) => first.id === id);

  function update() {
    const { state } = desk;
    const current = currentItem(state, desk.ui);
    const { side } = desk.ui;
    setButtons(tabs, [
      {
        act: 'side-agenda',
        label: i18n.t('agenda_title'),
        on: side === 'agenda',
        run: () => desk.change({ side: 'agenda' }),
      },
      {
        act: 'side-questions',
        label: labelWithPending(desk, 'qa_short'),
        on: side === 'questions',
        run: () => desk.change({ side: 'questions' }),
      },
    ]);
    questions.update();
    for (const part of [list, tools]) setShown(part, side === 'agenda');
    rows = agendaRows(itemsInOrder(state));
    keyed(
      list,
      rows,
      ([first]) => first.id,
      ([first]) => create(first),
      (node, row, at) => draw(node, row, at, current !== null && row.includes(current)),
    );
    setButtons(tools, [
      { act: 'new-vote', label: i18n.t('new_vote'), icon: 'plus', run: desk.dialogs.newVote },
      { act: 'new-slide', label: i18n.t('new_slide'), icon: 'slide', tone: 'quiet', run: desk.dialogs.newSlide },
      { act: 'import-deck', label: i18n.t('deck_import'), icon: 'stack', tone: 'quiet', run: desk.dialogs.importDeck },
      { act: 'workshop', label: i18n.t('workshop_form'), icon: 'pencil', tone: 'quiet', run: desk.dialogs.workshop },
      ...trackButtons(desk),
    ]);
    if (current && side === 'agenda' && current.id !== shown_id) {
      shown_id = current.id;
      scrollToCurrent();
    }
  }

  /** Scrolls only the list. On a tablet the agenda is below the controls, which scrollIntoView would move out of sight. */
  function scrollToCurrent() {
    const row = list.querySelector('[aria-current]')?.getBoundingClientRect();
    if (!row) return;
    const { top, bottom } = list.getBoundingClientRect();
    list.scrollTop += Math.min(row.top - top, Math.max(0, row.bottom - bottom));
  }

  /** @param {Item} item */
  function create(item) {
    return el(
      'li',
      null,
      el(
        'button',
        {
          type: 'button',
          class: 'agenda-item',
          'data-act': 'select',
          'data-item': item.id,
          onclick() {
            const projected = rows[rowOf(item.id)]?.find(({ id }) => id === desk.state.stage.item);
            desk.change(selecting(desk.state, projected ?? item));
          },
        },
        el('span', { class: 'agenda-sign' }),
        el(
          'span',
          { class: 'agenda-words' },
          el('bdi', { class: 'agenda-title' }),
          el('span', { class: 'agenda-facts' }),
        ),
        el(
          'span',
          { class: 'agenda-wall', title: i18n.t('on_stage') },
          icon('wall'),
          el('span', { class: 'visually-hidden' }, i18n.t('on_stage')),
        ),
      ),
      el('span', { class: 'agenda-moves' }, mover(item.id, -1), mover(item.id, 1)),
    );
  }

  /** @param {string} id @param {1 | -1} by */
  function mover(id, by) {
    const button = iconButton(
      by < 0 ? 'move-up' : 'move-down',
      () => move(id, by),
      i18n.t(by < 0 ? 'move_up' : 'move_down'),
    );
    button.append(icon(by < 0 ? 'up' : 'down'));
    return button;
  }

  /** The item after which it is to stand is named, so a second press of a slow hand does no harm. @param {string} id @param {1 | -1} by */
  function move(id, by) {
    for (const act of moveRowActs(rows, rowOf(id), by)) desk.perform(act);
  }

  /** @param {Element} node @param {Item[]} row @param {number} at @param {boolean} current */
  function draw(node, row, at, current) {
    const [item] = row,
      button = node.children[0],
      [sign, words, wall] = button.children,
      [title, facts] = words.children;
    const is_missing = row.filter(desk.images.isMissing).length > 0,
      pages = pagesOf(rows.flat(), item.deck);
    setAttr(button, 'aria-current', current ? 'true' : null);
    setAttr(button, 'data-status', item.status);
    setAttr(button, 'data-kind', item.kind);
    setAttr(button, 'data-missing', is_missing);
    setIcon(sign, is_missing ? 'warn' : iconOf(item));
    setWords(title, i18n.pick(item.deck ? deckName(pages, (text) => i18n.pick(text).text) : item.title));
    setAttr(button, 'title', title.textContent);
    const about = item.deck ? [rangeOf(pages, row)] : [badgeText(i18n, item), factsOf(item)];
    setText(facts, [is_missing && i18n.t('image_missing'), ...about].filter(Boolean).join(' · '));
    setShown(
      wall,
      row.some((each) => isShown(each, desk.state.stage)),
    );
    const moves = node.children[1];
    setShown(moves, current && rows.length > 1);
    setAttr(moves.children[0], 'disabled', at === 0);
    setAttr(moves.children[1], 'disabled', at === rows.length - 1);
  }

  /** @param {Item[]} pages of the whole deck @param {Item[]} row */
  function rangeOf(pages, row) {
    const [first, last] = [row[0], row[row.length - 1]].map((page) => pageNumber(pages, page));
    return row.length === 1 ? i18n.t('deck_page', { page: first }) : i18n.t('deck_range', { first, last });
  }

  /** @param {Item} item */
  function factsOf(item) {
    if (item.kind !== 'vote') return i18n.t(item.questions ? 'qa_title' : `kind_${item.kind}`);
    const ballots =
      tallyOf(desk.state, item.id)?.ballots ?? item.rounds?.find((round) => round.round === item.round)?.ballots ?? 0;
    if (isWaitingForOptions(item)) return i18n.t('waits_options');
    const parts = [item.status === 'waiting' ? ruleParts(i18n, item)[0] : i18n.t(`status_${item.status}`)];
    if (item.round > 1) parts.push(i18n.t('round', { n: item.round }));
    if (item.status !== 'waiting')
      parts.push(
        i18n.t(isByTables(item) ? 'sheets_n' : item.form?.ballot === 'texts' ? 'responses' : 'ballots', { n: ballots }),
      );
    return parts.filter(Boolean).join(' · ');
  }

  return { root, update };
}

/** @param {Item} item @returns {import('../../shared/icons.js').Icon} */
function iconOf({ kind, status, deck, questions }) {
  if (kind === 'vote') return status === 'closed' ? 'check' : 'vote';
  if (kind === 'swot') return 'board';
  return deck ? 'stack' : questions ? 'hand' : 'slide';
}
