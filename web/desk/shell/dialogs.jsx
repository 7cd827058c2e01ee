// The dialogs that commands and buttons open. Commands reach them through `desk.dialogs`, and so stay free of views.

import { whilePending } from '../../shared/pending.js';
import { hasAnonymousBallots } from '../../shared/secrecy.js';
import { openLatecomersDialog } from '../access/latecomers_dialog.jsx';
import { LinksDialog, TabletDialog } from '../access/links_dialog.jsx';
import { AgreeDialog } from '../agreement/agree_dialog.jsx';
import { confirmDialog, showDialog } from '../components/dialog.jsx';
import { openImportDialog } from '../deck/deck_dialogs.jsx';
import { openAmendForm } from '../editor/amend_form.jsx';
import { openWorkshopForm } from '../settings/settings_dialog.jsx';
import { hasTieBreak } from '../ideas/runoff.js';
import { MembersDialog } from '../meeting/members_dialog.jsx';
import { closeUnlessProxiesAreMissing, confirmThosePresent } from '../meeting/present_check.jsx';
import { askAboutPiles, askForPaperOnly, openTeller } from '../paper/dialogs.jsx';
import { PrintBallotsDialog } from '../paper/print_dialog.jsx';
import { addVote, editCosts, editItem } from '../prepare/commands.js';
import { AnnulDialog } from '../present/annul_dialog.jsx';
import { TypingErrorsDialog } from '../present/typing_errors_dialog.jsx';
import { VoteAgainDialog } from '../present/vote_again_dialog.jsx';
import { AskReasonsDialog } from '../reasons/ask.jsx';
import { wouldOrphan } from '../projects/progress.js';
import { openRepeatDialog } from '../projects/repeat_dialog.jsx';
import { roundOf } from '../state/ui.js';
import { EndDialog, StartDialog } from '../survey/survey_dialogs.jsx';
import { openUseDialog } from '../survey/use_dialog.jsx';
import { ShortcutsDialog } from './shortcuts_dialog.jsx';

/** @param {Desk} desk @returns {import('../state/context.js').Dialogs} */
export function createDialogs(desk) {
  const { t } = desk;
  const opening = (/** @type {import('preact').FunctionComponent} */ Content) => () =>
    void showDialog(desk, () => <Content />);
  /** Warns first if another result would separate tracked projects from the plan. @param {(item: Item) => unknown} repeat */
  const keepingPlan = (repeat) => (/** @type {Item} */ item) =>
    wouldOrphan(desk.state, item) ? openRepeatDialog(desk, desk.key, () => repeat(item)) : repeat(item);
  /** @param {Item} item */
  function newRound(item) {
    desk.perform({ do: 'round', item: item.id });
    desk.change({ round: null });
  }
  return {
    keys: opening(ShortcutsDialog),
    addresses: opening(LinksDialog),
    tablet: opening(TabletDialog),
    printBallots: opening(PrintBallotsDialog),
    printBallot: (item) => showDialog(desk, () => <PrintBallotsDialog only={item} />),
    teller: (item) => openTeller(desk, item),
    paperOnly: keepingPlan((item) => askForPaperOnly(desk, item)),
    unfinishedPiles: (item) => askAboutPiles(desk, item),
    thosePresent: (item) => confirmThosePresent(desk, item),
    members: (item) => showDialog(desk, () => <MembersDialog item={item} />),
    unusedProxies: (item) => closeUnlessProxiesAreMissing(desk, item),
    startSurvey: opening(StartDialog),
    endSurvey: opening(EndDialog),
    useSurvey: () => openUseDialog(desk),
    cards: () =>
      void whilePending(import('../cards/cards.jsx')).then(
        ({ openCards }) => openCards(desk, desk.key),
        () => desk.notices.refuse(t('no_answer')),
      ),
    newVote: () => addVote(desk),
    importDeck: () => openImportDialog(desk),
    workshop: () => openWorkshopForm(desk),
    edit: (item) => editItem(desk, item),
    costs: (what, after) => editCosts(desk, what, after),
    amend: (item) => openAmendForm(desk, item),
    reasons: (item) => showDialog(desk, () => <AskReasonsDialog item={item} />),
    agree: ({ id }) => showDialog(desk, () => <AgreeDialog id={id} />),
    annul: (item) => showDialog(desk, () => <AnnulDialog item={item} />),
    typingErrors: (item) => showDialog(desk, () => <TypingErrorsDialog item={item} />),
    latecomers: (item) => void openLatecomersDialog(desk, item),
    reopen: keepingPlan((item) => {
      const is_live = item.results === 'live',
        has_limits = roundOf(item, item.round)?.limits,
        has_tie_break = hasTieBreak(desk.state, item),
        is_harmless = is_live && !has_limits && !has_tie_break && !item.agreement?.list;
      return confirmDialog(desk, {
        name: 'reopen',
        title: t(has_limits ? 'reopen_limits_title' : is_live ? 'reopen_live_title' : 'reopen_title'),
        text: [
          item.agreement?.list && t('agree_suspends'),
          has_tie_break && t('reopen_tie_text'),
          hasAnonymousBallots(item) && t('reopen_reveals'),
          t(has_limits ? 'reopen_limits_text' : 'reopen_text'),
        ]
          .filter(Boolean)
          .join(' '),
        actions: [
          {
            act: 'reopen-sure',
            label: t(is_live ? 'open_again' : 'reopen_sure'),
            tone: is_harmless ? 'act' : 'danger',
            run: () => void desk.commands.reopen(item),
          },
          { act: 'round-sure', label: t('act_round'), tone: is_harmless ? 'plain' : 'act', run: () => newRound(item) },
        ],
      });
    }),
    round: keepingPlan((item) => showDialog(desk, () => <VoteAgainDialog item={item} />)),
  };
}
