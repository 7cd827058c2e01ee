// An item's title, state and rules.

import { isAnnounced } from '../../shared/announced.js';
import { describeRound } from '../../shared/current_round.js';
import { isByTables } from '../../shared/projects.js';
import { tooFewAnswersText, waitsForClose } from '../../shared/result_status.js';
import { ruleParts } from '../../shared/rules.js';
import { badgeText, secrecyOf } from '../../shared/secrecy.js';
import { tallyOf } from '../../shared/store.js';
import { useDesk } from '../components/context.js';
import { joinFacts } from '../components/format.js';
import { Chip, Note, UserText } from '../components/text.jsx';
import { waitsWords } from '../ideas/carry.js';
import { rareWeights } from '../state/rare_weights.js';
import { roundOf } from '../state/ui.js';
import { verbOf } from '../state/verbs.js';
import { isSurvey } from '../survey/survey.js';

/** @param {{item: Item, round: number}} props */
export function ItemHeading({ item, round }) {
  const { t, i18n, state, ui, clock } = useDesk();
  const title = <UserText as="h2" class="question" text={roundOf(item, round)?.question ?? item.title} />;
  if (item.kind !== 'vote') return <div class="now-head stack gap-1">{title}</div>;
  const { status, is_public: is_seen, is_numbered } = describeRound(item, round),
    left = item.ends !== undefined && !isSurvey(state) ? item.ends - clock() : null,
    is_pending = status === 'open' && waitsForClose(item, state.workshop),
    seen = is_pending && is_seen ? 'results_at_close' : verbOf(item, is_seen ? 'results_seen' : 'results_unseen');
  const is_public = item.secrecy === 'named' || isByTables(item) || isAnnounced(item, round),
    rare = is_public ? [] : rareWeights(state, item),
    groups = joinFacts(...rare.map(({ name }) => i18n.pick(name).text));
  const too_few = tooFewAnswersText(i18n, state, item, tallyOf(state, item.id, round)),
    is_usual = ui.mode === 'results' && status === 'closed' && is_seen && !too_few;
  return (
    <div class="now-head stack gap-1">
      {title}
      <p class="chips row">
        <Chip
          class="chip-status"
          data-status={status}
          text={joinFacts(is_numbered && round !== item.round && t('round', { n: round }), t(`status_${status}`))}
        />
        <Chip class="chip-secrecy" data-secrecy={secrecyOf(item)} text={badgeText(i18n, item)} />
        {left !== null && (
          <Chip
            class="chip-time num"
            data-near={left <= 10000 || undefined}
            text={joinFacts(
              round === item.round ? '' : joinFacts(t('round', { n: item.round }), t('status_open')),
              left > 0 ? i18n.clock(left) : t('time_over'),
            )}
          />
        )}
        {is_numbered && round === item.round && <Chip text={t('round', { n: round })} />}
        {status !== 'waiting' && !is_usual && <Chip data-seen={is_seen || undefined} text={too_few || t(seen)} />}
        <span class="rule soft small">{joinFacts(...ruleParts(i18n, item), waitsWords(i18n, state, item))}</span>
      </p>
      {groups && <Note class="sealed" data-part="weights" text={t('rare_weights', { groups })} />}
    </div>
  );
}
