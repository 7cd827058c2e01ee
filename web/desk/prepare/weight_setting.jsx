// Whether a vote uses the groups' weights. Only a workshop that has weights shows this.

import { isWeighted } from '../../shared/result_status.js';
import { useDesk } from '../components/context.js';
import { Checkbox } from '../components/fields.jsx';
import { withWeightProtection } from '../editor/result_display.js';
import { build } from './item_draft.js';
import { useDraft } from './text_field.jsx';

/** @param {{draft: import('./item_draft.js').Draft}} props */
export function WeightSetting({ draft }) {
  const { t, set } = useDraft(draft),
    groups = useDesk().state.workshop?.groups ?? [],
    { group_weights, ...others } = draft.value.params ?? {};
  // An agenda file can give a vote weights of its own, which a checkbox would lose.
  const has_own = others.group_mode === 'share' || Object.keys(group_weights ?? {}).length > 0;
  if (has_own || ['sheets', 'number'].includes(draft.method) || !isWeighted({ params: {} }, groups)) return null;
  /** @type {Definition} */
  const { results } = withWeightProtection({ ...draft.value, method: draft.method, params: others }, { groups });
  const counts_people = build(draft).what.params.majority_of !== undefined;
  return (
    <Checkbox
      act="toggle-weights"
      label={t('weight_this_vote')}
      checked={group_weights === undefined && !counts_people}
      disabled={draft.value.secrecy === 'secret' || counts_people}
      onChange={(is_on) => set(is_on ? { params: others, results } : { params: { ...others, group_weights: {} } })}
    />
  );
}
