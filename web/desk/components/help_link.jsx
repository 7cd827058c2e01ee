// A link to the manual, which the server has built in.

import { ExternalLink } from './button.jsx';
import { useI18n } from './context.js';

/** The English and the Arabic page for the start page and for each mode of the console. */
const GUIDES = {
  start: ['running-a-workshop', 'running-a-workshop.ar'],
  prepare: ['editing', 'editing.ar'],
  present: ['facilitating', 'facilitating.ar'],
  results: ['exports', 'running-a-workshop.ar#after-the-workshop'],
  plan: ['strategy', 'strategy.ar'],
};

/** @param {{topic: keyof typeof GUIDES}} props */
export function HelpLink({ topic }) {
  const { t, lang } = useI18n(),
    [english, arabic] = GUIDES[topic];
  return (
    <ExternalLink
      act="help"
      class="button button-quiet"
      label={t('help')}
      href={`/help/${lang === 'ar' ? arabic : english}`}
    />
  );
}
