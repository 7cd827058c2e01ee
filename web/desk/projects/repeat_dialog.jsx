// Shown instead of repeating a vote whose winners have tracked projects. It offers to vote again in a copy of the workshop.

import { randomId } from '../../shared/random_id.js';
import { confirmDialog } from '../components/dialog.jsx';
import { createAdminApi, openWorkshop } from '../start/admin_api.js';
import { savedHome } from '../start/home.js';

/**
 * Without a start page's key, the copy is an agenda file to import on the start page.
 * @param {Desk} desk
 * @param {string} key the facilitator's
 * @param {() => void} proceed repeats the vote in this workshop anyway
 */
export function openRepeatDialog(desk, key, proceed) {
  const { t, i18n, code } = desk;
  const home = savedHome(),
    api = createAdminApi(i18n, home?.key ?? ''),
    id = randomId();
  const copy = async () => openWorkshop(await api.copy({ copy: code, id, as: 'same-group' }));
  const download = () =>
    api.download({ code, keys: { facilitator: key } }, 'agenda.json?as=same-group', '-agenda.json');
  confirmDialog(desk, {
    name: 'repeat',
    title: t('repeat_title'),
    text: t('repeat_about'),
    actions: [
      { act: 'repeat-here', label: t('repeat_here'), tone: 'danger', run: () => void setTimeout(proceed) },
      home
        ? { act: 'repeat-copy', label: t('repeat_copy'), tone: 'act', run: copy }
        : { act: 'repeat-download', label: t('agenda_download'), tone: 'act', run: download },
    ],
  });
}
