import { useDesk } from '../components/context.js';
import { Dialog } from '../components/dialog.jsx';
import { Checkbox } from '../components/fields.jsx';

export function ShortcutsDialog() {
  const { t, i18n, ui, change } = useDesk();
  const [onward, back] = i18n.dir === 'rtl' ? '←→' : '→←';
  const shortcuts = {
    key_step: `Space ${onward} ↓ PgDn`,
    key_previous: `${back} ↑ PgUp`,
    key_close: 'C',
    key_reveal: 'R',
    key_freeze: 'Z',
    key_lock: 'L',
    key_sort: 'J',
    key_qr: 'Q',
    key_plan: 'P',
    key_black: 'B .',
    key_full: 'F',
    key_keys: '?',
  };
  return (
    <Dialog name="keys" title={t('keys_title')}>
      <table class="keys table">
        <tbody>
          {Object.entries(shortcuts).map(([label, keys]) => (
            <tr key={label}>
              <td>
                {keys.split(' ').map((key) => (
                  <kbd key={key} class="cap">
                    {key}
                  </kbd>
                ))}
              </td>
              <th scope="row">{t(label)}</th>
            </tr>
          ))}
        </tbody>
      </table>
      <Checkbox
        act="toggle-singles"
        label={t('letters_on')}
        checked={ui.singles}
        onChange={(singles) => change({ singles })}
      />
      <p class="soft small">{t('keys_note')}</p>
    </Dialog>
  );
}
