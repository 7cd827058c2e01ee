// A rehearsal's banner: simulated participants, and the two ways to end it.

import { useState } from 'preact/hooks';
import { westernDigits } from '../../shared/numbers.js';
import { Banner } from '../components/banner.jsx';
import { useDesk } from '../components/context.js';
import { createAdminApi } from '../start/admin_api.js';
import { savedHome } from '../start/home.js';
import { endButtons } from './dialogs.jsx';
import { SIMULATED_MAX } from './simulation.js';

export function RehearsalBar() {
  const { t, i18n, code, simulation, notices, change } = useDesk(),
    { count } = simulation;
  const [amount, setAmount] = useState('40');
  const home = savedHome();
  const setCount = (/** @type {number} */ to) => [simulation.setCount(to), change({})];
  function add() {
    const more = Number(westernDigits(amount.trim()));
    if (Number.isInteger(more) && more >= 1 && count + more <= SIMULATED_MAX) setCount(count + more);
    else notices.refuse(t('simulated_wrong', { most: SIMULATED_MAX }));
  }
  return (
    <Banner
      data-fact="simulated"
      text={count > 0 ? t('simulated_count', { count }) : t('rehearsal_about')}
      list={[
        { act: 'add-simulated', label: t('simulated_add'), run: add },
        count > 0 && { act: 'stop-simulated', label: t('simulated_stop'), run: () => setCount(0) },
        ...(home ? endButtons(i18n, createAdminApi(i18n, home.key), code, () => location.assign(home.path)) : []),
      ]}
    >
      <input
        class="input input-short num"
        inputmode="numeric"
        autocomplete="off"
        aria-label={t('simulated_amount')}
        data-field="simulated"
        value={amount}
        onInput={({ currentTarget }) => setAmount(currentTarget.value)}
        // Without the focus, the next Space is a step and is not typed.
        onKeyDown={({ key, currentTarget }) => key === 'Enter' && [add(), currentTarget.blur()]}
      />
    </Banner>
  );
}
