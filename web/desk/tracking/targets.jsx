// A workshop's indicators against their targets. They are edited in Plan.

import { useEffect, useState } from 'preact/hooks';
import { inDigits } from '../../shared/numbers.js';
import { useI18n } from '../components/context.js';
import { joinFacts } from '../components/format.js';
import { indicatorsOf, textIn } from '../plan/register.js';
import { Verdict } from '../plan/verdict.jsx';
import { numberText, readingText, targetText, whenText } from '../plan/wording.js';

/** @typedef {import('../../shared/register_types.d.ts').Register} Register */
/** @typedef {import('../../shared/register_types.d.ts').Indicator} Indicator */

/** @param {{number: string, indicator: Indicator}} props `number` is that of its objective or project */
function Target({ number, indicator }) {
  const i18n = useI18n(),
    { t } = i18n,
    { latest, approved, readings } = indicator,
    own_unit = textIn(i18n, indicator.unit);
  /** @param {string} key @param {string} text @param {string} [date] */
  const fact = (key, text, date) => text && t(key, { value: date ? `${text} (${whenText(i18n, date)})` : text });
  /** @param {Pick<Indicator, 'baseline' | 'baseline_words' | 'targets' | 'bound'>} aim @param {string} unit @param {string} [date] */
  const aimText = ({ baseline, baseline_words, targets, bound }, unit, date) =>
    joinFacts(
      fact('projects_baseline', `${baseline ? numberText(i18n, baseline, unit) : ''} ${baseline_words}`.trim(), date),
      ...targets.map((target) => fact('projects_target', targetText(i18n, target, bound, unit) || '—', target.date)),
    );
  const earlier = readings
    .filter(({ date }) => latest && date < latest.date)
    .map((reading) => fact('projects_earlier', readingText(i18n, reading, own_unit), reading.date));
  return (
    <li class="card stack gap-1" data-target={indicator.id}>
      <bdi class="strong">{joinFacts(inDigits(number, i18n.digits), textIn(i18n, indicator.name))}</bdi>
      <p>{aimText(indicator, own_unit, indicator.baseline_date)}</p>
      {approved && (
        <p class="small soft">{t('projects_approved', { value: aimText(approved, approved.unit) || '—' })}</p>
      )}
      {latest && <p>{fact('projects_latest', readingText(i18n, latest, own_unit), latest.date)}</p>}
      <div>
        <Verdict indicator={indicator} />
      </div>
      {earlier.length > 0 && <p class="small soft">{joinFacts(...earlier.reverse())}</p>}
    </li>
  );
}

/**
 * It is read again whenever `workshop` is.
 * @param {{api: import('../start/admin_api.js').AdminApi, workshop: import('./project_rows.js').ProjectList}} props
 */
export function Targets({ api, workshop }) {
  const { t } = useI18n();
  const [register, setRegister] = useState(/** @type {Register | null} */ (null));
  // The table of projects reports a lost connection.
  useEffect(() => void api.register.read(workshop.code).then(setRegister, () => {}), [api, workshop]);
  const listed = (register ? indicatorsOf(register) : []).filter(
    ({ indicator }) => indicator.targets.length > 0 || indicator.latest,
  );
  if (listed.length === 0) return null;
  return (
    <section class="stack" data-part="indicators">
      <h2>{t('projects_targets')}</h2>
      <ul class="tracking-targets">
        {listed.map(({ owner, indicator }) => (
          <Target
            key={`${owner.id}/${indicator.id}`}
            number={'number' in owner ? owner.number : ''}
            indicator={indicator}
          />
        ))}
      </ul>
    </section>
  );
}
