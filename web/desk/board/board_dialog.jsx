// The board in the console.

import { stacksOf } from '../../shared/stacks.js';
import { tallyOf } from '../../shared/store.js';
import { InviteAssistant } from '../assistant/link_dialog.jsx';
import { Dialog, showDialog } from '../components/dialog.jsx';
import { HideRequests } from '../ideas/hide_requests.jsx';
import { sampleSorting } from '../sample/sorting.js';
import { isStory } from '../sample/story.js';
import { Notices } from '../shell/notices.jsx';
import { IdeaBoard } from './board.jsx';
import { hasBoard } from './rules.js';
import { sessionOf } from './use_session.js';

/** Opens and closes it. @param {Desk} desk */
export function createSorting(desk) {
  let last = /** @type {{id: string, round: number} | null} */ (null),
    waiting = /** @type {(() => void) | null} */ (null),
    close = () => {};

  /** The commands that would finish the sample's sorting. */
  function sampleCommands() {
    if (!last || !isStory(desk.state.workshop, desk.state.order)) return [];
    const { board } = sessionOf(desk, last.id, last.round).view,
      result = tallyOf(desk.state, last.id, last.round)?.result;
    if (board.entry > 0 || !result) return sampleSorting([...board.ideas.values()]);
    return sampleSorting(stacksOf(result).flatMap(({ ideas, topic }) => ideas.map((idea) => ({ ...idea, topic }))));
  }

  function sortSample() {
    const commands = sampleCommands();
    if (last && commands.length > 0) void sessionOf(desk, last.id, last.round).send(commands, '');
    return commands.length > 0;
  }

  /** Whether the result still lacks steps that were taken here. Results follow the board within a second. */
  function isBehind() {
    const tally = last && desk.state.items[last.id]?.status === 'closed' && tallyOf(desk.state, last.id, last.round);
    return !!tally && sessionOf(desk, tally.item, tally.round).isAheadOf(tally.entry);
  }

  /** @param {Item} item @param {number} round */
  const content = (item, round) => (
    <Dialog
      name="sort"
      title={desk.i18n.pick(item.title).text}
      footer={
        <>
          <Notices />
          <InviteAssistant />
        </>
      }
      actions={[
        sampleCommands().length > 0 && {
          act: 'sample-merge',
          label: desk.t('sample_merge'),
          cap: 'Space',
          run: sortSample,
        },
        { act: 'sort-finish', label: desk.t('board_done'), tone: 'act' },
      ]}
    >
      <HideRequests />
      <IdeaBoard item={item} round={round} />
    </Dialog>
  );

  return {
    /** And no other dialog lies above it. */
    get is_open() {
      return (
        !!document.querySelector('[data-dialog="sort"][open]') && document.querySelectorAll('dialog[open]').length === 1
      );
    },
    isBehind,
    /** @param {() => void} run replaces whatever is waiting */
    whenCurrent: (run) => void (waiting = run),
    /**
     * For the next key. The sample is run with that key alone, so there it sorts the rest. A stray press must not close submissions.
     * @returns {boolean} whether the key goes on to the next step
     */
    leave() {
      const goes_on = !sortSample() && desk.state.items[last?.id ?? '']?.status === 'closed';
      close();
      return goes_on;
    },
    /** After each change of the state. */
    update() {
      const item = desk.state.items[last?.id ?? ''];
      if (!item || !hasBoard(item) || desk.ui.link.phase === 'ended') close();
      if (desk.ui.link.phase !== 'open') waiting = null;
      if (!waiting || isBehind()) return;
      queueMicrotask(waiting);
      waiting = null;
    },
    /** @param {Item} item @param {number} round */
    open({ id }, round) {
      if (document.querySelector('dialog[open]')) return;
      last = { id, round };
      close = showDialog(desk, () => content(desk.state.items[id], round));
    },
  };
}
