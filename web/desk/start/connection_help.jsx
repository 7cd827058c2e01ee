// The likely reasons why a phone cannot reach this computer, one at a time, with the steps for the server's system.

import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { Button } from '../components/button.jsx';
import { useI18n } from '../components/context.js';

/** @param {{system: import('./admin_api.js').Connection['system'], url: string, takes_focus: boolean, onSetAddress?: () => unknown}} props `onSetAddress`: only for an address that was typed */
export function ConnectionHelp({ system, url, takes_focus, onSetAddress }) {
  const { t } = useI18n(),
    heading = useRef(/** @type {HTMLHeadingElement | null} */ (null));
  const [step, setStep] = useState(0);
  useLayoutEffect(() => void ((takes_focus || step > 0) && heading.current?.focus()), [takes_focus, step]);
  const causes = [
      ...(onSetAddress ? ['address'] : []),
      'wifi',
      'some_phones',
      'firewall',
      ...(system === 'windows' ? ['public'] : []),
      'isolation',
      'vpn',
      'other',
    ],
    cause = causes[step],
    port = new URL(url).port || (url.startsWith('https:') ? '443' : '80');
  const advice = t(cause === 'firewall' ? `advice_firewall_${system}` : `advice_${cause}`, {
    port,
    host: new URL(url).host,
  });
  const commands = [`sudo ufw allow ${port}/tcp`, `sudo firewall-cmd --add-port=${port}/tcp`];
  /** @param {number} by */
  const move = (by) => () => (heading.current?.focus(), setStep(step + by));
  return (
    <section class="connection-help stack" data-cause={cause}>
      <h3 tabIndex={-1} ref={heading}>
        {t('conn_step', { step: step + 1, steps: causes.length, title: t(`cause_${cause}`) })}
      </h3>
      <ul class="edit-list">
        {advice.split('|').map((line) => (
          <li key={line}>{line}</li>
        ))}
      </ul>
      {cause === 'firewall' &&
        system === 'linux' &&
        commands.map((command) => (
          <code key={command} class="start-path" dir="ltr">
            {command}
          </code>
        ))}
      <p class="soft">{t('conn_retry')}</p>
      <div class="row">
        {onSetAddress && <Button act="change-address" label={t('address_change')} run={onSetAddress} />}
        {step < causes.length - 1 && <Button act="next-cause" label={t('conn_next')} run={move(1)} />}
        {step > 0 && <Button act="previous-cause" label={t('conn_previous')} tone="quiet" run={move(-1)} />}
      </div>
    </section>
  );
}
