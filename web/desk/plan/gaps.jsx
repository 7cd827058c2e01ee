// What a funder may miss in the plan, as the server lists it.

import { Note } from '../components/text.jsx';
import { usePlan } from './context.js';
import { gapsBySection } from './register.js';
import { sectionTitle } from './wording.js';

/** @param {{onOpen: (section: string) => void}} props */
export function Gaps({ onOpen }) {
  const { t, i18n, register } = usePlan();
  if (register.gaps.length === 0) return <Note text={t('strategy_no_gaps')} />;
  return (
    <>
      <Note text={t('strategy_gaps_about')} />
      <ul class="plan-gaps">
        {gapsBySection(register).map(({ id, gaps }) => (
          <li key={id}>
            <button type="button" data-act="open-gap" onClick={() => onOpen(id)}>
              {sectionTitle(i18n, register, id)}
            </button>
            {gaps.map(({ name, main }) => (
              <p key={name} data-gap={name} class={main ? undefined : 'soft'}>
                {main ? <b>{t(`strategy_gap_${name}`)}</b> : t(`strategy_gap_${name}`)}
              </p>
            ))}
          </li>
        ))}
      </ul>
    </>
  );
}
