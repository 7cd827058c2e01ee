// The rules that a decision is held under, in the editor and in Present.

import { peopleNeeded, quorumCount } from '../../shared/electorate.js';
import { secrecyOf } from '../../shared/secrecy.js';
import { Button } from '../components/button.jsx';
import { useDesk } from '../components/context.js';
import { joinFacts } from '../components/format.js';
import { Note } from '../components/text.jsx';
import { build, withValue } from '../prepare/item_draft.js';
import { useDraft } from '../prepare/text_field.jsx';
import { attendanceAt, figureWords } from '../state/attendance.js';
import { MeetingButton } from './meeting_dialog.jsx';
import { hasRules, isDecision, overridesOf, underMeeting } from './rules.js';

/** @typedef {import('../prepare/item_draft.js').Draft} Draft */

/** Halves, thirds and quarters of it are whole, so "more than" and "at least" differ. */
const EXAMPLE_VOTES = 24;

/** @param {Draft} draft @param {State} state @returns {Item} */
export function draftInForce(draft, { items, workshop }) {
  const saved = items[draft.id];
  return /** @type {Item} */ (
    underMeeting({ ...(saved?.settled && { secrecy: saved.secrecy }), ...build(draft).what }, workshop)
  );
}

/** @param {Desk} desk @param {Draft} draft @returns {string} empty without a required majority */
export function majorityExample({ t, state }, draft) {
  const { majority, majority_rule, majority_of = 'cast', eligible } = draftInForce(draft, state).params ?? {};
  if (!majority) return '';
  const members = (typeof eligible === 'number' ? eligible : state.room.cards?.valid) || EXAMPLE_VOTES,
    of = majority_of === 'members' ? members : Math.min(members, EXAMPLE_VOTES);
  return t(`majority_example_${majority_of}`, { of, needed: peopleNeeded(majority, of, majority_rule !== 'at_least') });
}

/** @param {{vote: Item}} props */
function Overrides({ vote }) {
  const { t, state } = useDesk(),
    rules = joinFacts(...overridesOf(vote, state.workshop).map((key) => t(key)));
  return rules ? (
    <p class="warning small" data-part="own-rules">
      {t('meeting_differs', { rules })}
    </p>
  ) : null;
}

/** @param {{draft: Draft}} props */
export function DraftRules({ draft }) {
  const { t, edit } = useDraft(draft),
    { state } = useDesk(),
    vote = draftInForce(draft, state),
    has_rules = hasRules(state.workshop);
  if (!isDecision(vote) || !(has_rules || vote.role === 'motion' || vote.role === 'election')) return null;
  const quorum = quorumCount(state, vote),
    differs = overridesOf(vote, state.workshop).length > 0;
  const follow = () =>
    edit((now) => ({ ...withValue(now, { secrecy: undefined }), electorate: { eligible: null, quorum: '' } }));
  return (
    <div class="field" data-part="meeting-rules">
      <b>
        {joinFacts(
          t(`secrecy_${secrecyOf(vote)}`),
          quorum ? t('quorum_of', quorum) : Number(vote.params?.quorum ?? 0) === 0 && t('quorum_none'),
        )}
      </b>
      {has_rules && !differs && <Note text={t('meeting_follows')} />}
      <Overrides vote={vote} />
      {differs ? <Button act="follow-meeting" label={t('meeting_follow')} run={follow} /> : <MeetingButton />}
    </div>
  );
}

/** Connections are a poor count of the room, so the chair sees the number in time to correct it. @param {{vote: Item, voted: number}} props */
function ThosePresent({ vote, voted }) {
  const { t, state } = useDesk(),
    { majority, majority_rule, majority_of } = vote.params ?? {};
  if (!majority || majority_of !== 'present') return null;
  const { counted, disputed } = attendanceAt(state, vote, { voted });
  const needs = (/** @type {number} */ total) => ({
    of: total,
    needed: peopleNeeded(majority, total, majority_rule !== 'at_least'),
  });
  return (
    <div class="stack gap-1 small" data-part="present">
      <b>{t('present_needs', needs(counted.count))}</b>
      {disputed && <b>{t('present_listed_needs', needs(disputed.count))}</b>}
      {!state.workshop?.head_count && <p class="late">{t('present_uncounted')}</p>}
      <MeetingButton />
    </div>
  );
}

/** Before opening, whether enough people are there; while voting, how many ballots are missing. @param {{vote: Item, voted: number}} props */
export function QuorumStatus({ vote, voted }) {
  const { t, state } = useDesk(),
    quorum = quorumCount(state, vote),
    is_waiting = vote.status === 'waiting',
    { present } = attendanceAt(state, vote, { voted }),
    count = is_waiting ? present.count : voted,
    missing = (quorum?.needed ?? 0) - count;
  if (vote.status === 'closed') return null;
  const status = is_waiting
    ? t(missing > 0 ? 'quorum_short' : 'quorum_enough', { present: figureWords({ t }, present) })
    : t(missing > 0 ? 'quorum_missing' : 'quorum_met', { count: missing });
  return (
    <>
      {quorum && (
        <p class={missing > 0 ? 'small late' : 'small'} data-part="quorum">
          <b>{t('quorum_of', quorum)}</b>
          <br />
          {status}
        </p>
      )}
      <ThosePresent vote={vote} voted={voted} />
      <Overrides vote={vote} />
    </>
  );
}
