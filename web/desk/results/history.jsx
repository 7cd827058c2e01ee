// A round's notices, and the history below its result.

import { describeRound } from '../../shared/current_round.js';
import { noticesOf, roomHistoryLine } from '../../shared/notices.js';
import { Segmented } from '../components/button.jsx';
import { useDesk } from '../components/context.js';
import { roundOf, selecting } from '../state/ui.js';

/** @param {{lines: import('../../shared/notices.js').NoticeLine[]}} props */
export const NoticeList = ({ lines }) => (
  <ul class="annulled">
    {lines.map(({ key, hooks, text, is_detail }) => (
      <li key={key} {...hooks} class={is_detail ? 'notice-detail' : undefined}>
        {text}
      </li>
    ))}
  </ul>
);

/** Chooses the round that the console shows. @param {{item: Item, round: number}} props */
export function RoundSwitch({ item, round }) {
  const { t, change } = useDesk();
  const rounds = (item.rounds ?? []).map(({ round: n }) => ({
    act: `round-${n}`,
    label: t(n === item.stands ? 'round_stands' : 'round', { n }),
    on: n === round,
    run: () => change({ round: n }),
  }));
  return rounds.length > 1 && <Segmented label={t('rounds')} list={rounds} />;
}

/** The history line, with details of every annulment and the way to the rounds and votes that do not count. @param {{item: Item, round: number}} props */
export function History({ item, round }) {
  const { t, i18n, state, change } = useDesk(),
    line = roomHistoryLine(i18n, item, round),
    notices = noticesOf(i18n, item, round).filter((one) => one.is_detail || one.is_in_history_line),
    earlier = new Set(roundOf(item, round)?.earlier?.map((one) => state.items[one.item])),
    replaced = [...earlier].filter((vote) => vote?.replaced_by);
  return (
    <>
      {line && (
        <p class="soft" data-history="">
          {line}
        </p>
      )}
      {notices.length > 0 && (
        <details class="rule-more" data-part="history">
          <summary>{t('round_history')}</summary>
          <NoticeList lines={notices} />
          {replaced.map((vote) => (
            <button
              key={vote.id}
              type="button"
              class="button button-quiet"
              data-act="select"
              data-item={vote.id}
              onClick={() => change(selecting(state, vote))}
            >
              {t('show_annulled_vote')}
            </button>
          ))}
        </details>
      )}
      {!describeRound(item).is_numbered && <RoundSwitch item={item} round={round} />}
    </>
  );
}
