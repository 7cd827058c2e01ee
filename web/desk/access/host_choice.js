// By which of the server's addresses phones come. It finds the likeliest by itself; where it is wrong (two networks, an office
// cable beside a hotspot), the facilitator says which.

import { el } from '../../shared/dom.js';

/** @param {import('../state/context.js').Desk} desk @param {() => void} done */
export function createHostChoice({ i18n, state, sendPhonesTo }, done) {
  const { join, pages } = state,
    hosts = (pages?.hosts ?? []).filter(({ host, by }) => by !== 'nowhere' || host === join?.host);
  if (hosts.length < 2) return null;
  const choice = el(
    'select',
    {
      class: 'input',
      'data-act': 'host',
      onchange: () => {
        sendPhonesTo(choice.value);
        done();
      },
    },
    ...hosts.map(({ host, adapter, by }) =>
      el('option', { value: host, selected: host === join?.host }, `${i18n.t(`by_${by}`)} · ${adapter} · ${host}`),
    ),
  );
  return el('label', { class: 'stack small' }, i18n.t('phones_by'), choice);
}
