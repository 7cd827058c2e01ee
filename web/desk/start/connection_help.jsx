// The likely reasons why a phone cannot reach this computer, one at a time, with the steps for the server's system.

import { el, setShown, setText } from '../../shared/dom.js';

/** @typedef {import('./admin_api.js').Connection['system']} System */

/** @param {System} system @returns {string[]} the likeliest first */
const causesOn = (system) => [
  'wifi',
  'firewall',
  ...(system === 'windows' ? ['public'] : []),
  'isolation',
  'vpn',
  'other',
];

/** @param {string} port */
const firewallCommands = (port) => [`sudo ufw allow ${port}/tcp`, `sudo firewall-cmd --add-port=${port}/tcp`];

/** @param {import('../../shared/i18n.js').I18n} i18n @param {System} system @param {string} port */
export function createConnectionHelp(i18n, system, port) {
  const causes = causesOn(system);
  let step = 0;
  const heading = el('h3', { tabindex: '-1' });
  const advice = el('div', { class: 'connection-advice' });
  const previous = stepButton('previous-cause', i18n.t('conn_previous'), -1);
  const next = stepButton('next-cause', i18n.t('conn_next'), 1);
  const root = el(
    'section',
    { class: 'connection-help' },
    heading,
    advice,
    el('p', { class: 'soft' }, i18n.t('conn_retry')),
    el('div', { class: 'row' }, next, previous),
  );

  /** @param {string} act @param {string} label @param {number} by */
  function stepButton(act, label, by) {
    function onclick() {
      step += by;
      draw();
      heading.focus();
    }
    return el(
      'button',
      { type: 'button', class: by > 0 ? 'button' : 'button button-quiet', 'data-act': act, onclick },
      label,
    );
  }

  function draw() {
    const cause = causes[step];
    const key = cause === 'firewall' ? `advice_firewall_${system}` : `advice_${cause}`;
    const lines = i18n.t(key, { port }).split('|');
    const commands = cause === 'firewall' && system === 'linux' ? firewallCommands(port) : [];
    root.dataset.cause = cause;
    setText(heading, i18n.t('conn_step', { step: step + 1, steps: causes.length, title: i18n.t(`cause_${cause}`) }));
    advice.replaceChildren(
      el('ul', { class: 'edit-list' }, ...lines.map((line) => el('li', null, line))),
      ...commands.map((command) => el('code', { class: 'start-path', dir: 'ltr' }, command)),
    );
    setShown(previous, step > 0);
    setShown(next, step < causes.length - 1);
  }

  draw();
  return { root, focus: () => heading.focus() };
}
