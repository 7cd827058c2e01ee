// The rules that a decision is held under, in the editor and in Present.

import { compare } from '../../shared/numbers.js';
import { secrecyOf } from '../../shared/secrecy.js';
import { Button } from '../components/button.jsx';
import { useDesk } from '../components/context.js';
import { joinFacts } from '../components/format.js';
import { Note } from '../components/text.jsx';
import { build, withValue } from '../prepare/item_draft.js';
import { useDraft } from '../prepare/text_field.jsx';
import { MeetingButton } from './meeting_dialog.jsx';
import { hasRules, isDecision, overridesOf, peopleNeeded, underMeeting } from './rules.js';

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

/** A draft has not been through the server, so its quorum is previewed here. @param {State} state @param {Item} vote */
function previewQuorum({ room }, { params = {} }) {
  const { eligible, quorum = 0, quorum_rule } = /** @type {Record<string, any>} */ (params),
    of = typeof eligible === 'number' ? eligible : room.cards?.valid;
  return of && compare(quorum, 0) > 0 ? { needed: peopleNeeded(quorum, of, quorum_rule === 'more_than'), of } : null;
}

/** @param {{vote: Item}} props */
export function Overrides({ vote }) {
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
  const quorum = previewQuorum(state, vote),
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
