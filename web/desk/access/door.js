// The door: whether newcomers are counted. A strip under the head says that it is locked, or that voters come faster than people do, or that the server is full; the
// button that locks it stands with the room, and so does the way in for those who have no phone.

import { el, setAttr, setShown, setText } from '../../shared/dom.js';
import { canLock } from '../state/ui.js';
import { setButtons } from '../widgets/button.js';

/** @param {import('../state/context.js').Desk} desk @returns {import('../widgets/button.js').Button} */
function lockButton(desk) {
  const locked = desk.state.room.locked === true;
  return {
    id: 'lock',
    act: locked ? 'door-unlock' : 'door-lock',
    label: desk.i18n.t(locked ? 'door_unlock' : 'door_lock'),
    icon: 'lock',
    cap: 'L',
    busy: desk.pending(locked ? 'unlock' : 'lock'),
    run: () => desk.commands.run('lock'),
  };
}

/** @param {import('../state/context.js').Desk} desk @returns {import('../state/context.js').Part} */
export function createDoorStrip(desk) {
  const { i18n } = desk;
  const text = el('p'),
    row = el('div', { class: 'row' });
  const root = el('div', { class: 'door-strip', role: 'status' }, text, row);
  return {
    root,
    update() {
      const { locked, rush, full } = desk.state.room;
      const is = full ? 'full' : locked ? 'locked' : rush && canLock(desk.state) ? 'rush' : null;
      setShown(root, is !== null);
      setAttr(root, 'data-door', is);
      if (full) setText(text, i18n.t('door_full', { all: full.connected, most: full.largest, from: full.from }));
      else if (locked) setText(text, i18n.t('door_locked'));
      else if (rush) setText(text, i18n.t('door_rush', { n: rush.voters, seconds: rush.seconds }));
      setButtons(row, canLock(desk.state) ? [lockButton(desk)] : []);
    },
  };
}

/** @param {import('../state/context.js').Desk} desk @returns {import('../widgets/button.js').Button} */
const tabletButton = ({ i18n, dialogs }) => ({
  act: 'tablet',
  label: i18n.t('tablet_title'),
  icon: 'tablet',
  tone: 'quiet',
  run: dialogs.tablet,
});

/** @param {import('../state/context.js').Desk} desk @returns {import('../state/context.js').Part} */
export function createDoor(desk) {
  const root = el('div', { class: 'door row' });
  return {
    root,
    update() {
      const { room, pages } = desk.state;
      setButtons(root, [
        ...(room.locked || room.rush || room.full || !canLock(desk.state)
          ? []
          : [{ ...lockButton(desk), tone: /** @type {const} */ ('quiet') }]), // else the strip has it
        ...(pages?.tablet ? [tabletButton(desk)] : []),
        { act: 'cards', label: desk.i18n.t('voting_cards'), icon: 'qr', tone: 'quiet', run: desk.dialogs.cards },
      ]);
    },
  };
}
