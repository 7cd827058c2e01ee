// Shows what a vote counts as in the documents, and corrects it, also after the vote.

import { roleOf } from '../../shared/purpose.js';
import { useDesk } from '../components/context.js';
import { SelectField } from '../components/fields.jsx';
import { Note } from '../components/text.jsx';

/** @param {{item: Item}} props */
export function RoleField({ item }) {
  const { t, i18n, state, perform } = useDesk(),
    role = roleOf(item),
    { roles = [], options = [], in_favour } = item;
  if (!role || roles.length < 2 || state.workshop?.archived) return null;
  // A motion also needs the option that approves it.
  const choices = roles.flatMap(
    /** @returns {[string, string][]} */ (name) =>
      name === 'motion'
        ? options.map(({ id, text }) => [`motion ${id}`, t('role_motion_by', { option: i18n.pick(text).text })])
        : [[name, t(`role_${name}`)]],
  );

  /** @param {string} chosen */
  function correct(chosen) {
    const [name, option] = chosen.split(' ');
    void perform({ do: 'role', item: item.id, role: name, option });
  }

  return (
    <details class="rule-more">
      <summary data-act="result-more">{t('more_steps')}</summary>
      <div class="role-field" data-part="role" data-assumed={item.role ? undefined : ''}>
        <SelectField
          name="recorded-role"
          label={t('role_in_documents')}
          value={role === 'motion' ? `motion ${in_favour}` : role}
          options={choices}
          onChange={correct}
        />
        <Note class="small soft" text={t(item.role ? 'role_can_change' : 'role_assumed')} />
        {roles.includes('poll') && options.length > 1 && <Note class="small soft" text={t('role_was_poll')} />}
      </div>
    </details>
  );
}
