import { useI18n } from '../components/context.js';
import { Chip, Note } from '../components/text.jsx';
import { isEased, isOnTime, verdictText } from './wording.js';

/** @import {Indicator} from '../../shared/register_types.d.ts' */

/** Only a target that was met as approved and on time is green. @param {Indicator} indicator */
function toneOf(indicator) {
  const { verdict, completion } = indicator.assessment;
  if (isEased(indicator) || completion?.timing === 'late' || verdict === 'not-met' || verdict === 'overdue')
    return 'chip-kept';
  return verdict === 'met' && isOnTime(indicator.assessment) ? 'chip-counted' : '';
}

/** The server's verdict on an indicator, or else the distance covered. @param {{indicator: Indicator}} props */
export function Verdict({ indicator }) {
  const i18n = useI18n(),
    { t } = i18n,
    { verdict, percent } = indicator.assessment;
  if (indicator.needs_direction) return <Note data-verdict={verdict} text={t('strategy_gap_direction')} />;
  if (verdict === 'none' || verdict === 'not-due') {
    const distance =
      percent &&
      (percent.startsWith('-') ? t('strategy_setback') : t('strategy_progress', { share: i18n.percent(percent) }));
    return <Note data-verdict={verdict} text={distance} />;
  }
  return <Chip class={toneOf(indicator)} data-verdict={verdict} text={verdictText(i18n, indicator)} />;
}
