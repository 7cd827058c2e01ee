// The assistant's link in the console: its QR code, and revoking it.

import { QrCode } from '../../stage/components/qr_code.jsx';
import { AddressWarning } from '../access/address_warning.jsx';
import { Button, CopyButton } from '../components/button.jsx';
import { useDesk } from '../components/context.js';
import { Dialog, showDialog } from '../components/dialog.jsx';
import { callApi } from '../start/admin_api.js';
import { Colleagues } from './colleagues.jsx';

/** @param {Desk} desk @param {string} route @param {object} body */
const post = ({ i18n, key, code }, route, body) =>
  callApi(i18n, key, `/workshops/${code}/${route}`, JSON.stringify(body));

/** Creates the link if there is none. @param {Desk} desk */
export function inviteAssistant(desk) {
  const close = showDialog(desk, () => <LinkDialog />);
  if (desk.state.pages?.assistant) return;
  post(desk, 'assistant-link', {}).catch(({ message }) => {
    close();
    desk.notices.refuse(message);
  });
}

/** @param {Desk} desk */
export const inviteLabel = ({ t, state }) => t(state.pages?.assistant ? 'assistant_link' : 'assistant_invite');

export function InviteAssistant() {
  const desk = useDesk();
  if (desk.role !== 'facilitator') return null;
  return <Button act="invite-assistant" label={inviteLabel(desk)} icon="qr" run={() => inviteAssistant(desk)} />;
}

function LinkDialog() {
  const desk = useDesk(),
    { t } = desk,
    link = desk.state.pages?.assistant;
  async function revoke() {
    await post(desk, 'assistant-link/revoke', { id: link?.id });
    desk.notices.say('assistant_revoked');
  }
  return (
    <Dialog
      name="assistant"
      title={t('assistant_link')}
      footer={link && <CopyButton name="assistant" text={link.url} />}
      actions={[link && { act: 'revoke-assistant', label: t('assistant_revoke'), run: revoke }]}
    >
      <p>{t('assistant_about')}</p>
      <AddressWarning />
      <div class="remote-qr">{link && <QrCode qr={link.qr} label={t('assistant_qr')} />}</div>
      <p class="small remote-warning">{t('assistant_warning')}</p>
      <Colleagues />
    </Dialog>
  );
}
