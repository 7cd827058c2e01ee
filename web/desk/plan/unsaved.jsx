// Whether the plan is saved, and the texts that are only in this browser.

import { textDirection } from '../../shared/text_direction.js';
import { ButtonRow } from '../components/button.jsx';
import { Disclosure } from '../components/fields.jsx';
import { joinFacts } from '../components/format.js';
import { ErrorText, Status } from '../components/text.jsx';
import { usePlan, useTask } from './context.js';
import { isolated } from './wording.js';

export function SaveStatus() {
  const { t, store } = usePlan(),
    stuck = store.stuck(),
    status = stuck.length > 0 ? 'stuck' : !store.isSaving() ? 'saved' : store.failure() ? 'waiting' : 'saving',
    is_held = stuck.length > 0 && !stuck.some(store.isBlocked);
  return (
    <Status
      data-plan-status={status}
      text={t(is_held ? 'strategy_waiting' : `strategy_${status}`, { reason: store.failure() })}
    />
  );
}

/** @param {{text: string, onDiscard: () => void}} props */
function KeptText({ text, onDiscard }) {
  const { t } = usePlan();
  return (
    <div class="row">
      <p class="plan-quote plan-wide" dir={textDirection(text)}>
        {text}
      </p>
      <ButtonRow list={[{ act: 'discard-draft', label: t('discard'), tone: 'quiet', run: onDiscard }]} />
    </div>
  );
}

/** What a restored backup lacks. */
export function Recovered() {
  const { t, store } = usePlan(),
    { busy, problem, run } = useTask(),
    isLost = (/** @type {import('./store.js').Draft} */ { hold }) => hold === 'lost',
    lost = store.drafts().filter(isLost);
  const save = () => run(() => store.confirm((one) => isLost(one) && !store.isBlocked(one)));
  if (lost.length === 0) return null;
  return (
    <div class="warning stack gap-1" role="alert" data-part="lost">
      <p>{t('strategy_lost', { count: lost.length })}</p>
      <ErrorText>{problem}</ErrorText>
      <ButtonRow
        list={[
          { act: 'save-lost', label: t('strategy_save_lost'), busy, run: save },
          { act: 'discard-lost', label: t('discard'), run: () => lost.forEach((one) => store.replace(one)) },
        ]}
      />
    </div>
  );
}

/** A draft can outlive its field, for example if somebody else removes the row. */
export function UnsavedList() {
  const { t, i18n, store } = usePlan(),
    stuck = store.stuck();
  if (stuck.length === 0) return null;
  return (
    <Disclosure act="unsaved-list" label={t('strategy_not_saved')} value={i18n.number(stuck.length)}>
      {stuck.map((draft) => (
        <KeptText
          key={draft.id}
          text={joinFacts(draft.label, isolated(draft.summary?.[1] ?? draft.typed), draft.problem)}
          onDiscard={() => store.replace(draft)}
        />
      ))}
    </Disclosure>
  );
}
