import { channelWords } from '../../shared/channels.js';
import { turnoutText } from '../../shared/turnout_text.js';
import { useProjector } from '../context.js';

/** Marks the place of the large number in the sentence. */
const NUMBER = '\ufffc';

/**
 * "Voted: 87 of 142 present": large while the results are hidden, and small in the status line.
 * @param {Omit<import('../context.js').ViewProps, 'plan'> & {size: 'hero' | 'line'}} props
 */
export function Turnout({ scene, since, size }) {
  const { i18n } = useProjector(),
    { item, tally } = scene;
  if (!item || !tally?.attendance) return null;
  const { voted, of, source } = tally.attendance,
    [before, after] = turnoutText(i18n, item, tally.attendance, NUMBER).split(`\u2068${NUMBER}\u2069`);
  return (
    <div
      class={`turnout turnout-${size}`}
      data-fact={scene.view === 'closed' && voted + (of ?? 0) > 0 ? 'turnout' : undefined}
      data-voted={voted}
      data-voters={of ?? voted}
    >
      {source === 'joined' && of === 0 ? (
        <p class="turnout-text">{i18n.t('nobody_here')}</p>
      ) : (
        // A sentence from another catalogue is marked if it is English on a right-to-left page.
        <p class="turnout-text" dir={before.startsWith('\u200e') ? 'ltr' : undefined}>
          {before}
          <b class="turnout-number num">{i18n.number(voted)}</b>
          {after}
        </p>
      )}
      {of !== undefined && (scene.view !== 'closed' || size === 'hero') && (
        <div class="meter" aria-hidden="true">
          <span class="meter-fill" style={{ '--share': of > 0 ? (voted / of).toFixed(4) : 0 }} />
        </div>
      )}
      {tally.channels && (
        <p class="turnout-channels">{channelWords(i18n, tally.channels, item.rounds?.[tally.round - 1])}</p>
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
