// The QR code that opens the console on a phone. It holds the facilitator's key, so it is drawn only on request.

import { useState } from 'preact/hooks';
import { QrCode } from '../../stage/components/qr_code.jsx';
import { Button } from '../components/button.jsx';
import { useDesk } from '../components/context.js';

/** Brings the code into view in a dialog that scrolls. @param {HTMLElement | null} node */
const reveal = (node) => node?.scrollIntoView({ block: 'nearest' });

export function RemoteCode() {
  const { t, state } = useDesk(),
    [is_shown, setShown] = useState(false),
    qr = state.pages?.desk_qr;
  if (!qr || state.join?.alone) return null;
  return (
    <li class="address row" data-part="remote">
      <p>
        <b>{t('remote_title')}</b>
        <span class="remote-warning small">{t('remote_warning')}</span>
      </p>
      <Button
        act="remote-qr"
        label={t(is_shown ? 'remote_hide' : 'remote_show')}
        icon="qr"
        expanded={is_shown}
        run={() => setShown(!is_shown)}
      />
      {is_shown && (
        <div class="remote-qr" ref={reveal}>
          <QrCode qr={qr} label={t('remote_qr')} />
        </div>
      )}
    </li>
  );
}
