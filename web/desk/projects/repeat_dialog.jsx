// Shown instead of repeating a vote whose winners have tracked projects. It offers to vote again in a copy of the workshop.

import { savedAdminKey } from '../../shared/page_keys.js';
import { randomId } from '../../shared/random_id.js';
import { confirmDialog } from '../components/dialog.jsx';
import { createAdminApi, openWorkshop } from '../start/admin_api.js';

/**
 * Without the admin key, the copy is an agenda file to import on the start page.
 * @param {Desk} desk
 * @param {string} key the facilitator's
 * @param {() => void} proceed repeats the vote in this workshop anyway
 */
export function openRepeatDialog(desk, key, proceed) {
  const { t, i18n, code } = desk;
  const api = createAdminApi(i18n, savedAdminKey()),
    id = randomId();
  const copy = async () => openWorkshop(await api.copy({ copy: code, id, as: 'repeat' }));
  const download = () => api.download({ code, keys: { facilitator: key } }, 'agenda.json?as=repeat', '-agenda.json');
  confirmDialog(desk, {
    name: 'repeat',
    title: t('repeat_title'),
    text: t('repeat_about'),
    actions: [
      { act: 'repeat-here', label: t('repeat_here'), tone: 'danger', run: () => void setTimeout(proceed) },
      savedAdminKey()
        ? { act: 'repeat-copy', label: t('repeat_copy'), tone: 'act', run: copy }
        : { act: 'repeat-download', label: t('agenda_download'), tone: 'act', run: download },
    ],
  });
}
