import { useI18n } from '../components/context.js';
import { Chip, Note } from '../components/text.jsx';
import { isEased, verdictText } from './wording.js';

/** The server's verdict on an indicator, or else the distance covered. @param {{indicator: import('../../shared/register_types.d.ts').Indicator}} props */
export function Verdict({ indicator }) {
  const i18n = useI18n(),
    { t } = i18n,
    { verdict, percent } = indicator.assessment;
  if (verdict === 'none' || verdict === 'not-due') {
    const distance =
      percent &&
      (percent.startsWith('-') ? t('strategy_setback') : t('strategy_progress', { share: i18n.percent(percent) }));
    return <Note data-verdict={verdict} text={distance} />;
  }
  const tone =
    isEased(indicator) || verdict === 'not-met' || verdict === 'overdue'
      ? 'chip-kept'
      : verdict === 'met'
        ? 'chip-counted'
        : '';
  return <Chip class={tone} data-verdict={verdict} text={verdictText(i18n, indicator)} />;
}
