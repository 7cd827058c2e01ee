// The buttons that lead to paper ballots, and the change to a paper-only round.

import { isPaperOnly } from '../../shared/paper.js';
import { isByTables } from '../../shared/projects.js';
import { isWaitingForOptions } from '../state/steps.js';
import { currentItem, isArmed, isWritten } from '../state/ui.js';
import { ballotsIn, hasPaperBallot, opensOnPaper, takesPiles } from './rounds.js';

/** What people wrote stays in its round when that changes to paper. @param {Item} item */
export const keepsAnswers = (item) => isWritten(item) || isByTables(item);

/** On this computer's own address, which works without a network. @param {State} state */
export function openTabletForm({ pages }) {
  if (!pages?.tablet) return;
  const { pathname, search, hash } = new URL(pages.tablet.url);
  open(pathname + search + hash, '_blank', 'noopener');
}

/** @param {Desk} desk @param {Item} item @returns {ButtonProps | null} */
export function entryButton(desk, item) {
  const { i18n, state, dialogs } = desk;
  if (takesPiles(item, state))
    return { act: 'enter-papers', label: i18n.t('paper_enter'), icon: 'pencil', run: () => dialogs.teller(item) };
  if (item.status !== 'open' || !isPaperOnly(item) || isByTables(item)) return null;
  return { act: 'enter-answers', label: i18n.t('paper_form'), icon: 'out', run: () => openTabletForm(desk.state) };
}

/** @param {Desk} desk @param {Item | null} item @returns {ButtonProps | null} */
export function paperOnlyButton({ i18n, state, dialogs }, item) {
  if (item?.kind !== 'vote' || state.workshop?.self_paced || isWaitingForOptions(item)) return null;
  if (opensOnPaper(state, item) || (item.status === 'closed' && keepsAnswers(item))) return null;
  return { act: 'paper-only', label: i18n.t('paper_only'), icon: 'vote', run: () => dialogs.paperOnly(item) };
}

/** Entering comes before closing in a paper-only round. @param {Desk} desk @returns {ButtonProps | null} */
export function paperStep(desk) {
  const { state, ui } = desk,
    item = currentItem(state, ui);
  if (!item || !isPaperOnly(item) || ballotsIn(state, item) > 0 || isArmed(ui, item, desk.clock())) return null;
  const button = entryButton(desk, item);
  return button && { ...button, id: 'primary', tone: 'act', cap: 'Space' };
}

/** For the menu beside the main button. @param {Desk} desk @param {Item} item @returns {import('../components/button.jsx').ButtonList} */
export function paperActs(desk, item) {
  const { t, state, perform } = desk;
  if (item.kind !== 'vote') return [];
  const entry = !isPaperOnly(item) && entryButton(desk, item),
    only = paperOnlyButton(desk, item),
    is_on_paper = item.status !== 'closed' && opensOnPaper(state, item);
  return [
    entry && { ...entry, detail: t('paper_enter_is') },
    only && { ...only, detail: t('paper_only_is') },
    is_on_paper &&
      hasPaperBallot(item) && {
        act: 'print-ballots',
        label: t('paper_print'),
        icon: 'list',
        run: () => desk.dialogs.printBallot(item),
      },
    is_on_paper &&
      (ballotsIn(state, item) === 0 || keepsAnswers(item)) && {
        act: 'allow-phones',
        label: t('paper_phones_again'),
        icon: 'people',
        run: () => perform({ do: 'paper', item: item.id, mode: 'mixed' }),
      },
  ];
}
