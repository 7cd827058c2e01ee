// A vote on the phone: a ballot (ballot-view.js) that can be sent. Then the slip takes the paper's place until the voter takes it up
// again.

import { el, setAttr, setClass, setShown, setText, setVar } from '../shared/dom.js';
import { turnoutText } from '../shared/turnout_text.js';
import { tallyOf } from '../shared/store.js';
import { isolated } from '../shared/text_direction.js';
import { annulledBallotOf } from './annulled_ballot.js';
import { createBallotView } from './ballot-view.js';
import { buttonElement } from './dock.js';
import { createOutcome } from './later.js';
import { isClosingSoon, signElement, timeLeft } from './parts.js';
import { createSlip, reasonText } from './slip.js';
import { takeName } from './voter_name.js';
import { hasContent } from './voting.js';

/** @typedef {import('../shared/store.js').State} State */
/** @typedef {import('../shared/wire.js').Item} Item */
/** @typedef {import('./kinds.js').Saying} Saying */
/** @typedef {import('./view.js').View} View */

/**
 * Tallies come more often than the room's turnout, which must not be lower than the chart beside it.
 * @param {State} state @param {Item} item @returns {import('../shared/wire.js').Attendance | undefined} nothing before the first ballot
 */
function newestTurnout(state, item) {
  const turnout = state.room.item === item.id ? state.room.turnout : undefined,
    voted = Math.max(turnout?.voted ?? 0, tallyOf(state, item.id)?.ballots ?? 0);
  if (!turnout || voted === 0) return undefined;
  return voted > (turnout.of ?? 0) ? { voted } : { ...turnout, voted };
}
/** @typedef {import('./voting.js').Voting} Voting */
/** @typedef {'send'|'abstain'|'keep'} Action */

const REST_MS = 400; // the second half of a double tap must not press what has just come under the thumb
const GROW_MS = 4000; // a ballot that grows is sent after a pause of this length, or after so many touches
const GROW_TOUCHES = 3;
const RETRY_MS = 10000;
const IDLE_MS = 10000; // an unsent ballot that has not been touched for so long may have been forgotten

