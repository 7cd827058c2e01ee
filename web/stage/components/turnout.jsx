import { channelWords } from '../../shared/channels.js';
import { useProjector } from '../context.js';
import { shownTurnout } from '../turnout.js';

/**
 * "87 of 142 have voted": large while the results are hidden, and small in the status line.
 * @param {Omit<import('../context.js').ViewProps, 'plan'> & {size: 'hero' | 'line'}} props
 */
export function Turnout({ scene, state, since, size }) {
  const { i18n } = useProjector();
  const { voted, voters, key } = shownTurnout(scene, state),
    is_open = scene.status === 'open',
    sentence = i18n.t(key, { n: voted, voters });
  return (
    <div
      class={`turnout turnout-${size}`}
      data-fact={scene.view === 'closed' && voters > 0 ? 'turnout' : undefined}
      data-voted={voted}
      data-voters={voters}
    >
      {is_open && voters === 0 ? (
        <p class="turnout-text">{i18n.t('nobody_here')}</p>
      ) : (
        // The number begins the sentence, which is marked if it is English on a right-to-left page.
        <p class="turnout-text" dir={sentence.startsWith('\u200e') ? 'ltr' : undefined}>
          <b class="turnout-number num">{i18n.number(voted)}</b> {sentence}
        </p>
      )}
      {(is_open || size === 'hero') && (
        <div class="meter" aria-hidden="true">
          <span class="meter-fill" style={{ '--share': voters > 0 ? (voted / voters).toFixed(4) : 0 }} />
        </div>
      )}
      {scene.tally?.channels && (
        <p class="turnout-channels">
          {channelWords(i18n, scene.tally.channels, scene.item?.rounds?.[scene.tally.round - 1])}
        </p>
      )}
      {scene.frozen && (
        <p class="turnout-since" data-since={since}>
          {since > 0 && <b class="code">{`+${i18n.number(since)}`}</b>}{' '}
          {since > 0 ? i18n.t('since', { n: since }) : i18n.t('frozen')}
        </p>
      )}
    </div>
  );
}
