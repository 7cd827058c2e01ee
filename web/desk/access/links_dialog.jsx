// The ways into a workshop: the links of its pages, and the shared tablet's QR code.

import { nearby } from '../../shared/page_keys.js';
import { QrCode } from '../../stage/components/qr_code.jsx';
import { InviteAssistant } from '../assistant/link_dialog.jsx';
import { Banner } from '../components/banner.jsx';
import { Button, CopyButton, ExternalLink } from '../components/button.jsx';
import { useDesk } from '../components/context.js';
import { Dialog, confirmDialog, useClose } from '../components/dialog.jsx';
import { SelectField } from '../components/fields.jsx';
import { joinCode } from '../components/format.js';
import { Menu } from '../components/menu.jsx';
import { openTabletForm, paperOnlyButton } from '../paper/steps.js';
import { createAdminApi } from '../start/admin_api.js';
import { currentItem } from '../state/ui.js';
import { AddressWarning } from './address_warning.jsx';
import { changeKeys } from './new_keys.js';
import { RemoteCode } from './remote_code.jsx';
import { openWatchDialog } from './watch_dialog.jsx';

export function LinksDialog() {
  const desk = useDesk(),
    close = useClose(),
    { t } = desk,
    { join, pages } = desk.state;
  if (!join) return null;
  const links = {
    phone: pages?.phone ?? join.url,
    ...(join.online && { online: join.online.url }),
    ...(pages && { stage: pages.stage, records: pages.records, desk: pages.desk }),
    check: new URL('/check', join.url).href,
  };
  // The server guesses which of its networks the phones are on.
  const hosts = (pages?.hosts ?? []).filter(({ host, by }) => by !== 'nowhere' || host === join.host);
  async function change() {
    if (!(await changeKeys(desk.code, desk.key).catch(() => false))) desk.notices.refuse(t('new_keys_failed'));
  }
  function askToChange() {
    close();
    confirmDialog(desk, {
      name: 'new-keys',
      title: t('new_keys_title'),
      text: t('new_keys_text'),
      label: t('new_keys_sure'),
      tone: 'danger',
      run: change,
    });
  }
  function openWatchLinks() {
    close();
    openWatchDialog(desk, createAdminApi(desk.i18n, desk.key), desk.code);
  }
  const footer = (
    <Menu
      label={t('keys_menu')}
      list={[{ act: 'new-keys', label: t('new_keys'), detail: t('new_keys_is'), icon: 'lock', run: askToChange }]}
    />
  );
  return (
    <Dialog name="addresses" title={t('addresses')} wide footer={footer}>
      <AddressWarning offers_change />
      <div class="addresses">
        <div class="address-qr stack gap-1">
          <QrCode qr={join.qr} label={t('qr_join')} />
          <bdi class="code">{joinCode(desk)}</bdi>
          <bdi class="join-host" dir="ltr">
            {join.host}
          </bdi>
          {hosts.length > 1 && (
            <SelectField
              data-act="host"
              label={t('phones_by')}
              value={join.host}
              options={hosts.map(({ host, adapter, by }) => [host, `${t(`by_${by}`)} · ${adapter} · ${host}`])}
              onChange={(host) => [desk.sendPhonesTo(host), close()]}
            />
          )}
        </div>
        <ul>
          {Object.entries(links).map(([name, url]) => (
            <li key={name} class="address row">
              <p>
                <b>{t(`page_${name}`)}</b> <span class="small soft">{t(`page_${name}_is`)}</span>
                {name === 'online' && join.online?.down && <span class="small wrong"> {t('online_is_down')}</span>}
                {url.includes('#') ? (
                  <span class="address-url soft">{t('link_has_key')}</span>
                ) : (
                  <bdi class="address-url" dir="ltr">
                    {url}
                  </bdi>
                )}
              </p>
              <CopyButton name={name} text={url} />
              <ExternalLink act={`visit-${name}`} label={t('visit')} href={name === 'online' ? url : nearby(url)} />
            </li>
          ))}
          <li class="address row">
            <p>
              <b>{t('watch_links')}</b> <span class="small soft">{t('watch_links_is')}</span>
            </p>
            <Button act="watch-links" label={t('watch_manage')} icon="eye" run={openWatchLinks} />
          </li>
          <li class="address row">
            <p>
              <b>{t('assistant')}</b> <span class="small soft">{t('assistant_is')}</span>
            </p>
            <InviteAssistant />
          </li>
          <RemoteCode />
        </ul>
      </div>
    </Dialog>
  );
}

/** The address is not written out: it holds a key, and the console may be mirrored to the projector. */
export function TabletDialog() {
  const desk = useDesk(),
    { t, state, ui } = desk,
    close = useClose(),
    tablet = state.pages?.tablet;
  if (!tablet) return null;
  const instead = state.room.voters > 0 && paperOnlyButton(desk, currentItem(state, ui));
  return (
    <Dialog name="tablet" title={t('tablet_title')}>
      <p>{t('tablet_text')}</p>
      {instead && (
        <Banner text={t('tablet_not_for_outage')} list={[{ ...instead, run: () => (close(), instead.run()) }]} />
      )}
      <AddressWarning />
      <div class="tablet-qr">
        <QrCode qr={tablet.qr} label={t('tablet_qr')} />
      </div>
      <div class="row">
        <Button act="slips" label={t('tablet_here')} icon="out" run={() => openTabletForm(state)} />
        <CopyButton name="tablet" text={tablet.url} />
      </div>
    </Dialog>
  );
}
