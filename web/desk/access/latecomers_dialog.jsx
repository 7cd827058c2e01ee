// Counts a round without the participants who joined after a given time. An anonymous vote is repeated without them.

import { useState } from 'preact/hooks';
import { formatDate } from '../../shared/dates.js';
import { hasAnonymousBallots } from '../../shared/secrecy.js';
import { useDesk } from '../components/context.js';
import { ConfirmDialog, showDialog } from '../components/dialog.jsx';
import { Checkbox, SelectField } from '../components/fields.jsx';
import { stockReason } from '../present/annul_round.js';
import { repeatCommand, voteAgainChoices } from '../present/vote_again.js';
import { askOrThrow } from '../state/ask.js';
import { roundOf, viewedRound } from '../state/ui.js';

/** @typedef {{since: number, at: number, rush?: true, voters: number, ballots: number}} Moment */

const MOMENTS_MAX = 40;

/** @param {Desk} desk @param {Item} item */
export async function openLatecomersDialog(desk, item) {
  const round = viewedRound(item, desk.ui),
    moments = (await desk.arrivals(item.id, round)).filter(({ ballots }) => ballots > 0).slice(-MOMENTS_MAX);
  showDialog(desk, () => <LatecomersDialog item={item} round={round} moments={moments} />);
}

/** @param {{item: Item, round: number, moments: Moment[]}} props */
function LatecomersDialog({ item, round, moments }) {
  const desk = useDesk(),
    { t, i18n } = desk,
    is_anonymous = hasAnonymousBallots(item);
  // A rush of new voters is most likely what is meant. Otherwise the latest time, which excludes the fewest.
  const [since, setSince] = useState((moments.find(({ rush }) => rush) ?? moments[moments.length - 1])?.since);
  const [locks, setLocks] = useState(true),
    [was_refused, setRefused] = useState(false);
  const time = (/** @type {number} */ at) => formatDate(i18n, at, { timeStyle: 'medium' });
  const labelOf = (/** @type {Moment} */ { at, rush, ballots }) =>
    `${rush ? t('late_rush', { time: time(at) }) : time(at)} · ${t(is_anonymous ? 'ballots' : 'late_ballots', { n: ballots })}`;
  /** @type {Act & {do: 'exclude'}} */
  const command = { do: 'exclude', item: item.id, round };
  const lock = () => void desk.perform({ do: 'lock', since });
  async function exclude() {
    // If their votes cannot be excluded, they can still be kept out of the next round.
    await askOrThrow(desk, { ...command, since }).finally(() => setRefused(true));
    if (locks) lock();
  }
  async function lockAndVoteAgain() {
    await askOrThrow(desk, { do: 'lock', since });
    await askOrThrow(desk, repeatCommand(item, stockReason(desk, 'repeated_for_lock_out')));
    desk.change({ round: null });
  }
  const can_lock_out = is_anonymous && moments.length > 0,
    can_exclude = !is_anonymous && moments.length > 0;
  return (
    <ConfirmDialog
      name="late"
      title={t(is_anonymous ? 'act_lock_out' : 'late_title', { n: round })}
      actions={[
        !!roundOf(item, round)?.excluded && {
          act: 'late-back',
          label: t('late_back'),
          run: () => askOrThrow(desk, command),
        },
        (was_refused || can_lock_out) && { act: 'late-lock', label: t('late_only_lock'), run: lock },
        can_lock_out &&
          voteAgainChoices(desk.state, item).includes('test') && {
            act: 'late-again',
            label: t('lock_out_again'),
            tone: 'act',
            run: lockAndVoteAgain,
          },
        can_exclude && { act: 'late-sure', label: t('late_sure'), tone: 'danger', run: exclude },
      ]}
    >
      <p class="soft">{t(is_anonymous ? 'lock_out_text' : 'late_text')}</p>
      {moments.length === 0 ? (
        <p>{t('late_none')}</p>
      ) : (
        <>
          <SelectField
            name="since"
            label={t(is_anonymous ? 'lock_out_from' : 'late_from')}
            value={String(since)}
            options={moments.map((moment) => [String(moment.since), labelOf(moment)])}
            onChange={(value) => setSince(Number(value))}
          />
          {can_exclude && <Checkbox data-field="lock" label={t('late_lock')} checked={locks} onChange={setLocks} />}
        </>
      )}
    </ConfirmDialog>
  );
}
