// The dialog of the connection check: a QR code for a phone to scan, the result, and help if no phone arrives.

import { el, setShown, setText } from '../../shared/dom.js';
import { qrElement } from '../../shared/qr.js';
import { openDialog } from '../widgets/dialog.js';
import { createConnectionHelp } from './connection_help.jsx';
import { createConnectionResult, portOf, problemOf } from './connection_state.jsx';

/** @typedef {import('./admin_api.js').Connection} Connection */

/** Time to unlock a phone, scan the code and see the page fail. */
const HELP_AFTER_MS = 45000;

/** @param {import('../../shared/i18n.js').I18n} i18n @param {Connection} first_status */
export function openConnectionDialog(i18n, first_status) {
  let status = first_status;
  let chosen_url = status.addresses.find(({ reached }) => reached)?.url;
  let wants_help = false;
  let drawn = '';

  const result = createConnectionResult(i18n, 'conn_waiting');
  const code = el('div', { class: 'connection-code' });
  const choice = el('select', {
    class: 'input',
    'data-act': 'test-address',
    onchange() {
      chosen_url = choice.value;
      draw();
    },
  });
  const choice_field = el('label', { class: 'field' }, i18n.t('conn_address'), choice);
  const figure = el('div', { class: 'address-qr' }, code, choice_field);
  const instruction = el('p');
  const other_address = el('p', { class: 'start-warning' }, i18n.t('conn_other'));
  const help = createConnectionHelp(i18n, status.system, portOf(status.addresses[0]?.url ?? location.href));
  const ask = el('button', {
    type: 'button',
    class: 'button',
    'data-act': 'connection-help',
    onclick() {
      showHelp();
      help.focus();
    },
  });
  const done = el(
    'button',
    { type: 'button', class: 'button button-act', 'data-act': 'ok', onclick: () => dialog.close() },
    i18n.t('app_ok'),
  );
  const buttons = el('div', { class: 'row' }, done, ask);
  const side = el(
    'div',
    { class: 'connection-side', tabindex: '-1' },
    result.root,
    instruction,
    other_address,
    buttons,
    help.root,
  );
  const { dialog } = openDialog(i18n, {
    name: 'connection',
    title: i18n.t('conn_title'),
    body: [el('div', { class: 'connection-check' }, figure, side)],
  });

  const shownAddress = () => status.addresses.find(({ url }) => url === chosen_url) ?? status.addresses[0];
  const timer = setTimeout(() => shownAddress()?.reached || showHelp(), HELP_AFTER_MS);
  dialog.addEventListener('close', () => clearTimeout(timer));

  function showHelp() {
    wants_help = true;
    draw();
  }

  /** Redrawn only on a change, which would otherwise close the list while the user chooses. @param {Connection['addresses'][number]} address */
  function drawAddress(address) {
    const wanted = [address, ...status.addresses].map(({ url }) => url).join();
    if (wanted === drawn) return;
    drawn = wanted;
    code.replaceChildren(qrElement(address.qr, i18n.t('conn_qr')), el('bdi', { dir: 'ltr' }, address.url));
    choice.replaceChildren(
      ...status.addresses.map(({ url, by, adapter }) =>
        el(
          'option',
          { value: url, selected: url === address.url },
          `${i18n.t(`by_${by}`)} · ${new URL(url).hostname} · ${adapter}`,
        ),
      ),
    );
    setShown(choice_field, status.addresses.length > 1);
  }

  function draw() {
    const address = shownAddress();
    const can_test = problemOf(address) === null;
    const had_focus = dialog.contains(document.activeElement);
    if (can_test) drawAddress(address);
    result.update(address);
    setText(instruction, i18n.t(address?.reached ? 'conn_ready' : 'conn_scan'));
    setShown(figure, can_test);
    setShown(instruction, can_test && !wants_help);
    setShown(other_address, can_test && address.reached && address !== status.addresses[0]);
    setText(ask, i18n.t(address?.reached ? 'conn_help_other' : 'conn_help'));
    setShown(done, address?.reached === true);
    setShown(buttons, can_test && !wants_help);
    setShown(help.root, can_test && wants_help);
    if (had_focus && document.activeElement?.closest('[hidden]')) side.focus();
  }

  draw();
  return {
    /** @param {Connection} next */
    update(next) {
      if (!dialog.open) return;
      const was_reached = shownAddress()?.reached;
      status = next;
      if (!was_reached && shownAddress()?.reached) wants_help = false;
      draw();
    },
  };
}
