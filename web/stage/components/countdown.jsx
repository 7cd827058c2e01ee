import { useEffect, useState } from 'preact/hooks';

import { inDigits } from '../../shared/numbers.js';
import { clockOf } from '../clock.js';
import { useProjector } from '../context.js';

const LABELS = { calm: 'time_left', soon: 'time_soon', near: 'time_near', over: 'time_over' };
const TICK_MS = 200;

/** @param {{ends: number, seconds?: number}} props `ends`: in the server's time; `seconds`: the whole length */
export function Countdown({ ends, seconds }) {
  const { i18n, now } = useProjector();
  const [, setLeft] = useState(0);
  useEffect(() => {
    const timer = setInterval(() => setLeft(clockOf(ends, now(), seconds).left), TICK_MS);
    return () => clearInterval(timer);
  }, [ends, now, seconds]);
  const { parts, phase } = clockOf(ends, now(), seconds);
  const digits = parts.map((part, at) => String(part).padStart(at === 0 ? 1 : 2, '0')).join(':');
  return (
    <div class="clock" role="timer" data-phase={phase}>
      <span class={phase === 'calm' ? 'visually-hidden' : 'clock-label'}>{i18n.t(LABELS[phase])}</span>
      <b class="clock-digits code" aria-hidden="true">
        {inDigits(digits, i18n.digits)}
      </b>
    </div>
  );
}
