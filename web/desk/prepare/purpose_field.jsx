// Asks what a vote is for: a poll, a motion or a selection.

import { Choice } from '../components/button.jsx';
import { useDesk } from '../components/context.js';
import { SelectField } from '../components/fields.jsx';
import { Note } from '../components/text.jsx';
import { YES_AND_NO } from '../editor/catalogue.js';
import { isSecrecyLocked } from '../editor/draft.js';
import { purposeFields, purposeIn, purposesFor, secrecyAfterChange } from '../editor/purpose.js';
import { rolesFor } from '../editor/role.js';
import { build, pickIn, withValue } from './item_draft.js';
import { newRows } from './paste_options.js';
import { useDraft } from './text_field.jsx';
import { tidy } from './texts.js';

/** @typedef {import('./item_draft.js').Draft} Draft */

/** A motion without options gets Yes and No. @param {Draft} draft @param {import('../../shared/purpose.js').Purpose} purpose */
function withPurpose(draft, purpose) {
  /** @type {Definition[]} */
  const rows = draft.value.options ?? [],
    needs_options = purpose === 'motion' && !rows.some(({ text, image }) => tidy(text) || image);
  const options = needs_options
    ? newRows(draft, [], 'o', ['', '']).map((row, at) => ({ ...row, text: YES_AND_NO[at] }))
    : rows;
  return withValue(draft, {
    ...(needs_options && { options }),
    ...purposeFields(draft.method, purpose, options[0]?.id),
    ...secrecyAfterChange(draft.value, purposeIn(draft.method, draft.value), purpose),
  });
}

/** @param {{draft: Draft}} props */
export function PurposeField({ draft }) {
  const { t, edit, set } = useDraft(draft),
    saved = useDesk().state.items[draft.id] ?? null,
    is_locked = isSecrecyLocked(saved),
    stated = purposeIn(draft.method, draft.value),
    { in_favour, priorities, role, carries, options = [] } = build(draft).what;
  // A Yes/No vote from an older agenda is worded as a motion. It gets a motion's rule only if that is chosen here.
  const is_implied = Boolean(saved?.implied_motion) && stated === 'selection' && priorities === undefined && !role,
    purpose = is_implied ? 'motion' : stated,
    roles = rolesFor(draft.method, purpose),
    // A plain poll is not asked.
    asks_role = roles.length > 1 && (purpose === 'selection' || !!carries);
  return (
    <div class="field" data-part="purpose">
      <b>{t('purpose_is')}</b>
      <Choice
        label={t('purpose_is')}
        act="purpose-"
        labelOf={(name) => t(`purpose_${name}`)}
        values={is_locked ? [purpose] : purposesFor(draft.method)}
        value={purpose}
        onChange={(chosen) => (is_implied ? !is_locked : chosen !== purpose) && edit((now) => withPurpose(now, chosen))}
      />
      {(is_locked || !is_implied) && <Note text={t(is_locked ? 'purpose_locked' : `purpose_${purpose}_is`)} />}
      {in_favour && (
        <SelectField
          label={t('field_in_favour')}
          name="in_favour"
          disabled={is_locked}
          value={in_favour}
          options={options.map((/** @type {Definition} */ { id, text }) => [id, pickIn(draft.languages)(text)])}
          onChange={(id) => set({ in_favour: id })}
        />
      )}
      {asks_role && (
        <SelectField
          label={t(purpose === 'selection' ? 'role_of_winners' : 'role_in_documents')}
          name="role"
          hint={role ? undefined : t('role_assumed')}
          disabled={is_locked}
          value={role ?? saved?.assumed_role ?? roles[0]}
          options={roles.map((name) => [name, t(`role_${name}`)])}
          onChange={(chosen) =>
            set({
              role: chosen,
              priorities: undefined,
              ...(chosen === 'election' && { results: 'hidden' }),
            })
          }
        />
      )}
    </div>
  );
}
