// The bar under the console's header in a rehearsal: simulated participants, and the two ways to end it.

import { el, setShown, setText } from '../../shared/dom.js';
import { westernDigits } from '../../shared/numbers.js';
import { savedAdminKey } from '../../shared/page_keys.js';
import { createAdminApi } from '../start/admin_api.js';
import { openDiscardDialog, openKeepEditsDialog } from './dialogs.jsx';
import { SIMULATED_MAX } from './simulation.js';

/**
 * @param {import('../state/context.js').Desk} desk @param {string} code @param {import('./simulation.js').Simulation} simulation
 * @returns {import('../state/context.js').Part}
 */
export function createRehearsalBar(desk, code, simulation) {
  const { i18n } = desk;
  const admin_key = savedAdminKey();
  const api = createAdminApi(i18n, admin_key);
  /** @param {string} act @param {string} label @param {() => void} onclick */
  const button = (act, label, onclick) =>
    el('button', { type: 'button', class: 'button button-quiet', 'data-act': act, onclick }, label);

  const amount = el('input', {
    class: 'input input-number num',
    inputmode: 'numeric',
    autocomplete: 'off',
    size: 3,
    value: 40,
    'aria-label': i18n.t('simulated_amount'),
    'data-field': 'simulated',
    onkeydown: (/** @type {KeyboardEvent} */ event) => void (event.key === 'Enter' && add()),
  });
  const status = el('span', { class: 'small', role: 'status', 'data-fact': 'simulated' });
  const stop = button('stop-simulated', i18n.t('simulated_stop'), () => setCount(0));
  const root = el(
    'section',
    { class: 'rehearsal-bar', 'aria-label': i18n.t('rehearsal') },
    el('div', { class: 'row' }, amount, button('add-simulated', i18n.t('simulated_add'), add), status, stop),
    // Both change another workshop or the server, which takes the admin key.
    admin_key !== '' &&
      el(
        'div',
        { class: 'row' },
        button('keep-edits', i18n.t('keep_edits'), () => openKeepEditsDialog(i18n, api, code)),
        button('discard-rehearsal', i18n.t('rehearsal_discard'), () =>
          openDiscardDialog(i18n, api, code, () => location.assign('/desk')),
        ),
      ),
  );

  function add() {
    const more = Number(westernDigits(amount.value.trim()));
    if (!Number.isInteger(more) || more < 1 || simulation.count + more > SIMULATED_MAX)
      return desk.notices.refuse(i18n.t('simulated_wrong', { most: SIMULATED_MAX }));
    amount.blur(); // or Space would type into it instead of starting the next step
    return setCount(simulation.count + more);
  }

  /** @param {number} count */
  function setCount(count) {
    simulation.setCount(count);
    update();
  }

  function update() {
    const { count } = simulation;
    setShown(root, desk.state.workshop?.rehearsal === true);
    setText(status, count > 0 ? i18n.t('simulated_count', { count }) : i18n.t('rehearsal_about'));
    setShown(stop, count > 0);
  }

  return { root, update };
}
