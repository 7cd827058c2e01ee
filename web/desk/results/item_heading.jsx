// An item's title, state and rules.

import { isByTables } from '../../shared/projects.js';
import { ruleParts } from '../../shared/rules.js';
import { badgeText, secrecyOf } from '../../shared/secrecy.js';
import { useDesk } from '../components/context.js';
import { UserText } from '../components/text.jsx';
import { waitsWords } from '../ideas/carry.js';
import { rareWeights } from '../state/rare_weights.js';
import { verbOf } from '../state/verbs.js';
import { warningFor } from '../state/warnings.js';
import { isSurvey } from '../survey/survey.js';

/** @param {{item: import('../../shared/wire.js').Item, round: number}} props */
export function ItemHeading({ item, round }) {
  const { i18n, state, clock } = useDesk();
  const title = <UserText as="h2" class="question" text={item.title} />;
  if (item.kind !== 'vote') return <div class="now-head">{title}</div>;
  const left = item.status === 'open' && item.ends !== undefined && !isSurvey(state) ? item.ends - clock() : null,
    secrecy = badgeText(i18n, item);
  const is_public = item.secrecy === 'named' || isByTables(item) || (item.status === 'closed' && item.revealed),
    rare = is_public || warningFor(state, item, false)?.kind === 'live_weight' ? [] : rareWeights(state, item);
  return (
    <div class="now-head">
      {title}
      <p class="chips">
        <span class="chip chip-status" data-status={item.status}>
          {i18n.t(`status_${item.status}`)}
        </span>
        {secrecy && (
          <span class="chip chip-secrecy" data-secrecy={secrecyOf(item)}>
            {secrecy}
          </span>
        )}
        {left !== null && (
          <span class="chip chip-time num" data-near={left <= 10000 || undefined}>
            {left > 0 ? i18n.clock(left) : i18n.t('time_over')}
          </span>
        )}
        {(item.round > 1 || round > 1) && <span class="chip">{i18n.t('round', { n: round })}</span>}
        {item.status !== 'waiting' && (
          <span class="chip" data-seen={item.revealed || undefined}>
            {i18n.t(verbOf(item, item.revealed ? 'results_seen' : 'results_unseen'))}
          </span>
        )}
        <span class="rule soft small">
          {[...ruleParts(i18n, item), waitsWords(i18n, state, item)].filter(Boolean).join(' · ')}
        </span>
      </p>
      {rare.length > 0 && (
        <p class="sealed" data-part="weights">
          {i18n.t('rare_weights', { groups: rare.map(({ name }) => i18n.pick(name).text).join(' · ') })}
        </p>
      )}
    </div>
  );
}
