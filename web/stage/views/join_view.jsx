// How to join. The QR code is half as high as the screen, so that the last row can scan it.

import { canBeTyped } from '../../shared/qr.js';
import { Logos } from '../components/logos.jsx';
import { QrCode } from '../components/qr_code.jsx';
import { UserText } from '../components/user_text.jsx';
import { useProjector } from '../context.js';
import { sizesFrom } from '../fit.js';
import { secondOf } from '../texts.js';
import { useFit } from '../use_fit.js';

/** @typedef {NonNullable<import('../../shared/store.js').State['join']>} Join */

const LAYOUTS = sizesFrom(8, 3);

/** @param {{number: number | false, text: string}} props */
function Step({ number, text }) {
  const { i18n } = useProjector();
  return (
    <p class="join-step">
      {number && <span class="badge num">{i18n.number(number)}</span>}
      {text}
    </p>
  );
}

/** @param {{wifi: NonNullable<Join['wifi']>}} props */
function Wifi({ wifi: { name, password, qr } }) {
  const { i18n } = useProjector();
  return (
    <section class="join-wifi panel">
      <div>
        <Step number={1} text={i18n.t('join_wifi')} />
        <p class="join-network">
          <bdi>{name}</bdi>
        </p>
        {password !== undefined && (
          <p class="join-password">
            {i18n.t('wifi_password')} <bdi class="code">{password}</bdi>
          </p>
        )}
        <p class="join-stay">{i18n.t('join_stay')}</p>
      </div>
      <QrCode qr={qr} label={i18n.t('qr_wifi')} />
    </section>
  );
}

/** For those who cannot use the room's network. @param {{online: NonNullable<Join['online']>}} props */
function Online({ online: { qr } }) {
  const { i18n } = useProjector();
  return (
    <section class="join-online panel">
      <div>
        <Step number={false} text={i18n.t('join_online')} />
        <p class="join-stay">{i18n.t('join_online_how')}</p>
      </div>
      <QrCode qr={qr} label={i18n.t('qr_online')} />
    </section>
  );
}

/** @param {{join: Join, code: string}} props */
function Address({ join, code }) {
  const { i18n } = useProjector();
  return (
    <section class="join-end" data-local={join.local && ''}>
      {join.alone ? (
        <p class="join-alone">{i18n.t('alone')}</p>
      ) : (
        <div class="join-scan" style={{ '--modules': join.qr.size }}>
          <Step number={join.wifi !== undefined && 2} text={i18n.t(join.local ? 'join_local' : 'join_scan')} />
          <QrCode qr={join.qr} label={i18n.t('qr_join')} />
        </div>
      )}
      {canBeTyped(join) && (
        <div class="join-address">
          <p class="join-or">{i18n.t(join.local ? 'join_local_why' : 'join_type')}</p>
          <bdi class="join-host code">{join.host}</bdi>
          <p class="join-labelled">
            <span class="join-or">{i18n.t('code_label')}</span>
            <bdi class="join-code code">{code}</bdi>
          </p>
        </div>
      )}
    </section>
  );
}

/** @param {import('../context.js').ViewProps} props */
export function JoinView({ state: { workshop, join, room } }) {
  const { i18n, is_watcher } = useProjector();
  const online = join?.online?.down ? undefined : join?.online;
  const fit = useFit([workshop, join?.wifi, online, room.locked, String(room.connected).length], LAYOUTS);
  if (!workshop) return null;
  const title = i18n.pick(workshop.title),
    second = secondOf(workshop.title, title.lang, workshop.languages);
  return (
    <article class="join" data-wifi={join?.wifi ? '' : undefined} data-connected={room.connected}>
      <div class="fit" ref={fit.ref}>
        <div class="join-start">
          <Logos branding={workshop.branding} size="full" />
          <header>
            <h1 class="join-title">
              <UserText words={title} />
            </h1>
            {second && (
              <p class="second">
                <UserText words={second} />
              </p>
            )}
            {is_watcher && <p class="join-invite">{i18n.t('watch_waiting')}</p>}
            {!is_watcher && !join?.wifi && !online && !room.locked && <p class="join-invite">{i18n.t('join_title')}</p>}
            {!is_watcher && workshop.admission === 'cards' && (
              <p class="join-notice" data-card-needed="">
                {i18n.t('join_card')}
              </p>
            )}
            {!is_watcher && room.locked && (
              <p class="join-notice" data-locked="">
                {i18n.t('door_closed_join')}
              </p>
            )}
          </header>
          {join?.wifi && <Wifi wifi={join.wifi} />}
          {online && <Online online={online} />}
          <footer class="join-connected">
            <p>
              <b class="join-number num">{i18n.number(room.connected)}</b> {i18n.t('connected', { n: room.connected })}
            </p>
            {workshop.sample && <p class="tag-sample">{i18n.t(workshop.rehearsal ? 'rehearsal' : 'sample')}</p>}
          </footer>
        </div>
      </div>
      {join && <Address join={join} code={workshop.code} />}
    </article>
  );
}
