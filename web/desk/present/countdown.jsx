// Starts, extends or stops a vote's timer.

import { useState } from 'preact/hooks';
import { westernDigits } from '../../shared/numbers.js';
import { isByTables } from '../../shared/projects.js';
import { Button, Buttons } from '../components/button.jsx';
import { useDesk } from '../components/context.js';
import { Checkbox } from '../components/fields.jsx';
import { ErrorText, Note } from '../components/text.jsx';
import { atZero } from '../state/closing.js';

const PRESET_SECONDS = [30, 60, 120, 180, 300];
const AT_ZERO = /** @type {const} */ (['warn', 'close']);

/** "1.5", "1,5", "٢" and "1:30" are minutes. @param {string} typed */
function secondsOf(typed) {
  const text = westernDigits(typed.trim()).replace(/[,،٫]/u, '.'),
    clock = /^(\d{1,4}):([0-5]\d)$/u.exec(text);
  return clock ? Number(clock[1]) * 60 + Number(clock[2]) : Math.round(Number(text) * 60);
}

/** @param {{item: Item}} props */
export function Countdown({ item }) {
  const { t, i18n, state, clock, perform, change } = useDesk();
  const [then, setThen] = useState(item.then ?? 'warn'),
    [minutes, setMinutes] = useState(''),
    [is_wrong, setWrong] = useState(false);
  const left = item.ends === undefined ? null : Math.max(0, item.ends - clock()),
    more = isByTables(item) ? 5 : 1,
    may_close = atZero(state, item, 'close') === 'close';
  /** @param {number} seconds */
  function start(seconds) {
    perform({ do: 'countdown', item: item.id, seconds, then: atZero(state, item, then) });
    change({ timing: false });
  }
  function startTyped() {
    const seconds = secondsOf(minutes);
    if (seconds >= 1 && seconds <= 86400) start(seconds);
    else setWrong(true);
  }
  const labelOf = (/** @type {number} */ n) =>
    n < 60 ? t('seconds', { n }) : n % 60 ? i18n.clock(n * 1000) : t('minutes', { n: n / 60 });
  return (
    <section class="panel countdown stack card gap-2" aria-label={t('act_countdown')}>
      {left !== null && (
        <div class="row">
          <b class="countdown-left num">{t('countdown_runs', { left: i18n.clock(left) })}</b>
          <Button
            act="countdown-more"
            label={t('countdown_more', { n: more })}
            icon="plus"
            run={() => start(Math.ceil(left / 1000) + more * 60)}
          />
          <Button act="countdown-stop" label={t('countdown_stop')} icon="cross" run={() => start(0)} />
        </div>
      )}
      <div class="row">
        <Buttons
          list={[...new Set([item.seconds || PRESET_SECONDS[0], ...PRESET_SECONDS])].map((seconds) => ({
            act: `countdown-${seconds}`,
            label: labelOf(seconds),
            tone: seconds === item.seconds ? 'act' : 'plain',
            run: () => start(seconds),
          }))}
        />
        <label class="row small soft">
          <input
            id="countdown-own"
            class="input input-short num"
            inputmode="decimal"
            autocomplete="off"
            dir="ltr"
            aria-label={t('countdown_own')}
            value={minutes}
            onInput={({ currentTarget }) => setMinutes(currentTarget.value)}
            onKeyDown={({ key }) => key === 'Enter' && startTyped()}
          />
          {t('countdown_minutes')}
        </label>
        <Button act="countdown-start" label={t('countdown_start')} run={startTyped} />
      </div>
      <ErrorText>{is_wrong && t('countdown_wrong')}</ErrorText>
      {may_close ? (
        <div class="row" role="radiogroup" aria-label={t('at_zero')}>
          <span class="small soft">{t('at_zero')}</span>
          {AT_ZERO.map((value) => (
            <Checkbox
              key={value}
              type="radio"
              name="countdown-then"
              act={`then-${value}`}
              label={t(`then_${value}`)}
              checked={then === value}
              onChange={() => setThen(value)}
            />
          ))}
        </div>
      ) : (
        <Note data-part="timer-warns" text={t('timer_only_warns')} />
      )}
    </section>
  );
}
