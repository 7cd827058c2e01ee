import { useI18n } from '../components/context.js';
import { Chip, Note } from '../components/text.jsx';
import { keyOf } from './wording.js';

/** The server's verdict on an indicator, or else the distance covered. @param {{indicator: import('../../shared/register_types.d.ts').Indicator}} props */
export function Verdict({ indicator: { kind, assessment, approved } }) {
  const i18n = useI18n(),
    { t } = i18n,
    { verdict, percent } = assessment;
  if (verdict === 'none' || verdict === 'not-due') {
    const distance =
      percent &&
      (percent.startsWith('-') ? t('strategy_setback') : t('strategy_progress', { share: i18n.percent(percent) }));
    return <Note data-verdict={verdict} text={distance} />;
  }
  const is_met = verdict === 'met',
    is_eased = is_met && !!approved?.assessment.target && approved.assessment.verdict !== 'met',
    tone = is_eased || verdict === 'not-met' || verdict === 'overdue' ? 'chip-kept' : is_met ? 'chip-counted' : '';
  const text = t(
    is_eased
      ? 'strategy_revised_met'
      : is_met && kind === 'milestone'
        ? 'strategy_reached'
        : `strategy_verdict_${keyOf(verdict)}`,
  );
  return <Chip class={tone} data-verdict={verdict} text={text} />;
}