/** @param {import('./phone.js').Context} context @param {Voting} voting @param {Item} item */
export function createVoteView(context, voting, item) {
  const { i18n, refresh, hurry, kindOf, late, reload, session } = context,
    ballot = createBallotView(context, item),
    { root, place, dock, answer } = ballot;
  let sent_ballot = /** @type {import('./kinds.js').Ballot|undefined} */ (undefined),
    grown = 0,
    growing = 0;
  let was_reminded = false; // aloud, of this ballot
  /** The action that was tapped and would lose something, while the page asks about it. */
  let asking = /** @type {Action|''} */ (''),
    /** What each action asks first; empty if it loses nothing. */
    questions = { send: '', abstain: '', keep: '' };
  const memory = el('p', { class: 'notice', 'data-notice': 'memory' }),
    repeated = el('p', { class: 'notice', 'data-notice': 'repeated' }),
    coming = el('p', { class: 'soft' }),
    again = buttonElement('reload');
  const slip = createSlip(i18n, kindOf),
    voted = el('span'),
    voted_fill = el('i');
  const progress = el(
    'p',
    { class: 'small soft num voted', 'data-voted': '' },
    voted,
    el('span', { class: 'meter', 'aria-hidden': 'true' }, voted_fill),
  );
  const so_far_title = el('h2', { class: 'visually-hidden' }),
    results = createOutcome(context),
    so_far = el('section', { class: 'so-far' }, so_far_title, results.root);
  const refused_text = el('span'),
    refused = el('p', { class: 'refusal', 'data-refusal': '' }, signElement('refused'), refused_text),
    keep = buttonElement('keep', 'button-quiet'),
    confirm = buttonElement('confirm'),
    use_rest = buttonElement('use-rest', 'button-act'),
    change = buttonElement('change'),
    retry = buttonElement('retry'),
    until_close = el('p', { class: 'small soft until' });
  root.prepend(slip.root);
  root.querySelector('.question')?.after(repeated);
  if (!session.storage.durable) place.before(memory);
  if (!place.firstChild) place.append(coming, again);
  place.after(progress, so_far, until_close);
  dock.inner.prepend(refused);
  dock.inner.querySelector('.left')?.after(confirm);
  dock.inner.append(use_rest);
  dock.links.append(keep);
  slip.actions.append(retry, change);

  const actions = {
    send: () => went(nameless() ?? voting.send(ballot.item)),
    abstain: () => went(nameless() ?? voting.abstain(ballot.item)),
    keep: () => went(voting.leave(ballot.item)),
  };
  ballot.touched = () => {
    asking = '';
    if (kindOf(ballot.item)?.growing) grow();
  };
  dock.send.onclick = () => ask('send');
  dock.abstain.onclick = () => ask('abstain');
  keep.onclick = () => ask('keep');
  confirm.onclick = () => asking && actions[asking]();
  use_rest.onclick = () => {
    asking = '';
    ballot.anew();
    rest();
  };
  change.onclick = () => went(voting.change(ballot.item, sent_ballot));
  retry.onclick = hurry;
  again.onclick = reload;

  /** A vote by name waits for the name; the server would refuse it. @returns {Saying|null} */
  const nameless = () => (takeName(ballot.item, session) ? null : ['refused_name_needed']);

  /** @param {Item} vote @param {import('../shared/wire.js').EarlierRound} earlier the round that has the voter's ballot */
  function annulledText({ options = [] }, { same_question, added }) {
    const names = options.filter(({ id }) => added.includes(id)).map(({ text }) => isolated(i18n.pick(text).text)),
      is_listed = same_question && names.length > 0 && names.length < options.length;
    return `${i18n.t('repeat_annulled')} ${is_listed ? i18n.t('repeat_added', { options: names.join(' · ') }) : ''}`;
  }

  /** @param {Action} action */
  function ask(action) {
    if (!questions[action]) return actions[action]();
    asking = action;
    answer();
    context.say(questions[action]);
    confirm.focus({ preventScroll: true });
    return rest();
  }

  function rest() {
    setClass(root, 'resting', true);
    setTimeout(() => setClass(root, 'resting', false), REST_MS);
  }

  /** Paper and slip change places, and the buttons rest for a moment. @param {Saying|null|void} missing what kept the ballot here */
  function went(missing) {
    asking = '';
    if (missing) {
      answer(missing);
      const field = missing[0] === 'refused_name_needed' ? '[data-name]' : '[aria-invalid]';
      return /** @type {HTMLElement|null} */ (root.querySelector(field))?.focus();
    }
    clearTimeout(growing);
    was_reminded = false;
    ballot.anew();
    scrollTo(0, 0);
    return rest();
  }

  function grow() {
    clearTimeout(growing);
    const send = () => {
      grown = 0;
      if (!root.isConnected) return;
      const missing = nameless();
      if (missing) answer(missing);
      else voting.send(ballot.item, true);
      refresh();
    };
    if (++grown >= GROW_TOUCHES) send();
    else growing = window.setTimeout(send, GROW_MS);
  }

  return {
    root,
    /** @param {State} state @param {View} view @param {{now: number, local: number}} clock the server's and the phone's time */
    update(state, view, { now, local }) {
      if (!view.item) return;
      const now_item = (ballot.item = view.item),
        kind = kindOf(now_item),
        round = now_item.round;
      const standing = voting.standing(now_item, round, state.mine[now_item.id]);
      const sent = standing.name === 'kept' || standing.name === 'counted';
      setAttr(root, 'data-state', standing.name);
      setAttr(root, 'data-sent', sent);
      setText(memory, i18n.t('memory'));
      const annulled = annulledBallotOf(voting.receipts(), now_item, round),
        why_again = standing.was_late ? i18n.t('unsent') : annulled ? annulledText(now_item, annulled) : '';
      setText(repeated, why_again);
      setAttr(repeated, 'data-part', annulled ? 'annulled-ballot' : null);
      setShown(repeated, !!why_again && !standing.mine && !standing.pending);
      setText(coming, i18n.t(late.troubled ? 'late_trouble' : 'late'));
      setShown(again, late.troubled);
      setText(again, i18n.t('reload'));
      setShown(slip.root, sent);
      // "Kept" is not said before it is.
      const waited = standing.pending && !session.storage.writing ? local - standing.pending.at : 0;
      if (sent) slip.update(now_item, standing, waited);
      const turnout = newestTurnout(state, now_item);
      setShown(progress, standing.name === 'counted' && !!turnout);
      setText(voted, turnout ? turnoutText(i18n, now_item, turnout) : '');
      setVar(voted_fill, '--v', (turnout?.of ? turnout.voted / turnout.of : 0).toFixed(3));
      setShown(progress.children[1], !!turnout?.of && !now_item.revealed); // it would look like one of the result's bars
      setClass(slip.root, 'slip-compact', !!now_item.revealed);
      setShown(so_far, standing.name === 'counted' && now_item.revealed);
      setText(so_far_title, i18n.t('so_far'));
      if (standing.name === 'counted' && now_item.revealed) results.update(state, now_item, round, standing.mine);
      const left = timeLeft(now_item, now),
        hurried = standing.touched && isClosingSoon(left),
        time_up = left !== null && left <= 0 && now_item.then !== 'close' ? i18n.t('time_up') : '',
        has_content = hasContent(standing.draft) || hasContent(standing.pending?.ballot ?? standing.mine?.ballot ?? {}),
        // In the last seconds, a question could cost the whole vote.
        may_remind = !hurried && kind?.reminder && !kind.lack(now_item, standing.draft);
      questions = {
        send: (may_remind && kind.reminder?.(i18n, now_item, standing.draft)) || '',
        abstain: has_content ? i18n.t('ask_abstain') : '',
        keep: standing.touched && standing.draft.words ? i18n.t('ask_keep') : '',
      };
      const warning =
        (asking && questions[asking]) || (hurried ? `${i18n.t('unsent')} ${time_up || i18n.t('closing_soon')}` : '');
      setShown(use_rest, asking === 'send');
      setText(use_rest, i18n.t('use_rest'));
      setShown(confirm, !!asking);
      setAttr(root, 'data-asking', asking || null);
      if (asking) setText(confirm, i18n.t(`confirm_${asking}`));
      const changes = !!(standing.mine || standing.pending) && !kind?.growing && !standing.grows;
      const earlier =
        !standing.mine && !standing.pending
          ? ''
          : standing.mine && kind?.growing
            ? kind.growing(i18n, standing.mine.ballot)
            : i18n.t('changing');
      const is_unsent = !sent && standing.touched && !(standing.grows && standing.pending),
        reminds = is_unsent && !warning && local - ballot.used_at >= IDLE_MS,
        status = standing.touched && !warning && (!changes || reminds) ? i18n.t('unsent') : '';
      if (reminds && !was_reminded) context.say(status);
      was_reminded ||= reminds;
      ballot.update(
        standing.draft,
        { ballot: voting.former(now_item, round - 1), tally: tallyOf(state, now_item.id, round - 1) },
        {
          sent,
          hurried,
          hint: warning || time_up || earlier,
          strong: !!warning,
          verb: changes ? 'send_change' : 'send',
          status,
          reminds,
        },
      );
      late.get('thread')?.mark(place, context, now_item);
      setShown(refused, standing.name === 'refused');
      setText(refused_text, `${i18n.t('refused')} ${reasonText(i18n, standing.refusal)}`);
      setShown(keep, !sent && changes);
      setText(keep, i18n.t('keep'));
      setShown(until_close, sent);
      setText(change, i18n.t('change'));
      setText(until_close, i18n.t('until_close'));
      setShown(retry, standing.name === 'kept' && waited >= RETRY_MS);
      setText(retry, i18n.t('try_again'));
      sent_ballot = standing.pending?.ballot ?? standing.mine?.ballot;
    },
  };
}
