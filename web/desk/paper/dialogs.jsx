// The console's dialogs for paper ballots, and the banner that leads to them.

import { isPaperOnly, writesGroup } from '../../shared/paper.js';
import { isByTables } from '../../shared/projects.js';
import { InviteAssistant } from '../assistant/link_dialog.jsx';
import { Banner } from '../components/banner.jsx';
import { useDesk } from '../components/context.js';
import { ConfirmDialog, Dialog, confirmDialog, showDialog } from '../components/dialog.jsx';
import { Note } from '../components/text.jsx';
import { annulRound } from '../present/annul_round.js';
import { askOrThrow } from '../state/ask.js';
import { attendanceOf } from '../state/turnout.js';
import { hasTooFewToClose } from '../state/warnings.js';
import { ballotsIn, hasLostPhones, hasPaperBallot, pilesOf, takesPiles, uncountedPapers, usesPaper } from './rounds.js';
import { entryButton, keepsAnswers, paperOnlyButton, paperStep } from './steps.js';
import { Teller } from './teller.jsx';

/** @param {(string | false)[]} all */
const sentences = (...all) => all.filter(Boolean).join(' ');

/** What to tell the room. @param {Desk} desk @param {Item} item */
function instructions({ t, state }, item) {
  if (isByTables(item)) return t('paper_how_tables');
  const group = writesGroup(state, item) && t('paper_how_group');
  if (!hasPaperBallot(item)) return sentences(t('paper_how_form'), group);
  return sentences(t('paper_how_piles'), item.form?.ballot === 'dots' && t('paper_how_dots'), group);
}

/** @param {Desk} desk @param {Item} item */
export function openTeller(desk, item) {
  const { t } = desk;
  if (!usesPaper(item)) void desk.perform({ do: 'paper', item: item.id, round: item.round, mode: 'mixed' });
  showDialog(desk, () => {
    const now = desk.state.items[item.id],
      is_open = now?.round === item.round && takesPiles(now, desk.state),
      is_done = !is_open || (pilesOf(now).length > 0 && uncountedPapers(now) === 0);
    return (
      <Dialog
        name="teller"
        title={t('paper_enter')}
        wide
        footer={<InviteAssistant />}
        actions={[{ act: 'leave-teller', label: t('pile_back'), tone: is_done ? 'act' : 'plain' }]}
      >
        {is_open ? <Teller item={now} /> : <p role="alert">{t('pile_closed')}</p>}
      </Dialog>
    );
  });
}

/** Each step starts from the state as it is, so trying again after a failure continues. @param {Desk} desk @param {string} id */
async function changeToPaper(desk, id) {
  const now = () => desk.state.items[id];
  if (now().status === 'open' && isPaperOnly(now())) return;
  if (now().status === 'open' && ballotsIn(desk.state, now()) > 0 && !keepsAnswers(now()))
    await annulRound(desk, now(), 'repeated_on_paper');
  if (now().status === 'closed') await askOrThrow(desk, { do: 'round', item: id });
  await askOrThrow(desk, { do: 'paper', item: id, mode: 'only' });
  await (now().status === 'waiting' ? desk.commands.open(now()) : desk.commands.show(now(), 'item', now().round));
}

/** @param {Desk} desk @param {Item} item */
export const askForPaperOnly = (desk, item) =>
  showDialog(desk, () => {
    const { t, state } = desk,
      count = ballotsIn(state, item);
    return (
      <ConfirmDialog name="paper-only" title={t('paper_only')} run={() => changeToPaper(desk, item.id)}>
        <Note
          class="warning"
          text={count > 0 && t(keepsAnswers(item) ? 'paper_only_keeps' : 'paper_only_again', { count })}
        />
        <p>{instructions(desk, item)}</p>
        <p>{t('paper_only_text')}</p>
      </ConfirmDialog>
    );
  });

/** @param {Desk} desk @param {Item} item that has unfinished piles */
export function askAboutPiles(desk, item) {
  const { t } = desk;
  confirmDialog(desk, {
    name: 'unfinished-piles',
    title: t('paper_close_title'),
    text: sentences(
      t('paper_unfinished', { count: uncountedPapers(item) }),
      t('paper_close_text'),
      hasTooFewToClose(desk.state, item) && t('too_few_yet'),
    ),
    actions: [
      {
        act: 'close-without-piles',
        label: t('close_anyway'),
        tone: 'danger',
        run: () => void desk.commands.closeNow(item),
      },
      {
        act: 'finish-piles',
        label: t('paper_enter'),
        tone: 'act',
        run: () => void setTimeout(openTeller, 0, desk, item),
      },
    ],
  });
}

/** @param {{item: Item}} props */
export function PaperBanner({ item }) {
  const desk = useDesk(),
    { t, state } = desk;
  if (item.status !== 'open' || state.workshop?.self_paced) return null;
  const count = uncountedPapers(item),
    total = ballotsIn(state, item),
    { exceeded, complete, awaits_papers } = attendanceOf(state, item),
    entry = !paperStep(desk) && entryButton(desk, item);
  if (count > 0) {
    const ready = pilesOf(item).flatMap((pile, at) =>
      pile.state === 'ready' ? `${t('pile_name', { at: at + 1, n: pile.count })} · ${t('pile_is_ready')}.` : [],
    );
    return (
      <Banner
        data-paper="unfinished"
        role="status"
        text={sentences(t('paper_unfinished', { count }), item.ends !== undefined && t('paper_timer_waits'), ready[0])}
        list={[entry]}
      />
    );
  }
  if (usesPaper(item) && exceeded !== undefined)
    return (
      <Banner
        data-paper="too-many"
        text={sentences(t('pile_total', { total }), t('pile_exceeds', { people: exceeded }))}
        list={[entry]}
      />
    );
  if (isPaperOnly(item))
    return (
      <Banner
        data-paper="only"
        text={total > 0 && !isByTables(item) ? t('notice_paper_only') : instructions(desk, item)}
        list={[entry]}
      />
    );
  const has_lost_phones =
    hasLostPhones(state) && !complete && (isByTables(item) || total < (state.room.attendance?.recorded ?? 0));
  // The button that enters papers keeps its place, so that the one that annuls the round never takes it.
  return (
    <>
      {(awaits_papers || (has_lost_phones && usesPaper(item))) && (
        <Banner
          data-paper="awaited"
          text={sentences(
            t(awaits_papers ? 'paper_awaited' : 'in_use_paper'),
            !!awaits_papers && item.ends !== undefined && t('paper_timer_waits'),
          )}
          list={[entry]}
        />
      )}
      {has_lost_phones && (
        <Banner
          data-paper="phones-lost"
          role="status"
          text={t('paper_phones_lost')}
          list={[paperOnlyButton(desk, item)]}
        />
      )}
    </>
  );
}
